// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./ChainRules.sol";
import "./NativeCrypto.sol";
import "./Rlp.sol";

/// Follows one group of a chain of FISCO BCOS 2.x, and verifies its receipts. The native contract 0x5006 computes the
/// cryptography that the EVM lacks. Without it, SM2 and SM3 are computed in Solidity, which costs much more gas.
///
/// Anyone can send headers. A header proves the blocks before it: honest sealers sign a block only when they have
/// committed its parent. The reasons of failures are the codes of the package light-client.
contract LightClient {
    uint256 private constant HASH_ITEM = 33;
    /// The fields before the number: five hashes, and the bloom of 256 bytes.
    uint256 private constant NUMBER_AT = 5 * 33 + 259;
    uint256 private constant FIELDS_BEFORE_TIME = 3;
    uint256 private constant FIELDS_BEFORE_SEALERS = 6;
    uint256 private constant SEALER_ITEM = 66;
    uint256 private constant SIGNATURE_BYTES = 67;
    uint256 private constant WIDTH = 16;
    address private constant CRYPTO = address(0x5006);
    /// Keccak-256 of nothing.
    bytes32 private constant EMPTY_HASH = 0xc5d2460186f7233c927e7db2dcc703c0e500b653ca82273b7bfad8045d85a470;

    /// What is known about the newest block that the group has committed.
    struct Tip {
        uint256 height;
        bytes32 hash;
        /// Of the sealers that decide after it.
        bytes32 sealersHash;
        /// When these were last known to be the sealers.
        uint256 timeMs;
    }

    /// A call by another contract can lose its last writes (see AtomicCalls). So an update fills the unused tip, and
    /// its last write selects it.
    Tip[2] private tips;
    uint256 private selected;
    /// Receipts root of each verified block.
    mapping(uint256 => bytes32) public receiptsRoots;
    /// Lists of sealers by their hash.
    mapping(bytes32 => address[]) private sealerLists;
    /// How long sealers are trusted without a newer header. At first 30 days.
    uint256 public trustMs = 2592000000;
    /// Whether a new list of sealers needs a quorum of the known ones. Otherwise more than a third is enough.
    bool public needsQuorum;
    /// May call `configure`, until the first update.
    address private creator;
    /// Whether the followed chain uses SM2 and SM3.
    bool public isGuomi;
    /// Whether keccak256 in this contract is the hash of the followed chain. With SM3, it is not Keccak.
    bool private isOwnHash;
    bool private hasNativeCrypto;

    /// `ids` are the sealers of the trusted block as in a header: for each, 0xb840 and 64 bytes.
    constructor(uint256 trustedHeight, bytes32 trustedHash, bytes memory ids, bool followsGuomi) public {
        require(ids.length >= SEALER_ITEM, "LIGHT_INVALID_TRUST");
        isGuomi = followsGuomi;
        isOwnHash = (Rlp.hash(ids, 0, 0) == EMPTY_HASH) != followsGuomi;
        hasNativeCrypto = codeSizeOf(CRYPTO) > 0;
        creator = msg.sender;
        tips[0] = Tip(trustedHeight, trustedHash, remember(ids, 0, ids.length), ChainRules.nowMs());
    }

    /// Chooses how much known sealers are trusted, once.
    function configure(bool isQuorumNeeded, uint256 periodMs) public {
        require(msg.sender == creator && periodMs < 2**64, "LIGHT_INVALID_TRUST");
        delete creator;
        needsQuorum = isQuorumNeeded;
        trustMs = periodMs;
    }

    /// The number of the newest block that the group is known to have committed.
    function height() public view returns (uint256) {
        return tips[selected].height;
    }

    /// The hash of that block.
    function hash() public view returns (bytes32) {
        return tips[selected].hash;
    }

    /// After this time, in milliseconds since 1970, the known sealers may have left long ago, and no header is accepted.
    function expiresAt() public view returns (uint256) {
        return tips[selected].timeMs + trustMs;
    }

    /// Addresses of the sealers whose signatures count.
    function currentSealers() public view returns (address[] memory) {
        return sealerLists[tips[selected].sealersHash];
    }

    /// Verifies consecutive headers after the newest known block. `signatures` belong to the last header. Each has 67
    /// bytes: the index of the sealer in that header, r, s and v. The indices ascend. With SM2, v is ignored.
    function update(bytes memory headers, bytes memory signatures) public {
        require(ChainRules.nowMs() <= expiresAt(), "LIGHT_EXPIRED");
        uint256 next = height() + 1;
        uint256 at = 0;
        uint256 fields = 0;
        uint256 end = 0;
        bytes32 parent = hash();
        bytes32 current = parent;
        while (end < headers.length) {
            at = end;
            (fields, end) = Rlp.item(headers, at);
            uint256 found = Rlp.number(headers, fields + NUMBER_AT);
            require(at > 0 || found >= next, "LIGHT_OLD_HEADER");
            require(found == next && Rlp.word(headers, fields + 1) == current, "LIGHT_NOT_LINKED");
            if (end < headers.length) receiptsRoots[next] = Rlp.word(headers, fields + 3 * HASH_ITEM + 1);
            parent = current;
            current = hashOf(headers, at, end);
            next++;
        }
        require(end > 0, "LIGHT_OLD_HEADER");
        bytes32 sealersHash = checkSigners(headers, fields, current, signatures);
        if (creator != address(0)) delete creator;
        tips[1 - selected] = Tip(next - 2, parent, sealersHash, timeOf(headers, fields));
        selected = 1 - selected;
    }

    /// Whether `receipt` is the encoded receipt of the transaction `index` in a verified block. `proof` contains the
    /// nodes of each level of the tree, from the leaves on: their length in two bytes, and the nodes with any bytes in
    /// place of the proven one.
    function isReceipt(uint256 blockNumber, uint256 index, bytes memory receipt, bytes memory proof)
        public
        view
        returns (bool)
    {
        bytes32 root = receiptsRoots[blockNumber];
        return root != bytes32(0) && rootOf(index, hashOf(receipt, 0, receipt.length), proof) == root;
    }

    /// The time of a header, but not before that of the last update, and not in the future.
    function timeOf(bytes memory headers, uint256 fields) private view returns (uint256 timeMs) {
        uint256 at = fields + NUMBER_AT;
        for (uint256 i = 0; i < FIELDS_BEFORE_TIME; i++) (, at) = Rlp.item(headers, at);
        timeMs = Rlp.number(headers, at);
        if (timeMs > ChainRules.nowMs()) timeMs = ChainRules.nowMs();
        if (timeMs < tips[selected].timeMs) timeMs = tips[selected].timeMs;
    }

    /// A quorum of the listed sealers must sign, and with them enough known sealers. Returns the hash of the list.
    function checkSigners(bytes memory headers, uint256 fields, bytes32 digest, bytes memory signatures)
        private
        returns (bytes32)
    {
        uint256 start = fields + NUMBER_AT;
        uint256 end;
        for (uint256 i = 0; i < FIELDS_BEFORE_SEALERS; i++) (, start) = Rlp.item(headers, start);
        (start, end) = Rlp.item(headers, start);
        uint256 count = (end - start) / SEALER_ITEM;
        address[] memory signers = new address[](count);
        uint256 found = collect(headers, start, digest, signatures, signers);
        require(count == 0 || found >= count - (count - 1) / 3, "LIGHT_TOO_FEW_SIGNATURES");
        if (Rlp.hash(headers, start, end) == tips[selected].sealersHash) return tips[selected].sealersHash;
        require(hasEnoughKnown(signers, found), "LIGHT_SEALERS_REPLACED");
        return remember(headers, start, end);
    }

    /// Fills `signers`, which has a place for each sealer of the header, and returns how many have signed.
    function collect(
        bytes memory headers,
        uint256 start,
        bytes32 digest,
        bytes memory signatures,
        address[] memory signers
    ) private view returns (uint256 found) {
        uint256 next = 0;
        for (uint256 at = 0; at < signatures.length; at += SIGNATURE_BYTES) {
            uint256 index = Rlp.integer(signatures, at, 2);
            require(index >= next && index < signers.length, "LIGHT_TOO_FEW_SIGNATURES");
            next = index + 1;
            bytes memory publicKey = Rlp.slice(headers, start + index * SEALER_ITEM + 2, SEALER_ITEM - 2);
            address signer = signerOf(digest, signatures, at + 2, publicKey);
            if (signer != address(0)) signers[found++] = signer;
        }
    }

    /// The address of the sealer with this key if it has signed, otherwise 0.
    function signerOf(bytes32 digest, bytes memory signatures, uint256 at, bytes memory publicKey)
        private
        view
        returns (address signer)
    {
        bytes32 r = Rlp.word(signatures, at);
        bytes32 s = Rlp.word(signatures, at + 32);
        signer = addressOf(publicKey, 0);
        bool isValid;
        if (isGuomi) isValid = isSm2Signature(digest, publicKey, r, s);
        else isValid = signer == ecrecover(digest, uint8(Rlp.integer(signatures, at + 64, 1)), r, s);
        if (!isValid) signer = address(0);
    }

    function isSm2Signature(bytes32 digest, bytes memory key, bytes32 r, bytes32 s) private view returns (bool isValid) {
        if (hasNativeCrypto) (isValid, ) = NativeCrypto(CRYPTO).sm2Verify(digest, key, r, s);
        else isValid = Sm2.verify(digest, uint256(Rlp.word(key, 0)), uint256(Rlp.word(key, 32)), uint256(r), uint256(s));
    }

    function codeSizeOf(address target) private view returns (uint256 size) {
        assembly {
            size := extcodesize(target)
        }
    }

    /// The address of the public key at `at`.
    function addressOf(bytes memory data, uint256 at) private view returns (address) {
        return address(uint160(uint256(hashOf(data, at, at + SEALER_ITEM - 2))));
    }

    /// The hash of the followed chain.
    function hashOf(bytes memory data, uint256 start, uint256 end) private view returns (bytes32) {
        if (isOwnHash) return Rlp.hash(data, start, end);
        bytes memory part = Rlp.slice(data, start, end - start);
        if (!isGuomi) return NativeCrypto(CRYPTO).keccak256Hash(part);
        return hasNativeCrypto ? NativeCrypto(CRYPTO).sm3(part) : Sm3.hash(part);
    }

    /// Each known sealer counts once, also when a dishonest header lists it several times.
    function hasEnoughKnown(address[] memory signers, uint256 count) private view returns (bool) {
        address[] memory sealers = currentSealers();
        uint256 known = 0;
        for (uint256 i = 0; i < sealers.length; i++) {
            address sealer = sealers[i];
            for (uint256 k = 0; k < count; k++) {
                if (signers[k] != sealer) continue;
                known++;
                break;
            }
        }
        return needsQuorum ? known >= sealers.length - (sealers.length - 1) / 3 : 3 * known > sealers.length;
    }

    function remember(bytes memory data, uint256 start, uint256 end) private returns (bytes32 sealersHash) {
        sealersHash = Rlp.hash(data, start, end);
        delete sealerLists[sealersHash];
        for (uint256 at = start; at < end; at += SEALER_ITEM) sealerLists[sealersHash].push(addressOf(data, at + 2));
    }

    /// The root of the tree in which the leaf of `index` is `receiptHash`, or 0 when the proof has not the form of a tree.
    function rootOf(uint256 index, bytes32 receiptHash, bytes memory proof) private view returns (bytes32 node) {
        if (index >= 0x10000) return bytes32(0);
        if (proof.length == 0) {
            return index == 0 ? hashOf(abi.encodePacked(bytes1(0x80), receiptHash), 0, 33) : bytes32(0);
        }
        node = receiptHash;
        uint256 place = index;
        // Leaves begin with their encoded position, inner nodes do not.
        uint256 head = index < 0x80 ? 1 : index < 0x100 ? 2 : 3;
        for (uint256 at = 0; at < proof.length; ) {
            uint256 end = at + 2 + Rlp.integer(proof, at, 2);
            uint256 own = at + 2 + (place % WIDTH) * (head + 32);
            bool isLevel = (end - at - 2) % (head + 32) == 0 && end - at - 2 <= WIDTH * (head + 32);
            if (!isLevel || own + head + 32 > end || end > proof.length) return bytes32(0);
            if (head > 0) putIndex(proof, own, index, head);
            Rlp.put(proof, own + head, uint256(node));
            node = hashOf(proof, at + 2, end);
            place /= WIDTH;
            head = 0;
            at = end;
        }
        return place == 0 ? hashOf(abi.encodePacked(node), 0, 32) : bytes32(0);
    }

    /// Writes the RLP integer `index`, which has `size` bytes.
    function putIndex(bytes memory data, uint256 at, uint256 index, uint256 size) private pure {
        uint256 value = index == 0 ? 0x80 : index;
        if (size == 2) value = 0x8100 + index;
        if (size == 3) value = 0x820000 + index;
        for (uint256 i = 0; i < size; i++) {
            uint256 digit = (value / 256**(size - 1 - i)) % 256;
            assembly {
                mstore8(add(add(data, 32), add(at, i)), digit)
            }
        }
    }
}
