// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import "@openzeppelin/contracts/token/ERC20/ERC20.sol";

interface HiddenAssets {
    function createAssetV2(string calldata asset, bytes calldata auditor) external;
    function issue(string calldata asset, address to, uint256 amount) external;
}

/// An asset that only its creator issues. Its name and its decimals never change.
abstract contract IssuedAsset {
    HiddenAssets internal constant HIDDEN = HiddenAssets(address(0x4002));

    address public immutable issuer = msg.sender;

    /// A reason for members to open their accounts. Any contract can log it.
    event AssetCreated(string name);

    /// With the extension ownership, the creator can then neither freeze nor restrict the asset.
    constructor(string memory assetName) {
        (bool isDone, ) = address(0x1007).call(abi.encodeWithSignature("renounceManagers()"));
        require(isDone, "the contract cannot give up its managers");
        emit AssetCreated(assetName);
    }

    modifier onlyIssuer() {
        require(msg.sender == issuer, "only the creator of the asset can issue it");
        _;
    }
}

/// The issuer of a hidden asset. It tells all members how many decimals the amounts have.
contract HiddenIssuer is IssuedAsset {
    string public name;
    uint8 public immutable decimals;

    constructor(string memory assetName, uint8 digits, bytes memory auditor) IssuedAsset(assetName) {
        name = assetName;
        decimals = digits;
        HIDDEN.createAssetV2(assetName, auditor);
    }

    function issue(address to, uint256 amount) external onlyIssuer {
        HIDDEN.issue(name, to, amount);
    }
}

/// An ERC-20 token, whose amounts all members see.
contract PublicAsset is ERC20, IssuedAsset {
    uint8 private immutable digits;
    bool public constant isPublic = true;

    /// Names of hidden assets are unique, so the token takes its name there too. It never issues hidden units.
    constructor(string memory assetName, uint8 fractionDigits, bytes memory auditor, bool hasHiddenAssets)
        ERC20(assetName, assetName)
        IssuedAsset(assetName)
    {
        digits = fractionDigits;
        if (hasHiddenAssets) HIDDEN.createAssetV2(assetName, auditor);
    }

    function decimals() public view override returns (uint8) {
        return digits;
    }

    function issue(address to, uint256 amount) external onlyIssuer {
        _mint(to, amount);
    }
}

/// Creates a contract with CREATE2, so that its address proves its code and its constructor.
contract SharedContractMaker {
    event SharedContractCreated(address created);

    constructor(bytes memory code) {
        address created;
        assembly {
            created := create2(0, add(code, 32), mload(code), 0)
        }
        require(created != address(0), "the contract was not created");
        emit SharedContractCreated(created);
    }
}
