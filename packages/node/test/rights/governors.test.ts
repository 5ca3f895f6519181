/** All sealers together name the owner or the committee of an open group (protocol/safe-rules). */
import { concatBytes, toHex } from '@bcos-ts/common'
import { type Call, ClosedChain, type Party, partyOf } from '@bcos-ts/fixtures/node/closed-chain'
import {
  ENABLE_EXTENSION,
  type ExtensionName,
  extensionDigest,
  GROUP_MEMBERS_ADDRESS,
} from '@bcos-ts/protocol/internal'
import {
  decodeGovernorsProposal,
  governorsDigest,
  REPLACED_KEY,
} from '@bcos-ts/protocol/internal/groups'
import { describe, expect, it } from 'vitest'

const SEALERS = [1, 2, 3, 4].map((digit) => partyOf(digit))
const [FIRST, SECOND, THIRD, OBSERVER] = [partyOf(5), partyOf(6), partyOf(7), partyOf(8)]
const native = (digits: string) => digits.padStart(40, '0')
const SET: Call = [native('1000'), 'setValueByKey(string,string)', 'tx_count_limit', '7']
const about = (name: string, { address }: Party): Call => [
  native('1008'),
  `${name}(address)`,
  `0x${address}`,
]
const BOTH: readonly ExtensionName[] = ['safe_rules', 'safe_rules_2']

async function open(init: Partial<Parameters<typeof ClosedChain.open>[0]> = { owner: FIRST }) {
  const chain = await ClosedChain.open({
    sealers: SEALERS,
    isOpen: true,
    extensions: BOTH,
    ...init,
  })
  const { store } = chain.chain
  const genesis = toHex(store.hashOf(0)!)
  /** The call for a proposal that is made now. */
  const proposal = (value: string, signers = SEALERS, end = 'to 999'): Call => {
    const text = `${value} in a block from ${store.height() + 1} ${end}`
    const digest = governorsDigest(genesis, decodeGovernorsProposal(text)!, chain.suite)
    const signatures = signers.map(({ nodeKeys }) => chain.suite.sign(digest, nodeKeys))
    return [GROUP_MEMBERS_ADDRESS, ENABLE_EXTENSION, text, concatBytes(...signatures)]
  }
  const takes = async (call: Call): Promise<boolean> => (await chain.send(OBSERVER, call)) === 0
  const name = ({ address }: Party, signers = SEALERS) =>
    takes(proposal(`owner=${address}`, signers))
  /** Those of the three accounts that can change a setting. */
  const governors = async (): Promise<Party[]> => {
    const results = await chain.sendAll([FIRST, SECOND, THIRD], SET)
    return [FIRST, SECOND, THIRD].filter((_, at) => results[at] === 1)
  }
  const observe = () => chain.send(FIRST, [native('1003'), 'addObserver(string)', OBSERVER.nodeId])
  return { chain, genesis, proposal, takes, name, governors, observe }
}

describe('the sealers', () => {
  it('name a new owner only all together, and without the observers', async () => {
    const { name, governors, observe } = await open()
    await observe()
    const three = SEALERS.slice(1)
    for (const signers of [
      [],
      three,
      [...three, three[0]!],
      [...three, OBSERVER],
      [...SEALERS, THIRD],
    ])
      expect(await name(SECOND, signers)).toBe(false)
    expect(await governors()).toEqual([FIRST])
    expect(await name(SECOND)).toBe(true)
    expect(await governors()).toEqual([SECOND])
  })

  it('end what a thief has granted, founded and frozen', async () => {
    const { chain, name, governors } = await open({
      owner: FIRST,
      extensions: [...BOTH, 'ownership'],
    })
    const grant = ['_sys_config_', `0x${THIRD.address}`]
    await chain.send(FIRST, [native('1005'), 'insert(string,string)', ...grant])
    await chain.send(FIRST, about('grantCommitteeMember', FIRST))
    expect(await chain.send(FIRST, about('freezeAccount', SECOND))).toBe(1)
    expect(await governors()).toEqual([FIRST, THIRD])
    expect(await name(SECOND)).toBe(true)
    expect(await governors()).toEqual([SECOND])
    await chain.send(SECOND, about('grantCommitteeMember', SECOND))
    expect(await chain.send(SECOND, about('grantCommitteeMember', FIRST))).toContain('was replaced')
    expect(await chain.send(SECOND, about('grantCommitteeMember', THIRD))).toBe(1)
    expect(await name(FIRST)).toBe(false)
  })

  it('take the rights of a thief within the block of their vote', async () => {
    const { chain, proposal, governors } = await open()
    const receipts = await chain.mine([
      chain.transaction(OBSERVER, proposal(`owner=${SECOND.address}`)),
      chain.transaction(FIRST, about('grantCommitteeMember', THIRD)),
    ])
    expect(receipts.map(({ status }) => status)).toEqual([0, 21])
    expect(await governors()).toEqual([SECOND])
  })

  it('cannot have an earlier or a lapsed proposal used against them', async () => {
    const { proposal, takes, name, governors } = await open()
    const earlier = proposal(`owner=${THIRD.address}`)
    await name(SECOND)
    expect(await takes(earlier)).toBe(false)
    const until = (ms: number) => `until ${new Date(ms).toISOString()}`
    expect(await takes(proposal(`owner=${THIRD.address}`, SEALERS, until(0)))).toBe(false)
    expect(await governors()).toEqual([SECOND])
    expect(await takes(proposal(`owner=${THIRD.address}`, SEALERS, until(1)))).toBe(true)
  })

  it('name a committee with its weights and threshold', async () => {
    const { chain, proposal, takes, governors } = await open()
    expect(await takes(proposal(`committee=60;${SECOND.address}:3,${FIRST.address}:2`))).toBe(true)
    expect(await governors()).toEqual([FIRST, SECOND])
    const votes = await chain.sendAll([SECOND, FIRST], about('grantCommitteeMember', THIRD))
    expect(votes).toEqual([0, 1])
    expect(toHex(chain.chain.store.headHash())).toMatchInlineSnapshot(
      `"d05e47489fe9f8e9687ce17073bca1cf4295d1cc6494d7f98a0f0746a4055519"`,
    )
  })

  it('bar the keys that another group has replaced', async () => {
    const { chain, proposal, takes } = await open({})
    await takes(proposal(`owner=${SECOND.address}`, SEALERS, `to 9, without ${FIRST.address}`))
    const grant: Call = [
      native('1005'),
      'insert(string,string)',
      '_sys_config_',
      `0x${FIRST.address}`,
    ]
    for (const call of [grant, about('grantCommitteeMember', FIRST)])
      expect(await chain.send(SECOND, call)).toContain('was replaced')
    const nobody = { ...FIRST, address: '0'.repeat(40) }
    expect(await chain.send(SECOND, about('grantCommitteeMember', nobody))).toContain(
      'zero address',
    )
  })

  it('each name the first governors of a group that has none', async () => {
    const { chain, proposal, governors } = await open({})
    const calls = [SECOND, THIRD].map(({ address }, at) =>
      proposal(`owner=${address}`, [SEALERS[at]!]),
    )
    await chain.mine(calls.map((call) => chain.transaction(OBSERVER, call)))
    expect(await governors()).toEqual([SECOND])
  })

  it.each([
    ['is closed', { isOpen: false }],
    ['has the rules of 2.x', { extensions: [] }],
  ])('name no owner in a group that %s', async (_, init) => {
    const { chain, proposal } = await open(init)
    await chain.send(SEALERS[0]!, proposal(`owner=${SECOND.address}`))
    expect(chain.chain.store.systemConfig('owner')).toBeUndefined()
  })
})

describe('a group with only safe_rules', () => {
  const init = { owner: FIRST, extensions: BOTH.slice(0, 1) }

  it('gets a new owner and safe_rules_2 from all nodes, without the lost key', async () => {
    const { chain, name, governors, observe } = await open(init)
    await observe()
    expect(await name(SECOND)).toBe(false)
    expect(await name(SECOND, [...SEALERS, OBSERVER])).toBe(true)
    expect(await governors()).toEqual([SECOND])
    expect(chain.chain.store.systemConfig('safe_rules_2')?.value).toBe('1')
  })

  it('ends an owner that has handed over, when it adopts safe_rules_2', async () => {
    const { chain, genesis, takes, governors } = await open(init)
    await chain.send(FIRST, about('grantCommitteeMember', SECOND))
    const proposal = { name: 'safe_rules_2', value: '1', firstBlock: 1, lastBlock: 9 } as const
    const digest = extensionDigest(genesis, proposal, chain.suite)
    const keys = [...SEALERS.map(({ nodeKeys }) => nodeKeys), SECOND.keys]
    const signatures = concatBytes(...keys.map((one) => chain.suite.sign(digest, one)))
    const text = 'safe_rules_2=1 in a block from 1 to 9'
    expect(await takes([GROUP_MEMBERS_ADDRESS, ENABLE_EXTENSION, text, signatures])).toBe(true)
    expect(await chain.send(SECOND, about('revokeCommitteeMember', SECOND))).toContain(
      'last member',
    )
    expect(await governors()).toEqual([SECOND])
    const { store } = chain.chain
    expect(['owner', REPLACED_KEY].map((key) => store.systemConfig(key)?.value)).toEqual([
      '',
      FIRST.address,
    ])
  })
})

it.each([
  `owner=${'0'.repeat(40)} in a block from 1 to 9`,
  `owner=${'AB'.repeat(20)} in a block from 1 to 9`,
  `committee=50;${'ab'.repeat(20)}:1,${'ab'.repeat(20)}:1 in a block from 1 to 9`,
  `committee=50;${'ab'.repeat(20)}:0 in a block from 1 to 9`,
  `committee=100;${'ab'.repeat(20)}:1 in a block from 1 to 9`,
  `owner=${'ab'.repeat(20)} in a block from 1`,
  `owner=${'ab'.repeat(20)} in a block from 1 to 9, without ${'ab'.repeat(20)}`,
  `owner=${'ab'.repeat(20)} in a block from 1 until 2027-02-30T00:00:00.000Z`,
])('"%s" is no proposal', (text) => {
  expect(decodeGovernorsProposal(text)).toBeUndefined()
})
