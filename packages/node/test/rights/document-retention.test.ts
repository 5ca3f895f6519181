/** What the extension `ownership` changes in the contract Documents (protocol/documents §9). */
import { concatBytes, toHex } from '@bcos-ts/common'
import {
  type Call,
  ClosedChain,
  type Party,
  partyOf,
  setAccount,
  setMember,
} from '@bcos-ts/fixtures/node/closed-chain'
import type { AbiValue } from '@bcos-ts/protocol/abi'
import {
  ENABLE_EXTENSION,
  encodeExtensionProposal,
  extensionDigest,
  GROUP_MEMBERS_ADDRESS as MEMBERS,
  ResultCode,
} from '@bcos-ts/protocol/internal'
import { SUCCESSOR_CALL, SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { decodeDocumentRecord, DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import { describe, expect, it } from 'vitest'

const [SELLER, BUYER, THIRD, REGULATOR] = [partyOf(1), partyOf(2), partyOf(3), partyOf(4)]
const [NEW, NEWER] = [partyOf(5), partyOf(6)]
const SPACE = 65_536
const DECIDED = [ResultCode.voteCounted, 1]
const nodeOf = (party: Party): Party => ({ ...party, keys: party.nodeKeys })
const callOf = (signature: string, ...values: readonly AbiValue[]): Call => [
  DOCUMENTS_ADDRESS,
  signature,
  ...values,
]

async function open(hasOwnership = true) {
  const extensions = hasOwnership ? (['ownership'] as const) : []
  const chain = await ClosedChain.open({
    sealers: [SELLER, BUYER, THIRD],
    hasDocuments: true,
    extensions,
  })
  const decide = (call: Call) => chain.sendAll([BUYER, THIRD], call)
  const lines = () => chain.read(BUYER, callOf('list(uint256,uint256)', 0, 99)).split('\n')
  const record = (at = 0) => decodeDocumentRecord(lines()[at]!)!
  const about = (name: string, at = 0) => callOf(`${name}(bytes32)`, `0x${record(at).id}`)
  let hashes = 0
  await decide(setMember(REGULATOR, 'observer'))
  await decide(callOf('setRegulators(string)', REGULATOR.address))
  return {
    chain,
    decide,
    lines,
    record,
    about,
    send: (by = SELLER, to = BUYER) =>
      chain.send(
        by,
        callOf(
          'send(address,bytes32,uint256,string,uint256)',
          by.address,
          new Uint8Array(32).fill(++hashes),
          SPACE,
          to.address,
          0,
        ),
      ),
    erase: (by = SELLER, at = 0) => chain.send(by, about('erase', at)),
    acknowledge: (by: Party, at = 0) => chain.send(nodeOf(by), about('acknowledge', at)),
    complain: (by: Party, from = '0'.repeat(40)) =>
      chain.send(nodeOf(by), callOf('complain(bytes32,address)', `0x${record().id}`, from)),
    proceed: () => chain.send(nodeOf(BUYER), about('expire')),
    /** The space in the quota, and that which regulators keep. */
    spaceOf: async ({ address }: Party) => [
      await chain.send(BUYER, callOf('usedBy(address)', address)),
      await chain.send(BUYER, callOf('retainedOf(address)', address)),
    ],
    hasReceived: ({ address }: Party) =>
      chain.send(BUYER, callOf('hasReceived(bytes32,address)', `0x${record().id}`, address)),
    async replace(former: Party, member: Party, role: string) {
      await decide(setMember(former, 'none'))
      await decide(setMember(member, role))
      return decide([MEMBERS, 'replaceMember(address,address)', former.address, member.address])
    },
  }
}

describe('an erasure', () => {
  it('waits for a regulator that lacks the content, and frees no quota before', async () => {
    const group = await open()
    await group.send()
    await group.complain(REGULATOR, SELLER.address)
    expect(await group.erase()).toBe(0)
    await group.acknowledge(BUYER)
    expect(await group.proceed()).toBe(ResultCode.unchangedValue)
    expect([group.record().erasure, await group.spaceOf(SELLER)]).toEqual([
      'undelivered',
      [SPACE, 0],
    ])
    await group.acknowledge(REGULATOR)
    expect([group.record().erasure, await group.spaceOf(SELLER)]).toEqual(['retained', [0, SPACE]])
  })

  it('frees the quota at once after a receipt, but waits until the regulator confirms its copy', async () => {
    const group = await open()
    await group.send()
    await group.acknowledge(REGULATOR)
    await group.erase()
    expect([group.record().erasure, await group.spaceOf(SELLER)]).toEqual([
      'unconfirmed',
      [0, SPACE],
    ])
    await group.complain(REGULATOR)
    expect(group.record().recipients[1]).toMatchObject({ status: 'received', note: 'lost' })
    await group.acknowledge(REGULATOR)
    expect(group.record().erasure).toBe('retained')
  })

  it('leaves the regulator its copy for ten years, and no later vote shortens that', async () => {
    const group = await open()
    await group.send()
    expect(await group.decide(callOf('setRetention(uint256,uint256)', 0, 0))).toEqual(DECIDED)
    await group.send()
    for (const at of [0, 1]) {
      await group.erase(SELLER, at)
      await group.acknowledge(REGULATOR, at)
    }
    await group.decide(callOf('setRegulators(string)', 'none'))
    await group.decide(callOf('releaseRegulator(address)', REGULATOR.address))
    await group.proceed()
    const { sentMs, retainedUntilMs, erasure } = group.record()
    expect([erasure, retainedUntilMs! - sentMs]).toEqual(['retained', 3653 * 86_400_000])
    expect([group.record(1).erasure, await group.spaceOf(SELLER)]).toEqual([undefined, [0, SPACE]])
  })

  it('does not let a sender fill the disk of the regulator', async () => {
    const group = await open()
    await group.decide(callOf('setRetention(uint256,uint256)', SPACE, 100))
    for (const at of [0, 1]) {
      expect(await group.send()).toBe(0)
      await group.acknowledge(REGULATOR, at)
      await group.erase(SELLER, at)
    }
    expect(await group.send()).toContain('setDocumentRetention')
    expect(await group.send(BUYER, SELLER)).toBe(0)
  })

  it('waits for a regulator that has left, until a vote releases it', async () => {
    const group = await open()
    const release = callOf('releaseRegulator(address)', REGULATOR.address)
    await group.send()
    await group.decide(setMember(REGULATOR, 'none'))
    await group.erase()
    expect((await group.decide(release))[1]).toContain('still a regulator')
    await group.decide(callOf('setRegulators(string)', 'none'))
    expect(await group.proceed()).toBe(ResultCode.unchangedValue)
    expect(await group.decide(release)).toEqual(DECIDED)
    expect([await group.proceed(), await group.spaceOf(SELLER)]).toEqual([0, [0, SPACE]])
    await group.decide(callOf('setRegulators(string)', REGULATOR.address))
    await group.send()
    await group.erase(SELLER, 1)
    expect(group.record(1).erasure).toBe('undelivered')
  })

  it('can be waived by vote, but only after the regulator has asked in vain', async () => {
    const group = await open()
    await group.send()
    await group.erase()
    expect((await group.decide(group.about('waiveDelivery')))[1]).toContain('reported as missing')
    await group.complain(REGULATOR)
    expect(await group.decide(group.about('waiveDelivery'))).toEqual(DECIDED)
    expect([group.record().erasure, await group.spaceOf(SELLER)]).toEqual(['retained', [0, SPACE]])
  })

  it('is complete at once without the extension, and the row has no new field', async () => {
    const group = await open(false)
    await group.send()
    await group.acknowledge(REGULATOR)
    expect(await group.complain(REGULATOR)).toBe(ResultCode.unchangedValue)
    await group.erase()
    expect(group.lines()[0]).toMatch(/^(?:[^;]*;){10}[^;]*:received:\d+:1:$/)
    expect(await group.spaceOf(SELLER)).toEqual([0, expect.stringContaining('no such function')])
  })
})

describe('a new root key', () => {
  it('of a sender erases, and takes over the quota', async () => {
    const group = await open()
    await group.decide(callOf('setLimits(uint256,uint256)', SPACE, 0))
    await group.send()
    await group.acknowledge(REGULATOR)
    expect(await group.replace(SELLER, NEW, 'sealer')).toEqual(DECIDED)
    await group.replace(NEW, NEWER, 'sealer')
    expect(await group.send(NEWER)).toContain('may take')
    expect(await group.erase(NEWER)).toBe(0)
    expect([await group.spaceOf(NEWER), await group.send(NEWER)]).toEqual([[0, SPACE], 0])
  })

  it('of a regulator keeps the receipt, and must have the content before the parties delete it', async () => {
    const group = await open()
    await group.send()
    await group.acknowledge(REGULATOR)
    await group.replace(REGULATOR, NEW, 'observer')
    await group.replace(NEW, NEWER, 'observer')
    expect([
      await group.hasReceived(REGULATOR),
      await group.hasReceived(NEWER),
      await group.hasReceived(BUYER),
    ]).toEqual([1, 1, 0])
    expect(group.record().recipients.slice(1)).toMatchObject([
      { member: REGULATOR.address, status: 'received', note: 'replaced' },
      { member: NEWER.address, status: 'waiting', isRegulator: true },
    ])
    await group.erase()
    expect(await group.acknowledge(REGULATOR)).toContain('This group is closed')
    expect(group.record().erasure).toBe('undelivered')
    await group.acknowledge(NEWER)
    expect(group.record().erasure).toBe('retained')
    await group.send()
    expect(group.record(1).recipients.map(({ member }) => member)).toEqual([
      BUYER.address,
      NEWER.address,
    ])
  })

  it('from before the vote for the extension gets the earlier documents', async () => {
    const group = await open(false)
    const { chain } = group
    await group.send()
    await group.acknowledge(REGULATOR)
    await group.replace(REGULATOR, NEW, 'observer')
    const proposal = { name: 'ownership', value: '1', firstBlock: 1, lastBlock: 50 } as const
    const digest = extensionDigest(toHex(chain.chain.store.genesisHash()), proposal, chain.suite)
    const signers = [SELLER, BUYER, THIRD, NEW].map(({ nodeKeys }) => nodeKeys)
    const signatures = concatBytes(...signers.map((keys) => chain.suite.sign(digest, keys)))
    expect(
      await chain.send(BUYER, [
        MEMBERS,
        ENABLE_EXTENSION,
        encodeExtensionProposal(proposal),
        signatures,
      ]),
    ).toBe(0)
    await group.erase()
    await group.decide([MEMBERS, 'replaceMember(address,address)', REGULATOR.address, NEW.address])
    expect([await group.hasReceived(NEW), group.record().erasure]).toEqual([1, 'unconfirmed'])
    expect([await group.acknowledge(NEW), group.record().erasure]).toEqual([0, 'retained'])
  })

  it('of a regulator gets what was sent and erased while neither key was a member', async () => {
    const group = await open()
    await group.decide(setMember(REGULATOR, 'none'))
    await group.send()
    await group.erase()
    await group.decide(callOf('setRegulators(string)', NEW.address))
    await group.proceed()
    await group.replace(REGULATOR, NEW, 'observer')
    expect(group.record().erasure).toBe('undelivered')
    expect([await group.acknowledge(NEW), group.record().erasure]).toEqual([0, 'retained'])
  })
})

it('a successor gives no receipt in the name of a node', async () => {
  const group = await open()
  const { chain } = group
  const node = {
    ...nodeOf(REGULATOR),
    address: toHex(chain.suite.address(REGULATOR.nodeKeys.publicKey)),
  }
  await chain.send(SELLER, setAccount(node, 'write'))
  await chain.send(node, [MEMBERS, 'setOwner(address)', SELLER.address])
  expect(
    await chain.send(SELLER, [
      MEMBERS,
      'retireAccount(address,address)',
      node.address,
      SELLER.address,
    ]),
  ).toBe(1)
  await group.send()
  const data = chain.dataOf(group.about('acknowledge'))
  expect(
    await chain.send(SELLER, [
      SUCCESSORS_ADDRESS,
      SUCCESSOR_CALL,
      node.address,
      DOCUMENTS_ADDRESS,
      0,
      data,
    ]),
  ).toContain('with its own account')
})
