import { concatBytes, toHex } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import {
  type Call,
  ClosedChain,
  type Party,
  partyOf,
  suites,
} from '@bcos-ts/fixtures/node/closed-chain'
import { counter } from '@bcos-ts/fixtures/precompiled/counter'
import {
  ENABLE_EXTENSION,
  encodeClosedGroup,
  encodeExtensionProposal,
  EXTENSION_KEYS,
  extensionDigest,
  type ExtensionProposal,
  GROUP_MEMBERS_ADDRESS,
  ResultCode,
  versionRules,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'

const native = (digits: string): string => digits.padStart(40, '0')
const ETHEREUM: ExtensionProposal = {
  name: 'ethereum',
  value: '7001',
  firstBlock: 1,
  lastBlock: 50,
}
const HIDDEN: ExtensionProposal = { ...ETHEREUM, name: 'hidden_transfers', value: '2' }
const REFUSED = `Error address:${GROUP_MEMBERS_ADDRESS}`

const [one, two, watcher, chair, deputy] = [1, 2, 3, 4, 5].map((digit) => partyOf(digit)) as [
  Party,
  Party,
  Party,
  Party,
  Party,
]
const sealers = [one, two]
const nodeKeysOf = (parties: readonly Party[]) => parties.map(({ nodeKeys }) => nodeKeys)

function enabling(on: ClosedChain, proposal: ExtensionProposal, signers: readonly KeyPair[]): Call {
  const digest = extensionDigest(toHex(on.chain.store.genesisHash()), proposal, on.suite)
  const signatures = concatBytes(...signers.map((keys) => on.suite.sign(digest, keys)))
  return [GROUP_MEMBERS_ADDRESS, ENABLE_EXTENSION, encodeExtensionProposal(proposal), signatures]
}

const settingOf = (group: ClosedChain, { name }: ExtensionProposal): string | undefined =>
  group.chain.store.systemConfig(EXTENSION_KEYS[name])?.value

/** With an observer, and a committee in which the chair alone has more than half of the weight. */
async function governed(groupId = 1): Promise<ClosedChain> {
  const group = await ClosedChain.open({ sealers, isOpen: true, groupId })
  const governance = native('1008')
  await group.send(chair, [native('1003'), 'addObserver(string)', watcher.nodeId])
  await group.send(chair, [governance, 'grantCommitteeMember(address)', `0x${chair.address}`])
  const weigh = 'updateCommitteeMemberWeight(address,int256)'
  await group.send(chair, [governance, weigh, `0x${chair.address}`, 2])
  await group.send(chair, [governance, 'grantCommitteeMember(address)', `0x${deputy.address}`])
  return group
}

describe('the vote on an extension', () => {
  const nodes = nodeKeysOf([...sealers, watcher])

  it('fails as on a C++ node without every signature', async () => {
    const [group, other] = [await governed(), await governed(2)]
    const all = [...nodes, chair.keys]
    const calls = [
      enabling(group, ETHEREUM, all.slice(1)),
      enabling(group, ETHEREUM, [...nodeKeysOf(sealers), chair.keys, deputy.keys]),
      enabling(group, ETHEREUM, nodes),
      enabling(group, ETHEREUM, [...nodes, deputy.keys]),
      enabling(group, ETHEREUM, [...nodes, deputy.keys, deputy.keys]),
      enabling(other, ETHEREUM, all),
      enabling(group, { ...ETHEREUM, lastBlock: 4 }, all),
      enabling(group, { ...ETHEREUM, firstBlock: 40 }, all),
      enabling(group, { ...ETHEREUM, value: String(2 ** 32) }, all),
    ]
    for (const call of calls) {
      expect(await group.send(one, call)).toBe(REFUSED)
      await other.send(one, [native('4011'), group.dataOf(call)])
      expect(group.chain.store.head().stateRoot).toEqual(other.chain.store.head().stateRoot)
    }
    expect(settingOf(group, ETHEREUM)).toBeUndefined()
  })

  it('switches an extension on only after the one on which it builds', async () => {
    const group = await governed()
    const vote = (proposal: ExtensionProposal) =>
      group.send(one, enabling(group, proposal, [...nodes, chair.keys]))
    const settlement = { ...HIDDEN, name: 'hidden_settlement', value: '1' } as const
    expect(await vote(settlement)).toBe(REFUSED)
    expect(await vote({ ...settlement, name: 'documents' })).toBe(REFUSED)
    await vote(HIDDEN)
    await vote(settlement)
    expect(settingOf(group, settlement)).toBe('1')
  })

  it('switches ethereum on once, from the next block on', async () => {
    const group = await governed()
    const call = enabling(group, ETHEREUM, [chair.keys, ...nodes.toReversed()])
    const rival = enabling(group, { ...ETHEREUM, value: '7002' }, [...nodes, chair.keys])
    const toAccount: Call = [two.address, new Uint8Array(0)]
    const receipts = await group.mine(
      [call, rival, toAccount].map((each) => group.transaction(one, each)),
    )
    expect(receipts.map(({ status }) => status)).toEqual([0, 26, 26])
    expect(await group.send(one, toAccount)).toBe(0)
    expect(await group.send(one, rival)).toBe(REFUSED)
    const charging: Call = [
      native('1000'),
      'setValueByKey(string,string)',
      'enable_charge_mgr',
      'on',
    ]
    expect(await group.send(chair, charging)).toBe(ResultCode.invalidConfigValue)
    expect(settingOf(group, ETHEREUM)).toBe('7001')
  })

  it('switches direct_calls on with ethereum, or after it', async () => {
    const direct: ExtensionProposal = { ...ETHEREUM, name: 'direct_calls', value: '1' }
    const [older, newer] = [await governed(), await governed(2)]
    const vote = (group: ClosedChain, proposal: ExtensionProposal) =>
      group.send(one, enabling(group, proposal, [...nodes, chair.keys]))
    expect(await vote(older, direct)).toBe(REFUSED)
    await vote(older, ETHEREUM)
    expect(settingOf(older, direct)).toBeUndefined()
    await vote(older, direct)
    await vote(newer, { ...ETHEREUM, hasDirectCalls: true })
    expect([older, newer].map((group) => settingOf(group, direct))).toEqual(['1', '1'])
  })

  it('gives work_receipts only to a proposal that names it', async () => {
    const receipts: ExtensionProposal = { ...ETHEREUM, name: 'work_receipts', value: '1' }
    const [older, newer] = [await governed(), await governed(2)]
    const vote = (group: ClosedChain, proposal: ExtensionProposal) =>
      group.send(one, enabling(group, proposal, [...nodes, chair.keys]))
    expect(await vote(older, receipts)).toBe(REFUSED)
    await vote(older, { ...ETHEREUM, hasDirectCalls: true })
    await vote(newer, { ...ETHEREUM, hasDirectCalls: true, extensions: ['work_receipts'] })
    expect([older, newer].map((group) => settingOf(group, receipts))).toEqual([undefined, '1'])
  })

  it('brings the native contract that names the extension', async () => {
    const customContracts = [{ ...counter, extension: 'hidden_transfers' } as const]
    const group = await ClosedChain.open({ sealers, isOpen: true, customContracts })
    const address = native(counter.address.toString(16))
    const call: Call = [address, 'add(string,uint256)', 'visits', 5]
    expect(await group.send(one, call)).toBe(`Error address:${address}`)
    await group.send(one, enabling(group, HIDDEN, nodeKeysOf(sealers)))
    expect(await group.send(one, call)).toBe(5)
  })

  it('refuses ethereum where it cannot work', async () => {
    const national = sealers.map((_, index) => partyOf(index + 1, suites.guomi))
    const inits = [
      { sealers, rules: versionRules('2.8.0') },
      { sealers: national, suite: suites.guomi },
    ]
    for (const init of inits) {
      const group = await ClosedChain.open({ ...init, isOpen: true })
      const [sender] = init.sealers
      const send = (proposal: ExtensionProposal) =>
        group.send(sender!, enabling(group, proposal, nodeKeysOf(init.sealers)))
      expect([await send(ETHEREUM), await send(HIDDEN)]).toEqual([REFUSED, 0])
    }
  })

  it('closes a group, whose nodes then switch hidden transfers on', async () => {
    const group = await governed()
    const members = sealers.map(
      ({ address, nodeId }) => ({ member: address, nodeId, role: 'sealer' }) as const,
    )
    const value = encodeClosedGroup({ approvals: 'all', observerContract: ZERO_ADDRESS, members })
    const closing: ExtensionProposal = { ...ETHEREUM, name: 'closed_group', value }
    expect(await group.send(one, enabling(group, closing, [...nodes, chair.keys]))).toBe(0)
    expect(await group.send(chair, [two.address, new Uint8Array(0)])).toMatch(/closed/)
    const version: Call = [native('4002'), 'versionOf(string)', '']
    expect(await group.send(one, version)).toMatch(/^Error address/)
    expect(await group.send(one, enabling(group, HIDDEN, [one.nodeKeys]))).toBe(
      ResultCode.unknownFunction,
    )
    expect(await group.send(one, enabling(group, HIDDEN, nodeKeysOf(sealers)))).toBe(0)
    expect(await group.send(one, version)).toBe(2)
  })
})
