// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./NativeCrypto.sol";

/// Makes the libraries callable.
contract NationalProbe {
    function hash(bytes memory data) public pure returns (bytes32) {
        return Sm3.hash(data);
    }

    function verify(bytes32 message, uint256 x, uint256 y, uint256 r, uint256 s) public pure returns (bool) {
        return Sm2.verify(message, x, y, r, s);
    }

    function sumHasX(uint256 s, uint256 t, uint256 x, uint256 y, uint256 wanted) public pure returns (bool) {
        return Sm2.hasX(Sm2.combine(s, t, x, y), wanted);
    }
}
