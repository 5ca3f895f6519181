// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import "./Assets.sol";

/// A public asset whose holders can give it back. The issuer then owes them its value.
contract RedeemableAsset is PublicAsset {
    constructor(string memory assetName, uint8 fractionDigits, bytes memory auditor, bool hasHiddenAssets)
        PublicAsset(assetName, fractionDigits, auditor, hasHiddenAssets)
    {}

    function redeem(uint256 amount) external {
        _burn(msg.sender, amount);
    }
}
