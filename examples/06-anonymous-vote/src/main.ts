// A vote: everyone can count, nobody can see who voted how, and each member votes once.
import { createRequire } from 'node:module'
import { concatBytes, fromHex, toHex, utf8 } from '@bcos-ts/common'
import { startDevNode } from '@bcos-ts/node'
import { createViewingKey, linkablePublicKey, signLinkable } from '@bcos-ts/privacy'
import { accountOf, Client, Contract, httpTransport } from '@bcos-ts/sdk'

const require = createRequire(import.meta.url)
const solc: { compile(input: string): string } = require('solc')

const SOURCE = `
pragma solidity ^0.6.0;

interface HiddenTransfers {
    function verifyRingSignature(bytes calldata scope, bytes calldata ring, bytes calldata message,
        bytes calldata tag, bytes calldata signature) external view returns (bool);
}

contract Vote {
    bytes public ring;
    bytes public scope;
    mapping(bytes32 => bool) hasVoted;
    mapping(bytes32 => uint256) public votes;

    // Contracts on other chains can have this address, and 2.x has no CHAINID. So the vote has a random id.
    constructor(bytes memory members, bytes32 id) public {
        ring = members;
        scope = abi.encodePacked(id, address(this));
    }

    function vote(string memory choice, bytes memory tag, bytes memory signature) public {
        require(!hasVoted[keccak256(tag)], "this member has voted");
        // Signatures of votes with another scope are invalid here.
        require(HiddenTransfers(0x4001).verifyRingSignature(
            scope, ring, bytes(choice), tag, signature), "no member signed this");
        hasVoted[keccak256(tag)] = true;
        votes[keccak256(bytes(choice))] += 1;
    }

    function count(string memory choice) public view returns (uint256) {
        return votes[keccak256(bytes(choice))];
    }
}`

const { contracts } = JSON.parse(
  solc.compile(
    JSON.stringify({
      language: 'Solidity',
      sources: { 'Vote.sol': { content: SOURCE } },
      settings: { outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } },
    }),
  ),
)
const { abi, evm } = contracts['Vote.sol'].Vote

const node = await startDevNode({ hasHiddenTransfers: true })
const client = new Client({ transport: httpTransport({ url: node.url }) })
const suite = await client.suite()
// Anyone may send the votes. An account of the member would reveal who voted.
const account = accountOf(node.accounts[0]!.secretKey, suite)

const members = Array.from({ length: 5 }, () => createViewingKey())
const ring = members.map(linkablePublicKey)
const id = crypto.getRandomValues(new Uint8Array(32))
const vote = await Contract.deploy({ client, account, abi }, evm.bytecode.object, [
  concatBytes(...ring),
  id,
])
// A member signs only for a scope that belongs to this vote, and that no earlier vote has had.
const scope = concatBytes(id, fromHex(vote.address))

async function cast(secretKey: Uint8Array, choice: string): Promise<void> {
  const statement = { scope, ring, message: utf8(choice) }
  const { tag, signature } = signLinkable(statement, secretKey)
  await vote.send('vote', choice, tag, signature)
  console.log(`a vote for ${choice}, with the tag ${toHex(tag).slice(0, 16)}…`)
}

for (const [i, choice] of ['yes', 'no', 'yes', 'yes'].entries()) await cast(members[i]!, choice)
await cast(members[0]!, 'no').catch((error) => console.log('refused:', error.message))
console.log('yes:', await vote.call('count', 'yes'), 'no:', await vote.call('count', 'no'))
await node.stop()
