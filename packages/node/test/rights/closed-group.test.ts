import { concatBytes, toHex } from '@bcos-ts/common'
import { createInterpreter, tableAccountState } from '@bcos-ts/evm-adapter'
import {
  type Call,
  ClosedChain,
  type Party,
  partyOf,
  setAccount,
  setMember,
  suites,
} from '@bcos-ts/fixtures/node/closed-chain'
import { Cluster } from '@bcos-ts/fixtures/node/cluster'
import { inlineLanes } from '@bcos-ts/fixtures/node/inline-lanes'
import { deployer } from '@bcos-ts/fixtures/node/memory-chain'
import { withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import { chainContracts, genesisText } from '@bcos-ts/node/internal'
import { publicViewingKey } from '@bcos-ts/privacy'
import {
  type Address,
  type ClosedGroup,
  closingDigest,
  encodeClosedGroup,
  genesisHash,
  GROUP_MEMBERS_ADDRESS,
  ResultCode,
  TransactionStatus,
  versionRules,
  withHiddenTransfers,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import { createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import * as fc from 'fast-check'
import { beforeEach, describe, expect, it } from 'vitest'

const { voteCounted, voteRepeated } = ResultCode
const [a, b, c, d, regulator, app, stranger] = [1, 2, 3, 4, 5, 6, 7].map((digit) =>
  partyOf(digit),
) as [Party, Party, Party, Party, Party, Party, Party]

const native = (last: string): Address => last.padStart(40, '0')
const hex = ({ address }: Party): string => `0x${address}`
const NOT_REGISTERED = /bcos-ts account register 0x[0-9a-f]{40}$/
const NO_DATA = new Uint8Array(0)
/** Writes slot 0. */
const WRITER = deployer('6001 6000 55 00')

let tables = 0
const write = (): Call => [
  native('1001'),
  'createTable(string,string,string)',
  `t${tables++}`,
  'k',
  'v',
]
const setLimit = (value: string): Call => [
  native('1000'),
  'setValueByKey(string,string)',
  'tx_count_limit',
  value,
]

let group: ClosedChain
const limit = (): string | undefined => group.chain.store.systemConfig('tx_count_limit')?.value
const nodes = () => group.chain.store.membership()
const idsOf = (...parties: readonly Party[]): string[] =>
  parties.map(({ nodeId }) => nodeId).toSorted()

describe('a closed group', () => {
  beforeEach(async () => {
    group = await ClosedChain.open({ sealers: [a, b, c] })
    await group.sendAll([a, b], setMember(regulator, 'observer'))
  })

  it('refuses every transaction of an account that no sealer has registered, and says what to do', async () => {
    const contract = await group.deploy(a, WRITER)
    const calls: readonly Call[] = [
      write(),
      [undefined, WRITER],
      [contract, NO_DATA],
      [native('1008'), 'grantCommitteeMember(address)', hex(stranger)],
      setAccount(stranger, 'write'),
    ]
    const receipts = await group.mine(calls.map((call) => group.transaction(stranger, call)))
    for (const receipt of receipts) {
      expect(receipt.status).toBe(TransactionStatus.permissionDenied)
      expect(group.resultOf(receipt)).toContain(`bcos-ts account register ${hex(stranger)}`)
    }
    expect(group.chain.store.head().stateRoot).toEqual(new Uint8Array(32))
  })

  it('lets a registered account write until its member takes that back', async () => {
    expect(await group.send(a, setAccount(app, 'write'))).toBe(1)
    expect(await group.send(app, write())).toBe(0)
    expect(await group.send(app, setAccount(stranger, 'write'))).toMatch(/Only the own account/)
    const list: Call = [GROUP_MEMBERS_ADDRESS, 'listAccounts(address,uint256)', hex(a), 0]
    expect(group.read(stranger, list)).toBe(`${app.address}:write`)
    await group.send(a, setAccount(app, 'none'))
    expect(await group.send(app, write())).toMatch(NOT_REGISTERED)
    expect(group.read(stranger, list)).toBe(`${app.address}:none`)
  })

  it('answers the read-only calls of everybody', async () => {
    const contract = await group.deploy(a, deployer('602a 6000 52 6020 6000 f3'))
    for (const reader of [regulator, stranger]) {
      const request = { from: reader.address, to: contract, value: 0n, data: NO_DATA }
      expect(group.resultOf(group.chain.executor.call(request))).toBe(42)
      expect(group.read(reader, [native('1008'), 'listOperators()'])).toContain('[]')
    }
  })

  it('does not let an observer write, register, vote or seal, even when a sealer registers its account', async () => {
    await group.send(a, setAccount(regulator, 'vote'))
    const calls = [write(), setAccount(app, 'write'), setMember(regulator, 'sealer'), setLimit('1')]
    for (const call of calls) expect(await group.send(regulator, call)).toMatch(/do not seal it/)
    expect(nodes()).toMatchObject({ sealers: idsOf(a, b, c), observers: [regulator.nodeId] })
  })

  it('lets observers call the one contract that a vote has chosen', async () => {
    const [log, other] = [await group.deploy(a, WRITER), await group.deploy(a, WRITER)]
    const choice: Call = [GROUP_MEMBERS_ADDRESS, 'setObserverContract(address)', `0x${log}`]
    expect(await group.send(a, choice)).toBe(voteCounted)
    expect(await group.send(regulator, [log, NO_DATA])).toMatch(/do not seal it/)
    await group.send(b, choice)
    expect(await group.send(regulator, [log, NO_DATA])).toBe(0)
    expect(await group.send(regulator, [other, NO_DATA])).toMatch(/do not seal it/)
    expect(await group.send(stranger, [log, NO_DATA])).toMatch(NOT_REGISTERED)
  })

  it('changes roles only with the votes of more than half of its sealers', async () => {
    await group.send(a, setAccount(app, 'vote'))
    const demotion = setMember(c, 'observer')
    expect(await group.sendAll([a, a], demotion)).toEqual([voteCounted, voteRepeated])
    expect(await group.send(app, demotion)).toMatch(/Only the own account/)
    expect(await group.send(b, setMember(c, 'none'))).toBe(voteCounted)
    expect(nodes().sealers).toEqual(idsOf(a, b, c))
    expect(await group.send(b, demotion)).toBe(1)
    expect(nodes().sealers).toEqual(idsOf(a, b))
    expect(await group.send(a, setMember(b, 'none'))).toBe(voteCounted)
    expect(await group.send(a, setMember({ ...d, nodeId: b.nodeId }, 'sealer'))).toMatch(
      /another member/,
    )
  })

  it('refuses the calls of 2.x that change nodes or the committee', async () => {
    const calls: readonly Call[] = [
      [native('1003'), 'addSealer(string)', regulator.nodeId],
      [native('1003'), 'addObserver(string)', c.nodeId],
      [native('1003'), 'remove(string)', c.nodeId],
      [native('1008'), 'grantCommitteeMember(address)', hex(a)],
      [native('1008'), 'updateThreshold(int256)', 0],
    ]
    for (const call of calls) {
      for (const result of await group.sendAll([a, b, c], call))
        expect(result).toMatch(/only by their vote/)
    }
    expect(nodes().sealers).toEqual(idsOf(a, b, c))
  })

  it('changes settings, permissions and frozen states only by vote, also for the owner of a contract', async () => {
    const contract = await group.deploy(a, WRITER)
    const own = await group.deploy(c, WRITER)
    const poke = (by: Party, to: Address) => group.send(by, [to, NO_DATA])
    const cases: readonly (readonly [Call, () => Promise<unknown>])[] = [
      [setLimit('1'), async () => limit()],
      [
        [native('1005'), 'grantWrite(address,address)', `0x${contract}`, hex(a)],
        () => poke(c, contract),
      ],
      [[native('1007'), 'freeze(address)', `0x${contract}`], () => poke(a, contract)],
      [[native('1008'), 'grantOperator(address)', hex(a)], () => group.send(c, write())],
      [
        [native('1005'), 'insert(string,string)', '_sys_tables_', hex(c)],
        () => group.send(c, write()),
      ],
      [[native('1008'), 'freezeAccount(address)', hex(c)], () => poke(c, own)],
    ]
    for (const [call, probe] of cases) {
      const before = await probe()
      expect(await group.send(a, call)).toBe(voteCounted)
      expect(await probe()).toEqual(before)
      expect(await group.send(b, call)).toBeGreaterThanOrEqual(0)
      expect(await probe()).not.toEqual(before)
    }
  })

  it('counts one vote for a member, however many accounts it registers', async () => {
    await group.send(a, setAccount(app, 'write'))
    expect(await group.send(app, setLimit('1'))).toMatch(/--vote$/)
    await group.send(a, setAccount(app, 'vote'))
    await group.send(a, setAccount(stranger, 'vote'))
    const results = await group.sendAll([app, stranger, a], setLimit('1'))
    expect([results, limit()]).toEqual([[voteCounted, voteRepeated, voteRepeated], '1000'])
    await group.send(b, setLimit('1'))
    expect(limit()).toBe('1')
  })

  it('does not count a vote that was withdrawn, overtaken by a decision, or cast by a removed member', async () => {
    await group.send(a, setMember(regulator, 'sealer'))
    expect(await group.send(a, setMember(regulator, 'observer'))).toBe(0)
    expect(await group.send(b, setMember(regulator, 'sealer'))).toBe(voteCounted)
    await group.sendAll([a, b, c], setLimit('5'))
    await group.sendAll([a, b], setLimit('6'))
    expect(await group.send(b, setLimit('5'))).toBe(voteCounted)
    await group.send(c, setLimit('7'))
    await group.sendAll([a, b], setMember(c, 'none'))
    expect([await group.send(a, setLimit('7')), limit()]).toEqual([voteCounted, '6'])
  })

  it.each([
    ['CALL', '6000 61TO 5a f1'],
    ['CALLCODE', '6000 61TO 5a f2'],
    ['DELEGATECALL', '61TO 5a f4'],
    ['STATICCALL', '61TO 5a fa'],
  ])(
    'does not let a contract that members call vote or register in their name: %s',
    async (_, instruction) => {
      for (const call of [setLimit('1'), setMember(c, 'none'), setAccount(stranger, 'vote')]) {
        // Passes its call data on, and returns whether that succeeded.
        const pass = instruction.replace('TO', call[0]!.slice(-4))
        const trap = await group.deploy(
          a,
          deployer(`36 6000 6000 37 6000 6000 36 6000 ${pass} 6000 52 6020 6000 f3`),
        )
        expect(await group.sendAll([a, b], [trap, group.dataOf(call)])).toEqual([0, 0])
      }
      expect([limit(), nodes().sealers]).toEqual(['1000', idsOf(a, b, c)])
      expect(await group.send(stranger, write())).toMatch(NOT_REGISTERED)
    },
  )

  it.each(['leaving', 'observer', 'none'])(
    'stops the accounts of a member whose role becomes %s',
    async (role) => {
      await group.send(c, setAccount(app, 'vote'))
      await group.sendAll([a, b], setMember(c, role))
      for (const account of [c, app])
        expect(await group.send(account, write())).toMatch(/This group is closed/)
      expect(nodes().sealers.includes(c.nodeId)).toBe(role === 'leaving')
    },
  )

  it('does not let a member take over or block the account of another one', async () => {
    await group.send(c, setAccount(app, 'write'))
    await group.send(a, setAccount(app, 'vote'))
    await group.send(c, setAccount(app, 'none'))
    await group.send(c, setAccount(b, 'none'))
    expect(await group.sendAll([app, b], setLimit('5'))).toEqual([voteCounted, 1])
    await group.send(c, setAccount(b, 'vote'))
    expect(await group.send(b, setLimit('6'))).toBe(voteCounted)
    await group.sendAll([a, b], setMember(c, 'none'))
    expect(await group.send(app, write())).toBe(0)
  })

  it('can still vote when no account has gas', async () => {
    const charging = (value: string): Call => [
      native('1000'),
      'setValueByKey(string,string)',
      'enable_charge_mgr',
      value,
    ]
    await group.sendAll([a, b], charging('on'))
    expect(await group.send(a, write())).toBe(`status ${TransactionStatus.notEnoughRemainGas}`)
    await group.sendAll([a, b], charging('off'))
    expect(await group.send(a, write())).toBe(0)
  })

  it('has all its rules in its rows, which snapshots and backups copy', async () => {
    await group.send(a, setAccount(app, 'vote'))
    await group.send(app, setLimit('5'))
    const storage = createMemoryStorage()
    await storage.start()
    const writes = []
    for await (const rows of group.storage.scan()) writes.push(rows)
    for (let blockNumber = 0; blockNumber <= group.chain.store.height(); blockNumber++) {
      await storage.commit({ blockNumber, writes: writes.splice(0) })
    }
    group = await ClosedChain.open({ sealers: [a, b, c], storage })
    expect(await group.send(stranger, write())).toMatch(NOT_REGISTERED)
    expect([await group.send(b, setLimit('5')), limit()]).toEqual([1, '5'])
  })
})

it('a closed group whose members agreed on all votes needs them all, except that of the member concerned', async () => {
  group = await ClosedChain.open({ sealers: [a, b, c, d], approvals: 'all' })
  expect(await group.sendAll([a, b, c, d], setLimit('5'))).toEqual([
    voteCounted,
    voteCounted,
    voteCounted,
    1,
  ])
  expect(await group.sendAll([a, b, c], setMember(d, 'none'))).toEqual([
    voteCounted,
    voteCounted,
    1,
  ])
  group = await ClosedChain.open({ sealers: [a, b], approvals: 1 })
  expect(await group.send(a, setMember(b, 'none'))).toBe(voteCounted)
})

it.each([
  ['by blocks', []],
  ['by time', ['safe_rules', 'safe_rules_2']],
] as const)(
  'a closed group whose votes end %s gives the same blocks in lanes as serially',
  async (_, extensions) => {
    const everybody = [a, b, c, regulator, app, stranger]
    const party = fc.constantFrom(...everybody)
    const call = fc.oneof(
      fc
        .tuple(party, fc.constantFrom('sealer', 'leaving', 'observer', 'none'))
        .map(([who, role]) => setMember(who, role)),
      fc
        .tuple(party, fc.constantFrom('write', 'vote', 'none'))
        .map(([who, right]) => setAccount(who, right)),
      fc.constantFrom('5', '6').map(setLimit),
      fc.nat(3).map((user): Call => [native('5002'), 'userSave(string,uint256)', `u${user}`, 1]),
    )
    const act = fc.tuple(fc.shuffledSubarray(everybody, { minLength: 1, maxLength: 3 }), call)
    const blocks = await fc.sample(fc.array(act, { minLength: 3, maxLength: 6 }), {
      numRuns: 16,
      seed: 7,
    })
    const { standard: suite } = suites
    const storage = createMemoryStorage()
    await storage.start()
    const pool = inlineLanes(
      {
        suite,
        openTables: (parentNumber) =>
          createBlockTables({ storage, parentNumber, hash: suite.hash }),
        accounts: tableAccountState(suite.hash),
        ...chainContracts(suites),
        vm: createInterpreter({ hash: suite.hash, isFreeStorage: false }),
        isFreeStorage: false,
        hashOf: () => undefined,
      },
      () => [1, 2, 0, 1, 2, 0, 1, 2, 0, 1, 2],
    )
    const parallel = {
      pool,
      now: () => 0,
      overhead: { segment: 0, transaction: 0 },
      payoff: { mayTry: () => true, note: () => {} },
      profile: {
        costOf: () => 100,
        noteCost: () => {},
        mayRunBeside: () => true,
        noteConflict: () => {},
      },
    }
    const serial = await ClosedChain.open({ sealers: [a, b, c], extensions })
    const lanes = await ClosedChain.open({ sealers: [a, b, c], extensions, storage, parallel })
    const results = new Set<unknown>()
    for (const acts of blocks) {
      for (const one of [serial, lanes]) one.timestamp += 3n * 86_400_000n
      const transactions = acts.flatMap(([all, what]) =>
        all.map((by) => serial.transaction(by, what)),
      )
      const receipts = await serial.mine(transactions)
      expect(await lanes.mine(transactions)).toEqual(receipts)
      for (const receipt of receipts) results.add(serial.resultOf(receipt))
    }
    expect(lanes.chain.store.headHash()).toEqual(serial.chain.store.headHash())
    expect(pool.jobs()).toBeGreaterThan(10)
    expect([...results]).toEqual(
      expect.arrayContaining([0, 1, voteCounted, expect.stringMatching(NOT_REGISTERED)]),
    )
  },
)

it(
  'a closed group on its own thread refuses an unregistered account',
  { tags: 'long' },
  async ({ onTestFinished }) => {
    const section = `[extensions]\nclosed_group=true\nmember.0=${hex(a)}\n`
    const cluster = new Cluster({
      size: 1,
      groups: { 1: [0] },
      ownThreads: [0],
      alterGenesis: (text) => text + section,
    })
    await cluster.start()
    onTestFinished(() => cluster.stop())
    const node = cluster.nodes[0]!
    group = await ClosedChain.open({ sealers: [a] })
    const send = (by: typeof a) =>
      node.result('sendRawTransaction', 1, `0x${toHex(group.transaction(by, write()).raw)}`)
    await expect(send(stranger)).rejects.toThrow('SenderNotRegistered')
    const hash = await send(a)
    await expect
      .poll(() => node.result('getTransactionReceipt', 1, hash))
      .toMatchObject({ status: '0x0' })
  },
)

withEachDatabase('a closed group', (databases) => {
  it('has the same blocks as in memory', { tags: 'long' }, async ({ onTestFinished }) => {
    const storage = databases().open(1)
    await storage.start()
    onTestFinished(() => storage.stop())
    const sealers = [a, b, c]
    const [memory, database] = [
      await ClosedChain.open({ sealers }),
      await ClosedChain.open({ sealers, storage }),
    ]
    const calls = [setAccount(app, 'vote'), setLimit('5'), write(), setMember(c, 'none'), write()]
    for (const call of calls) {
      const transactions = [a, app, stranger, b, c].map((by) => memory.transaction(by, call))
      expect(await database.mine(transactions)).toEqual(await memory.mine(transactions))
    }
    expect(database.chain.store.headHash()).toEqual(memory.chain.store.headHash())
  })
})

describe.each([suites.standard, suites.guomi])('a running group ($name)', (suite) => {
  const [one, two, watcher] = [1, 2, 5].map((digit) => partyOf(digit, suite)) as [
    Party,
    Party,
    Party,
  ]
  const sealers = [one, two]
  const closedWith = (all: readonly Party[]): ClosedGroup => ({
    approvals: 'majority',
    observerContract: ZERO_ADDRESS,
    members: all.map(({ address, nodeId }) => ({ member: address, role: 'sealer', nodeId })),
  })
  const closing = (closed: ClosedGroup, signers: readonly Party[], on = group): Call => {
    const digest = closingDigest(toHex(on.chain.store.hashOf(0)!), closed, suite)
    const signatures = concatBytes(...signers.map(({ nodeKeys }) => suite.sign(digest, nodeKeys)))
    return [GROUP_MEMBERS_ADDRESS, 'close(string,bytes)', encodeClosedGroup(closed), signatures]
  }

  it.each(['2.4.0', '2.9.0'])(
    'is not closed without the signatures of all sealers, and answers as 2.x does (%s)',
    async (version) => {
      const init = { sealers, suite, isOpen: true, rules: versionRules(version) }
      group = await ClosedChain.open(init)
      const other = await ClosedChain.open({ ...init, groupId: 2 })
      const calls = [
        closing(closedWith([one]), [one]),
        closing(closedWith(sealers), [one]),
        closing(closedWith(sealers), [one, one]),
        closing(closedWith(sealers), sealers, other),
        setMember(watcher, 'sealer'),
      ]
      for (const call of calls) {
        expect(await group.send(one, call)).toBe(`Error address:${GROUP_MEMBERS_ADDRESS}`)
        await other.send(one, [native('4011'), group.dataOf(call)])
        expect(group.chain.store.head().stateRoot).toEqual(other.chain.store.head().stateRoot)
      }
    },
  )

  it('forgets the consent that a stranger gave to a new auditor while it was open', async () => {
    group = await ClosedChain.open({
      sealers,
      suite,
      isOpen: true,
      rules: withHiddenTransfers(),
      hasHiddenSettlement: true,
    })
    const [first, next] = [one, two].map(({ keys }) => publicViewingKey(keys.secretKey))
    const allow: Call = [native('4002'), 'allowAuditor(string,bytes)', 'gold', next!]
    const replace: Call = [
      native('4002'),
      'replaceAuditor(string,bytes,bytes,bytes)',
      'gold',
      next!,
      '0x',
      '0x',
    ]
    await group.send(one, [native('4002'), 'createAssetV2(string,bytes)', 'gold', first!])
    await group.send(watcher, allow)
    // The proof is checked last.
    expect(await group.send(one, replace)).toMatch('the proof is invalid')
    await group.send(one, closing(closedWith(sealers), sealers))
    expect(await group.send(one, replace)).toMatch('two of three')
    await group.sendAll(sealers, allow)
    expect(await group.send(one, replace)).toMatch('the proof is invalid')
  })

  it('is closed by the nodes of all sealers, which ends the power of its committee', async () => {
    group = await ClosedChain.open({ sealers, suite, isOpen: true })
    await group.send(one, [native('1008'), 'grantCommitteeMember(address)', hex(one)])
    const call = closing(closedWith(sealers), sealers)
    const intrusion: Call = [native('1003'), 'addObserver(string)', watcher.nodeId]
    await group.mine([group.transaction(watcher, call), group.transaction(one, intrusion)])
    expect(await group.send(watcher, write())).toMatch(NOT_REGISTERED)
    expect(await group.send(one, call)).toBe(ResultCode.unknownFunction)
    expect(await group.sendAll(sealers, setLimit('5'))).toEqual([voteCounted, 1])
    expect(nodes().observers).toEqual([watcher.nodeId])
    await group.sendAll(sealers, setMember(one, 'sealer'))
    expect([limit(), nodes().observers]).toEqual(['5', []])
  })
})

describe('the genesis of a closed group', () => {
  const choices = { groupId: 1, sealers: [a.nodeId, b.nodeId], timestamp: 1n, isFreeStorage: false }
  const hashOf = (section: string, consensus: 'pbft' | 'rpbft' = 'pbft'): string => {
    const text = `${genesisText({ ...choices, consensus })}[extensions]\n${section}`
    return toHex(genesisHash(parseGenesisFile(text, 'group.1.genesis').genesis, suites.standard))
  }
  const members = (first: Party, second: Party): string =>
    `closed_group=true\nmember.0=${first.address}\nmember.1=${second.address}\n`

  it('has another hash for other members and for another rule', () => {
    const sections = ['', members(a, b), members(b, a), `${members(a, b)}approvals=all`]
    expect(new Set(sections.map((section) => hashOf(section))).size).toBe(4)
    expect(hashOf('closed_group=false')).toBe(hashOf(''))
  })

  it('is refused without a member for each sealer, and with rPBFT', () => {
    expect(() => hashOf('closed_group=true')).toThrow(/needs a member/)
    expect(() => hashOf(members(a, a))).toThrow(/needs a member/)
    expect(() => hashOf('closed_group=true\nmember.0=xyz')).toThrow(/40 hexadecimal digits/)
    expect(() => hashOf(members(a, b), 'rpbft')).toThrow(/pbft or raft/)
  })
})

describe('version 2 of a closed group', () => {
  const consent: Call = [
    GROUP_MEMBERS_ADDRESS,
    'setAccounts(string,string)',
    GROUP_MEMBERS_ADDRESS,
    'write',
  ]
  const exchange = setMember({ ...a, nodeId: d.nodeId }, 'sealer')

  beforeEach(async () => {
    group = await ClosedChain.open({ sealers: [a, b, c] })
    await group.sendAll([a, b], setMember(d, 'observer'))
    await group.send(a, consent)
  })

  it('answers as earlier releases do until most sealers have consented', async () => {
    expect(await group.send(a, setMember(d, 'writer'))).toBe(
      'A role is sealer, leaving, observer or none.',
    )
    expect(await group.send(a, exchange)).toBe('The node belongs to another member.')
  })

  it('exchanges a sealer and an observer in one block, by vote', async () => {
    await group.send(b, consent)
    expect(await group.sendAll([b, c, a], exchange)).toEqual([
      voteCounted,
      1,
      ResultCode.unchangedValue,
    ])
    expect(nodes()).toMatchObject({ sealers: idsOf(b, c, d), observers: idsOf(a) })
    expect(await group.send(a, setMember({ ...a, nodeId: b.nodeId }, 'sealer'))).toMatch(
      /another member/,
    )
  })

  it('lets a writer register accounts that write, and never vote', async () => {
    await group.send(b, consent)
    expect(await group.sendAll([a, b], setMember(d, 'writer'))).toEqual([voteCounted, 1])
    expect(nodes().observers).toEqual(idsOf(d))
    expect(await group.send(d, setAccount(app, 'vote'))).toMatch(/a member that seals/)
    expect(await group.send(d, setMember(d, 'sealer'))).toMatch(/a member that seals/)
    expect(await group.send(d, setAccount(app, 'write'))).toBe(1)
    expect(await group.send(app, write())).toBe(0)
    for (const one of [d, app])
      expect(await group.send(one, setLimit('7'))).toMatch(/decide this by vote/)
    await group.sendAll([a, b], setMember(d, 'observer'))
    expect(await group.send(app, write())).toMatch(NOT_REGISTERED)
  })
})
