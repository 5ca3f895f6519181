// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

/// The native contract 0x5006 of 2.x chains from version 2.8.0 on. The chain implements it; these bodies never run.
contract NativeCrypto {
    function sm3(bytes memory) public view returns (bytes32) {}

    function keccak256Hash(bytes memory) public view returns (bytes32) {}

    /// Message, public key, r, s. Returns whether the signature is valid, and the address of the signer.
    function sm2Verify(bytes32, bytes memory, bytes32, bytes32) public view returns (bool, address) {}
}

/// The hash SM3 of GB/T 32905, for chains without the native contract 0x5006. Names follow the standard.
///
/// Old compilers have no shift instructions. A word of 32 bits times 0x100000001 contains the word twice, so a division
/// of that product by 2^(32 - n) leaves the word rotated by n in the lowest 32 bits.
library Sm3 {
    uint256 private constant IV = 0x7380166f4914b2b9172442d7da8a0600a96f30bc163138aae38dee4db0fb0e4e;
    /// The work area has 68 words W, 64 constants T from byte 2176 on, and 8 words of state from byte 4224 on.
    uint256 private constant STATE = 68 + 64;

    function hash(bytes memory data) internal pure returns (bytes32) {
        bytes memory zeros = new bytes((119 - (data.length % 64)) % 64);
        bytes memory padded = abi.encodePacked(data, uint8(0x80), zeros, uint64(8 * data.length));
        uint256[140] memory work;
        fillConstants(work);
        uint256 state = IV;
        uint256 i;
        for (i = 8; i > 0; i--) {
            work[STATE + i - 1] = uint32(state);
            state /= 2**32;
        }
        for (i = 0; i < padded.length; i += 64) {
            expand(work, padded, i);
            compress(work);
        }
        for (i = 0; i < 8; i++) state = state * 2**32 + work[STATE + i];
        return bytes32(state);
    }

    /// T of round j, rotated by j.
    function fillConstants(uint256[140] memory work) private pure {
        assembly {
            let t := 0x79cc4519
            for { let j := 0 } lt(j, 64) { j := add(j, 1) } {
                if eq(j, 16) { t := 0x9d8a7a87 }
                mstore(add(add(work, 2176), mul(j, 32)), t)
                t := and(div(mul(t, 0x100000001), 0x80000000), 0xffffffff)
            }
        }
    }

    /// Computes W of the block at `at`.
    function expand(uint256[140] memory work, bytes memory padded, uint256 at) private pure {
        assembly {
            let w := work
            for { let from := add(padded, at) } lt(w, add(work, 512)) { w := add(w, 32) } {
                from := add(from, 4)
                mstore(w, and(mload(from), 0xffffffff))
            }
            for {} lt(w, add(work, 2176)) { w := add(w, 32) } {
                let x := xor(mload(sub(w, 512)), mload(sub(w, 288)))
                x := xor(x, div(mul(mload(sub(w, 96)), 0x100000001), 0x20000))
                x := mul(and(x, 0xffffffff), 0x100000001)
                x := xor(x, xor(div(x, 0x20000), div(x, 0x200)))
                x := xor(x, div(mul(mload(sub(w, 416)), 0x100000001), 0x2000000))
                mstore(w, and(xor(x, mload(sub(w, 192))), 0xffffffff))
            }
        }
    }

    /// c, d, g and h are never rotated, so their higher bits need not be cleared.
    function compress(uint256[140] memory work) private pure {
        assembly {
            let a := mload(add(work, 4224))
            let b := mload(add(work, 4256))
            let c := mload(add(work, 4288))
            let d := mload(add(work, 4320))
            let e := mload(add(work, 4352))
            let f := mload(add(work, 4384))
            let g := mload(add(work, 4416))
            let h := mload(add(work, 4448))
            for { let w := work } lt(w, add(work, 2048)) { w := add(w, 32) } {
                switch lt(w, add(work, 512))
                case 0 {
                    d := add(d, or(and(a, b), and(c, or(a, b))))
                    h := add(h, xor(g, and(e, xor(f, g))))
                }
                default {
                    d := add(d, xor(a, xor(b, c)))
                    h := add(h, xor(e, xor(f, g)))
                }
                let tt1 := div(mul(a, 0x100000001), 0x100000)
                let ss1 := add(tt1, add(e, mload(add(w, 2176))))
                ss1 := div(mul(and(ss1, 0xffffffff), 0x100000001), 0x2000000)
                tt1 := add(d, add(xor(ss1, tt1), xor(mload(w), mload(add(w, 128)))))
                let tt2 := mul(and(add(h, add(ss1, mload(w))), 0xffffffff), 0x100000001)
                d := c
                c := div(mul(0x100000001, b), 0x800000)
                b := a
                a := and(tt1, 0xffffffff)
                h := g
                g := div(mul(f, 0x100000001), 0x2000)
                f := e
                e := and(xor(tt2, xor(div(tt2, 0x800000), div(tt2, 0x8000))), 0xffffffff)
            }
            function mix(at, value) {
                mstore(at, and(xor(mload(at), value), 0xffffffff))
            }
            mix(add(work, 4224), a)
            mix(add(work, 4256), b)
            mix(add(work, 4288), c)
            mix(add(work, 4320), d)
            mix(add(work, 4352), e)
            mix(add(work, 4384), f)
            mix(add(work, 4416), g)
            mix(add(work, 4448), h)
        }
    }
}

/// Verifies signatures of GB/T 32918.2 with the user id of 2.x, for chains without the native contract 0x5006.
library Sm2 {
    /// The curve is y^2 = x^3 - 3x + B modulo P. The point G has the order N.
    uint256 private constant P = 0xfffffffeffffffffffffffffffffffffffffffff00000000ffffffffffffffff;
    uint256 private constant B = 0x28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93;
    uint256 private constant N = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123;
    uint256 private constant GX = 0x32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7;
    uint256 private constant GY = 0xbc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0;

    /// The point (x / z^2, y / z^3), or infinity when z is 0.
    struct Point {
        uint256 x;
        uint256 y;
        uint256 z;
    }

    /// Whether the public key (x, y) has signed the message.
    function verify(bytes32 message, uint256 x, uint256 y, uint256 r, uint256 s) internal pure returns (bool) {
        if (r == 0 || r >= N || s == 0 || s >= N || addmod(r, s, N) == 0 || !isOnCurve(x, y)) return false;
        Point memory sum = combine(s, addmod(r, s, N), x, y);
        return hasX(sum, addmod(r, N - (digestOf(message, x, y) % N), N));
    }

    /// s G + t (x, y)
    function combine(uint256 s, uint256 t, uint256 x, uint256 y) internal pure returns (Point memory sum) {
        for (uint256 bit = 2**255; bit > 0; bit /= 2) {
            double(sum);
            if ((s & bit) != 0) plus(sum, GX, GY);
            if ((t & bit) != 0) plus(sum, x, y);
        }
    }

    /// Whether x of the point is `wanted` modulo N. Comparing both candidates avoids a division.
    function hasX(Point memory point, uint256 wanted) internal pure returns (bool) {
        if (point.z == 0) return false;
        uint256 zz = mulmod(point.z, point.z, P);
        return point.x == mulmod(wanted, zz, P) || (wanted < P - N && point.x == mulmod(wanted + N, zz, P));
    }

    function isOnCurve(uint256 x, uint256 y) private pure returns (bool) {
        uint256 right = addmod(mulmod(addmod(mulmod(x, x, P), P - 3, P), x, P), B, P);
        return x < P && y < P && mulmod(y, y, P) == right;
    }

    function digestOf(bytes32 message, uint256 x, uint256 y) private pure returns (uint256) {
        bytes memory curve = abi.encodePacked(uint16(128), "1234567812345678", P - 3, B, GX, GY);
        bytes32 z = Sm3.hash(abi.encodePacked(curve, x, y));
        return uint256(Sm3.hash(abi.encodePacked(z, message)));
    }

    function double(Point memory point) private pure {
        (uint256 p, uint256 x, uint256 y, uint256 z) = (P, point.x, point.y, point.z);
        assembly {
            let zz := mulmod(z, z, p)
            let slope := mulmod(3, mulmod(addmod(x, zz, p), addmod(x, sub(p, zz), p), p), p)
            z := mulmod(addmod(y, y, p), z, p)
            y := mulmod(y, y, p)
            let s := mulmod(4, mulmod(x, y, p), p)
            x := addmod(mulmod(slope, slope, p), sub(p, addmod(s, s, p)), p)
            y := mulmod(8, mulmod(y, y, p), p)
            y := addmod(mulmod(slope, addmod(s, sub(p, x), p), p), sub(p, y), p)
        }
        (point.x, point.y, point.z) = (x, y, z);
    }

    /// Adds (x, y) to the point. The sum of opposite points gets z = 0 by itself.
    function plus(Point memory point, uint256 x, uint256 y) private pure {
        (uint256 p, uint256 x1, uint256 y1, uint256 z) = (P, point.x, point.y, point.z);
        if (z == 0) {
            (point.x, point.y, point.z) = (x, y, 1);
            return;
        }
        // From here on, x and y are the differences between the two points.
        assembly {
            let zz := mulmod(z, z, p)
            x := addmod(mulmod(x, zz, p), sub(p, x1), p)
            y := addmod(mulmod(y, mulmod(zz, z, p), p), sub(p, y1), p)
        }
        if (x == 0 && y == 0) return double(point);
        assembly {
            z := mulmod(z, x, p)
            let xx := mulmod(x, x, p)
            let xxx := mulmod(xx, x, p)
            x1 := mulmod(x1, xx, p)
            y1 := mulmod(y1, xxx, p)
            x := addmod(mulmod(y, y, p), sub(p, addmod(xxx, addmod(x1, x1, p), p)), p)
            x1 := addmod(x1, sub(p, x), p)
            y := addmod(mulmod(y, x1, p), sub(p, y1), p)
        }
        (point.x, point.y, point.z) = (x, y, z);
    }
}
