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

    Register public immutable register;
    mapping(uint256 => Claim) private claims;
    mapping(uint256 => bytes) private sealedTerms;
    /// The key of the terms, encrypted for a reader: as the reader has stored it, and as an owner has given it.
    mapping(uint256 => mapping(address => bytes[2])) private keys;

    event Confirmed(uint256 indexed id, address indexed debtor);
    event Ended(uint256 indexed id, Ending indexed ending);

    /// On 2.x, where CHAINID is 0, a calling contract can keep only the first writes of a function.
    /// The transfers of ERC-721 stay open for a sale. They write the owner last, and nothing here reads `balanceOf`.
    modifier direct() {
        require(block.chainid != 0 || msg.sender == tx.origin, "contracts cannot call this function in this group");
        _;
    }

    constructor(Register ofGroup) {
        register = ofGroup;
        renounceManagers();
    }

    /// The entry in the register only reserves the number. No account can confirm or move that entry.
    function issue(address debtor, bytes32 document, bytes32 debt, bytes memory terms, bytes memory key) external direct returns (uint256 id) {
        require(debt != 0 && terms.length <= 1024 && key.length <= 128, "the terms are damaged");
        id = register.issue(address(this), document);
        claims[id] = Claim(msg.sender, debtor, document, false, address(0), Ending.None, debt);
        sealedTerms[id] = terms;
        keys[id][msg.sender][0] = key;
        _mint(msg.sender, id);
    }

    function confirm(uint256 id, bytes calldata key) external direct {
        require(undecided(id).debt != 0, "the register confirms an invoice without terms");
        share(id, msg.sender, key);
        claims[id].isConfirmed = true;
        emit Confirmed(id, msg.sender);
    }

    function share(uint256 id, address reader, bytes calldata key) public direct {
        require(key.length <= 128, "the key is damaged");
        require(reader == msg.sender || ownerOf(id) == msg.sender, "only the owner shares the terms");
        keys[id][reader][reader == msg.sender ? 0 : 1] = key;
    }

    function reject(uint256 id) external direct {
        end(id, undecided(id), Ending.Rejected);
    }

    /// For a claim of the register, the owner must have approved this contract.
    function cancel(uint256 id) external direct {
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

    /// The owner is zero for an unknown number, and for one whose `issue` in the register was cut short.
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
        // The register has answered above, so it refuses only a token that does not exist.
        try register.ownerOf(id) returns (address owner) {
            claim.owner = owner;
        } catch {}
        if (claim.owner == address(this)) claim.ending = Ending.Cancelled;
    }

    /// `found` has two keys for each reader, which can be empty: its own, and that from an owner.
    function termsOf(uint256 id, address[] calldata readers) external view returns (bytes memory terms, bytes[] memory found) {
        terms = sealedTerms[id];
        found = new bytes[](2 * readers.length);
        for (uint256 at = 0; at < found.length; at++) found[at] = keys[id][readers[at / 2]][at % 2];
    }

    /// Which of these claims are open and have one of the accounts as debtor or owner, and which open ones are confirmed.
    function statesOf(uint256[] memory ids, address[] memory accounts) external view returns (bool[] memory isOpen, bool[] memory isConfirmed) {
        isOpen = new bool[](ids.length);
        isConfirmed = new bool[](ids.length);
        for (uint256 at = 0; at < ids.length; at++) {
            // Most claims are repaid, and this saves their other reads.
            if (claims[ids[at]].ending == Ending.Repaid) continue;
            Claim memory claim = claimOf(ids[at]);
            if (claim.ending != Ending.None || claim.owner == address(0)) continue;
            isConfirmed[at] = claim.isConfirmed;
            for (uint256 one = 0; one < accounts.length; one++)
                if (accounts[one] == claim.debtor || accounts[one] == claim.owner) isOpen[at] = true;
        }
    }

    function open(uint256 id) private view returns (Claim memory claim) {
        claim = claimOf(id);
        require(claim.owner != address(0), "the invoice does not exist");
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
        emit Ended(id, ending);
    }
}
