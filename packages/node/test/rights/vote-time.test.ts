// @module-tag system
/** How long the votes of a closed group and of a committee count: by blocks, and by time with `safe_rules_2`. */
import { concatBytes, textToBytes, toHex } from '@bcos-ts/common'
import {
  type Call,
  ClosedChain,
  type ClosedChainInit,
  type Party,
  partyOf,
  setAccount,
} from '@bcos-ts/fixtures/node/closed-chain'
import {
  ENABLE_EXTENSION,
  encodeExtensionProposal,
  extensionDigest,
  GROUP_MEMBERS_ADDRESS,
  ResultCode,
} from '@bcos-ts/protocol/internal'
import { decodeGovernorsProposal, governorsDigest } from '@bcos-ts/protocol/internal/groups'
import { describe, expect, it } from 'vitest'

const [a, b, c, app] = [1, 2, 3, 4].map((digit) => partyOf(digit)) as [Party, Party, Party, Party]
const sealers = [a, b, c]
const START = BigInt(Date.UTC(2027, 0, 10))
const HOUR = 3_600_000n
const WEEK = 7n * 24n * HOUR
const BLOCKS = 10_000
const [CONFIG, GOVERNANCE] = ['1000', '1008'].map((digits) => digits.padStart(40, '0')) as [
  string,
  string,
]
const NEW_RULES = ['safe_rules', 'safe_rules_2'] as const
const OLD_RULES = ['safe_rules'] as const

const accountOf = (subject: number): string => `0x${String(subject).repeat(40)}`
const grant = (account: string): Call => [GOVERNANCE, 'grantCommitteeMember(address)', account]

async function closedGroup(init: Partial<ClosedChainInit>): Promise<ClosedChain> {
  const group = await ClosedChain.open({ sealers, ...init })
  group.timestamp = START
  return group
}

/** The committee of the three members. The node of a sealer founds it. */
async function committee(init: Partial<ClosedChainInit>): Promise<ClosedChain> {
  const group = await closedGroup({ ...init, isOpen: true })
  await group.send({ ...a, keys: a.nodeKeys }, grant(`0x${a.address}`))
  await group.send(a, grant(`0x${b.address}`))
  await group.sendAll([a, b], grant(`0x${c.address}`))
  // A new member raises the total weight, so the members keep a majority of two by their weights.
  for (const { address } of sealers)
    await group.sendAll(sealers, [
      GOVERNANCE,
      'updateCommitteeMemberWeight(address,int256)',
      `0x${address}`,
      100,
    ])
  return group
}

async function passBlocks(group: ClosedChain, count: number, everyMs: bigint): Promise<void> {
  for (let made = 0; made < count; made++) {
    group.timestamp += everyMs
    await group.mine([])
  }
}

async function adopt(group: ClosedChain, voters: readonly Party[]): Promise<void> {
  const proposal = { name: 'safe_rules_2', value: '1', firstBlock: 1, lastBlock: 99_999 } as const
  const digest = extensionDigest(toHex(group.chain.store.genesisHash()), proposal, group.suite)
  const signers = [...sealers.map(({ nodeKeys }) => nodeKeys), ...voters.map(({ keys }) => keys)]
  const signatures = concatBytes(...signers.map((keys) => group.suite.sign(digest, keys)))
  const text = encodeExtensionProposal(proposal)
  expect(await group.send(a, [GROUP_MEMBERS_ADDRESS, ENABLE_EXTENSION, text, signatures])).toBe(0)
}

describe.each([
  {
    name: 'a closed group',
    open: closedGroup,
    call: (subject: number): Call => [GOVERNANCE, 'freezeAccount(address)', accountOf(subject)],
    waits: ResultCode.voteCounted,
    voters: [],
    hash: '5b67fdcd6a5ee29ea2bd0bb1ad86365b634aca09bbe75ed158fe4662cfae6a61',
  },
  {
    name: 'a committee',
    open: committee,
    call: (subject: number): Call => grant(accountOf(subject)),
    waits: 0,
    voters: sealers,
    hash: 'c459a83433e15d1d4cf2ad3d23b6823381e82cfc604a85c91f09c988e0fad3d4',
  },
])('a vote in $name', ({ open, call, waits, voters, hash }) => {
  const decides = async (group: ClosedChain, by: Party, subject: number): Promise<boolean> =>
    (await group.send(by, call(subject))) !== waits

  it.each([
    ['ten blocks a second', BLOCKS + 1, 100n],
    ['one block an hour', 167, HOUR],
  ])('counts for seven days at %s', async (_, count, everyMs) => {
    const group = await open({ extensions: NEW_RULES })
    for (const subject of [1, 2]) expect(await decides(group, a, subject)).toBe(false)
    await passBlocks(group, count, everyMs)
    group.timestamp = START + WEEK
    expect(await decides(group, b, 1)).toBe(true)
    group.timestamp += 1n
    expect(await decides(group, b, 2)).toBe(false)
    expect(await decides(group, a, 2)).toBe(true)
  })

  it('ends by itself, whatever the later votes on its subject do', async () => {
    const group = await open({ extensions: NEW_RULES, approvals: 'all' })
    if (voters.length > 0) await group.sendAll([a, b], [GOVERNANCE, 'updateThreshold(int256)', 90])
    await decides(group, a, 1)
    group.timestamp += WEEK
    await decides(group, b, 1)
    group.timestamp += HOUR
    expect([await decides(group, c, 1), await decides(group, a, 1)]).toEqual([false, true])
  })

  it('counts for 10,000 blocks without safe_rules_2, with the stored hashes', async () => {
    const group = await open({ extensions: OLD_RULES })
    for (const subject of [1, 2, 3]) await decides(group, a, subject)
    await passBlocks(group, BLOCKS - 3, HOUR)
    expect([await decides(group, b, 1), await decides(group, b, 3)]).toEqual([false, true])
    expect(toHex(group.chain.store.headHash())).toBe(hash)
  })

  it('gets seven days from the adoption if it is open then, and otherwise stays expired', async () => {
    const group = await open({ extensions: OLD_RULES })
    for (const subject of [1, 2, 3, 4]) await decides(group, a, subject)
    await passBlocks(group, BLOCKS - 4, 100n)
    await adopt(group, voters)
    const adopted = group.timestamp
    expect(group.chain.store.systemConfig('timed_votes_since')?.value).toBe(String(adopted))
    await passBlocks(group, 5, 100n)
    expect([await decides(group, b, 1), await decides(group, b, 2)]).toEqual([false, true])
    group.timestamp = adopted + WEEK
    expect(await decides(group, b, 3)).toBe(true)
    group.timestamp += 1n
    expect(await decides(group, b, 4)).toBe(false)
  })
})

it('a closed group stores the last time of a vote, and a read-only call sees the time of the last block', async () => {
  const group = await closedGroup({ extensions: ['ownership', ...NEW_RULES] })
  const call: Call = [CONFIG, 'setValueByKey(string,string)', 'tx_count_limit', '5']
  const hashOf = (text: string): string => toHex(group.suite.hash(textToBytes(text)))
  const simulate = () =>
    group.resultOf(
      group.chain.executor.call({
        from: a.address,
        to: CONFIG,
        value: 0n,
        data: group.dataOf(call),
      }),
    )
  await group.send(a, setAccount(app, 'vote'))
  await group.send(app, call)
  const key = `vote_${hashOf(`40:${CONFIG}14:tx_count_limit`)}`
  expect(group.chain.store.systemConfig(key)?.value).toBe(
    `${a.address}:${hashOf('13:setValueByKey14:tx_count_limit1:5')}:until1800144000000:${app.address}`,
  )
  await passBlocks(group, 1, WEEK)
  expect(simulate()).toBe(ResultCode.voteRepeated)
  await passBlocks(group, 1, 1n)
  expect(simulate()).toBe(ResultCode.voteCounted)
})

it('a committee shows the last time of each vote as its block_limit, also of one from before the adoption', async () => {
  const group = await committee({ extensions: OLD_RULES })
  const limitsOf = (subject: number): unknown =>
    JSON.parse(group.read(a, [GOVERNANCE, 'queryVotesOfMember(address)', accountOf(subject)]))
  const shown = (block_limit: string) => ({ grant: [{ block_limit, voter: `0x${a.address}` }] })
  await group.send(a, grant(accountOf(1)))
  await passBlocks(group, BLOCKS, 0n)
  await group.send(a, grant(accountOf(2)))
  expect(limitsOf(2)).toEqual(shown(String(group.chain.store.height() + BLOCKS - 1)))
  await adopt(group, sealers)
  group.timestamp += HOUR
  await group.send(a, grant(accountOf(3)))
  expect([1, 2, 3].map(limitsOf)).toEqual([null, shown('1800144000000'), shown('1800147600000')])
})

it('the naming of an owner, which brings safe_rules_2, starts the time of earlier votes too', async () => {
  const group = await committee({ extensions: OLD_RULES })
  await group.send(a, grant(accountOf(1)))
  const text = `owner=${a.address} in a block from ${group.chain.store.height() + 1} to 999`
  const genesis = toHex(group.chain.store.genesisHash())
  const digest = governorsDigest(genesis, decodeGovernorsProposal(text)!, group.suite)
  const signatures = concatBytes(...sealers.map((one) => group.suite.sign(digest, one.nodeKeys)))
  expect(await group.send(a, [GROUP_MEMBERS_ADDRESS, ENABLE_EXTENSION, text, signatures])).toBe(0)
  expect(group.read(a, [GOVERNANCE, 'queryVotesOfMember(address)', accountOf(1)])).toContain(
    '"block_limit":"1800144000000"',
  )
})
