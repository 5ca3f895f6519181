// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import "./HiddenDelivery.sol";

interface Register is IERC721 {
    function claims(uint256 id) external view returns (address creditor, address debtor, bytes32 document, bool isConfirmed);
    function issue(address debtor, bytes32 document) external returns (uint256 id);
}

/// Has the open invoices with terms as tokens, and ends both these and the claims of the register `Receivables`.
contract InvoiceBook is ERC721("InvoiceBook", "INV"), HiddenDelivery {
    enum Ending { None, Repaid, Rejected, Cancelled }

    struct Claim {
        address creditor;
        address debtor;
        bytes32 document;
        bool isConfirmed;
        /// It is stored only when the claim ends.
        address owner;
        Ending ending;
        /// Commits to asset and amount. It is zero for a claim of the register.
        bytes32 debt;
    }

    uint256 private constant SEARCH_STEPS = 200;

    Register public immutable register;
    mapping(uint256 => Claim) private claims;
    mapping(uint256 => bytes) private sealedTerms;
    /// The key of the terms, encrypted for a reader: as the reader has stored it, and as an owner has given it.
    mapping(uint256 => mapping(address => bytes[2])) private keys;
    /// Sets of numbers with 256 in a word, so that a search skips the ended invoices and those of others.
    mapping(uint256 => uint256) private ended;
    mapping(uint256 => uint256) private withTerms;
    mapping(address => mapping(uint256 => uint256)) private concerning;

    event Confirmed(uint256 indexed id, address indexed debtor);
    event Ended(uint256 indexed id, Ending indexed ending);

    constructor(Register ofGroup) {
        register = ofGroup;
        renounceManagers();
    }

    /// The entry in the register only reserves the number. No account can confirm or move that entry.
    function issue(address debtor, bytes32 document, bytes32 debt, bytes memory terms, bytes memory key) external returns (uint256 id) {
        require(debt != 0 && terms.length <= 1024 && key.length <= 128, "the terms are damaged");
        id = register.issue(address(this), document);
        claims[id] = Claim(msg.sender, debtor, document, false, address(0), Ending.None, debt);
        sealedTerms[id] = terms;
        keys[id][msg.sender][0] = key;
        add(withTerms, id);
        add(concerning[debtor], id);
        _mint(msg.sender, id);
    }

    function confirm(uint256 id, bytes calldata key) external {
        require(undecided(id).debt != 0, "the register confirms an invoice without terms");
        share(id, msg.sender, key);
        claims[id].isConfirmed = true;
        emit Confirmed(id, msg.sender);
    }

    function share(uint256 id, address reader, bytes calldata key) public {
        require(key.length <= 128, "the key is damaged");
        require(reader == msg.sender || ownerOf(id) == msg.sender, "only the owner shares the terms");
        keys[id][reader][reader == msg.sender ? 0 : 1] = key;
    }

    function reject(uint256 id) external {
        end(id, undecided(id), Ending.Rejected);
    }

    /// For a claim of the register, the owner must have approved this contract.
    function cancel(uint256 id) external {
        end(id, owned(id), Ending.Cancelled);
    }

    /// The payer settles its own offer to the present owner.
    function repay(bytes32 offer, uint256 id) external atomic {
        Claim memory claim = open(id);
        (string memory asset, address from, address to, bytes32 amount) = HiddenOffers(address(0x4002)).settle(offer, msg.data);
        require(from == msg.sender, "only the payer completes a repayment");
        require(to == claim.owner, "the invoice has another owner");
        endAsPaid(id, claim, keccak256(abi.encode(asset, amount)));
    }

    /// The payer must have approved this contract for the amount.
    function repayInToken(uint256 id, IERC20 token, uint256 amount, bytes32 secret) external atomic {
        Claim memory claim = open(id);
        endAsPaid(id, claim, keccak256(abi.encode(token, amount, secret)));
        uint256 before = token.balanceOf(claim.owner);
        (bool isDone, ) = address(token).call(abi.encodeCall(IERC20.transferFrom, (msg.sender, claim.owner, amount)));
        require(isDone && token.balanceOf(claim.owner) >= before + amount, "the owner has not received the amount");
    }

    /// The owner takes an offer as the full repayment. For a claim of the register, it must have approved this contract.
    function acceptRepayment(bytes32 offer, uint256 id) external atomic {
        takePayment(offer);
        end(id, owned(id), Ending.Repaid);
    }

    /// Reverts for an unknown number.
    function claimOf(uint256 id) public view returns (Claim memory claim) {
        claim = claims[id];
        if (claim.debt != 0) {
            if (claim.ending == Ending.None) claim.owner = ownerOf(id);
            return claim;
        }
        (claim.creditor, claim.debtor, claim.document, claim.isConfirmed) = register.claims(id);
        // The register lets a debtor confirm what it has rejected, and a buyer may rely on that.
        if (claim.ending == Ending.Rejected && claim.isConfirmed) claim.ending = Ending.None;
        if (claim.ending != Ending.None) return claim;
        claim.owner = register.ownerOf(id);
        if (claim.owner == address(this)) claim.ending = Ending.Cancelled;
    }

    /// `found` has two keys for each reader, which can be empty: its own, and that from an owner.
    function termsOf(uint256 id, address[] calldata readers) external view returns (bytes memory terms, bytes[] memory found) {
        terms = sealedTerms[id];
        found = new bytes[](2 * readers.length);
        for (uint256 at = 0; at < found.length; at++) found[at] = keys[id][readers[at / 2]][at % 2];
    }

    /// The open claims that these accounts owe or own, from the number `last` down. The search goes on at `next`, unless that is 0.
    function search(address[] memory accounts, uint256 last, bool onlyUnconfirmed) external view returns (uint256[] memory ids, uint256 next) {
        ids = new uint256[](SEARCH_STEPS);
        uint256 count;
        next = last;
        for (uint256 step = 0; next > 0 && step < SEARCH_STEPS; step++) {
            uint256 bits = candidates(accounts, next >> 8) << (255 - (next & 255));
            if (bits == 0) {
                next = next < 256 ? 0 : next - (next & 255) - 1;
                continue;
            }
            for (; bits >> 255 == 0; bits <<= 1) next--;
            if (isListed(claimOf(next), accounts, onlyUnconfirmed)) ids[count++] = next;
            next--;
        }
        assembly {
            mstore(ids, count)
        }
    }

    function candidates(address[] memory accounts, uint256 word) private view returns (uint256) {
        // No claim has the number 0.
        uint256 unended = ~(ended[word] | (word == 0 ? 1 : 0));
        if (unended == 0) return 0;
        uint256 bits = ~withTerms[word];
        for (uint256 at = 0; at < accounts.length; at++) bits |= concerning[accounts[at]][word];
        return bits & unended;
    }

    function isListed(Claim memory claim, address[] memory accounts, bool onlyUnconfirmed) private pure returns (bool) {
        if (claim.ending != Ending.None || (onlyUnconfirmed && claim.isConfirmed)) return false;
        for (uint256 at = 0; at < accounts.length; at++)
            if (accounts[at] == claim.debtor || accounts[at] == claim.owner) return true;
        return false;
    }

    function open(uint256 id) private view returns (Claim memory claim) {
        claim = claimOf(id);
        require(claim.ending == Ending.None, "the invoice has ended");
    }

    function owned(uint256 id) private view returns (Claim memory claim) {
        claim = open(id);
        require(claim.owner == msg.sender, "the invoice has another owner");
    }

    function undecided(uint256 id) private view returns (Claim memory claim) {
        claim = open(id);
        require(claim.debtor == msg.sender, "only the debtor confirms or rejects an invoice");
        require(!claim.isConfirmed, "the invoice is confirmed already");
    }

    function endAsPaid(uint256 id, Claim memory claim, bytes32 paid) private {
        require(claim.isConfirmed, "the invoice is not confirmed");
        require(claim.debt == paid, "the invoice has another amount or asset");
        end(id, claim, Ending.Repaid);
    }

    /// The register cannot burn a token, so this contract keeps it for ever.
    function end(uint256 id, Claim memory claim, Ending ending) private {
        if (claim.debt != 0) _burn(id);
        else if (ending != Ending.Rejected) register.transferFrom(claim.owner, address(this), id);
        claims[id].owner = claim.owner;
        claims[id].ending = ending;
        add(ended, id);
        emit Ended(id, ending);
    }

    function _update(address to, uint256 id, address auth) internal override returns (address from) {
        from = super._update(to, id, auth);
        if (to != address(0)) add(concerning[to], id);
    }

    function add(mapping(uint256 => uint256) storage set, uint256 id) private {
        set[id >> 8] |= 1 << (id & 255);
    }
}
