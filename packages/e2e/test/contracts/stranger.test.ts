/** An unknown account calls every native function that writes, on each kind of new chain. It changes nothing of others. */
import { readFileSync } from 'node:fs'
import { buildChain, type ChainOptions, parseHostList } from '@bcos-ts/chain-builder/internal'
import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import { deployer, memoryChain, suites } from '@bcos-ts/fixtures/node/memory-chain'
import { fileOf } from '@bcos-ts/fixtures/packages'
import {
  ENABLE_EXTENSION,
  GROUP_MEMBERS_ADDRESS,
  type Receipt,
  versionRules,
} from '@bcos-ts/protocol/internal'
import { decodeErrorText, encodeAbi, selectorOf } from '@bcos-ts/protocol/internal/abi'
import {
  encodeGovernorsProposal,
  governorsDigest,
  ownerAsGovernors,
} from '@bcos-ts/protocol/internal/groups'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import { describe, expect, it } from 'vitest'

interface AbiFunction {
  readonly name: string
  readonly constant?: boolean
  readonly inputs: readonly { readonly type: string }[]
}
type Value = string | bigint | Uint8Array

const NATIVE: Record<string, { address?: string; abi: AbiFunction[] }> = JSON.parse(
  readFileSync(fileOf('solidity', 'native/native-contracts.json'), 'utf8'),
)
/** Stores the value that it is sent, plus 1. */
const DEPOSITS = '6001 34 01 6000 55 00'
/** Calls the address in the first word of its input with the rest. */
const FORWARDER = '36 6000 6000 37 6000 6000 6020 36 03 6020 6000 6000 35 5a f1 00'
/** Creates a contract from its input, and returns its address. */
const FACTORY = '36 6000 6000 37 36 6000 6000 f0 6000 52 6020 6000 f3'
const NAME = 'stock'
const COMMON_NAME = 'insert(string,string,string,string) _sys_cns_'
/** Every block writes these tables. */
const OF_LEDGER = /^_sys_(?:hash_2|number_2|tx_hash_2|block_2|current_state)/

const keysOf = (digit: number, { isGuomi = false }: Partial<ChainOptions> = {}): KeyPair =>
  suites[isGuomi ? 'guomi' : 'standard'].keyPair(new Uint8Array(32).fill(digit))
const MEMBER = toHex(suites.standard.address(keysOf(1).publicKey))

const KINDS: Record<string, Partial<ChainOptions>> = {
  default: {},
  national: { isGuomi: true },
  'of 2.6': { supportedVersion: '2.6.0' },
  'of 2.11': { supportedVersion: '2.11.0' },
  rpbft: { consensus: 'rpbft' },
  ethereum: { ethereum: { chainId: 7, balances: [[MEMBER, 100n]] } },
  hidden: { extensions: ['hidden_settlement'] },
  closed: { closedGroupMembers: [MEMBER], extensions: ['documents', 'hidden_settlement'] },
}

/** The first group of a new chain, in which the owner has a contract, a table, a name and a parallel function. Another key may govern it. */
async function chainOf(options: Partial<ChainOptions>, governor = 1) {
  const suite = suites[options.isGuomi === true ? 'guomi' : 'standard']
  const [owner, stranger] = [keysOf(1, options), keysOf(2, options)]
  const addressOf = ({ publicKey }: KeyPair): string => toHex(suite.address(publicKey))
  const { files } = await buildChain({
    hosts: parseHostList('127.0.0.1:1'),
    command: ['bcos-ts'],
    nowMs: 1_700_000_000_000,
    isRsaChannel: false,
    ...(options.closedGroupMembers === undefined && {
      owner: addressOf(keysOf(governor, options)),
    }),
    ...options,
  })
  const text = String(files.find(({ path }) => path.endsWith('group.1.genesis'))?.content)
  const rules = versionRules(options.supportedVersion ?? '2.9.0')
  const sealer = keysOf(9, options)
  const sealers = [toHex(sealer.publicKey)]
  const genesis = { ...parseGenesisFile(text, 'genesis', rules).genesis, sealers }
  const chain = await memoryChain({ ...genesis, suite })
  const dataOf = (signature: string, values: readonly Value[]): Uint8Array => {
    const types = signature.slice(signature.indexOf('(') + 1, -1).split(',')
    return concatBytes(selectorOf(signature, suite), encodeAbi(types.filter(Boolean), values))
  }
  const mine = async (signer: KeyPair, to: string | undefined, data: Uint8Array, value = 0n) =>
    (await chain.mine(chain.transaction(to, data, signer, value))).block.receipts[0]!
  const call = (signer: KeyPair, contract: string, signature: string, ...values: Value[]) =>
    mine(signer, NATIVE[contract]!.address!.slice(2), dataOf(signature, values))
  const contract = (await mine(owner, undefined, deployer(DEPOSITS))).contractAddress
  const parallel = 'registerParallelFunctionInternal(address,string,uint256)'
  const receipts = [
    await call(owner, 'TableFactory', 'createTable(string,string,string)', NAME, 'id', 'count'),
    await call(
      owner,
      'CRUD',
      'insert(string,string,string,string)',
      NAME,
      NAME,
      '{"count":"1"}',
      '',
    ),
    await call(owner, 'CNS', 'insert(string,string,string,string)', NAME, '1', `0x${contract}`, ''),
    await call(owner, 'ParallelConfig', parallel, `0x${contract}`, NAME, 1n),
  ]
  expect(receipts.map(({ status }) => status)).toEqual([0, 0, 0, 0])
  const replace = async (next: string): Promise<void> => {
    const proposal = { governors: ownerAsGovernors(next), firstBlock: 1, lastBlock: 999 }
    const digest = governorsDigest(toHex(chain.store.hashOf(0)!), proposal, suite)
    const values = [encodeGovernorsProposal(proposal), suite.sign(digest, sealer)]
    await mine(stranger, GROUP_MEMBERS_ADDRESS, dataOf(ENABLE_EXTENSION, values))
    expect(chain.store.systemConfig('owner')?.value).toBe(next)
  }
  return { chain, genesis, owner, stranger, addressOf, contract, dataOf, mine, call, replace }
}

type Setting = Awaited<ReturnType<typeof chainOf>>

/** The stranger, after the member of a closed group has let it write. */
async function registered({ owner, stranger, addressOf, dataOf, mine }: Setting): Promise<KeyPair> {
  const data = dataOf('setAccounts(string,string)', [addressOf(stranger), 'write'])
  expect((await mine(owner, GROUP_MEMBERS_ADDRESS, data)).status).toBe(0)
  return stranger
}

/** Each writing function, with arguments that name what others own. */
function attemptsIn({ genesis, owner, stranger, addressOf, contract, dataOf }: Setting) {
  const accounts = [contract, addressOf(stranger), addressOf(owner)].map((one) => `0x${one}`)
  const [theirs = '', own = ''] = accounts
  const lists: Record<string, Value[][]> = {
    'setValueByKey(string,string)': [['tx_count_limit', '7']],
    'createTable(string,string,string)': [[NAME, 'id', 'count']],
    'insert(string,string)': [NAME, '_sys_config_', '_sys_tables_'].map((table) => [table, own]),
    'remove(string,string)': [['_sys_config_', accounts[2]!]],
    'insert(string,string,string,string)': [
      [NAME, NAME, '{"count":"9"}', ''],
      [NAME, '2', theirs, ''],
    ],
    'update(string,string,string,string,string)': [[NAME, NAME, '{"count":"9"}', '{}', '']],
    'remove(string,string,string,string)': [[NAME, NAME, '{}', '']],
    'registerParallelFunctionInternal(address,string,uint256)': [[theirs, NAME, 2n]],
    'unregisterParallelFunctionInternal(address,string)': [[theirs, NAME]],
    'addSealer(string)': [['cd'.repeat(64)]],
    'addObserver(string)': [['cd'.repeat(64)]],
    'remove(string)': [[genesis.sealers[0]!]],
  }
  const valuesOf = (type: string): Value[] => {
    if (type === 'address') return accounts
    if (type === 'string') return [NAME]
    return type.startsWith('bytes') ? [new Uint8Array(32).fill(2)] : [7n]
  }
  const combinations = (types: readonly string[]): Value[][] =>
    types.reduce<Value[][]>(
      (rows, type) => rows.flatMap((row) => valuesOf(type).map((value) => row.concat([value]))),
      [[]],
    )
  // The balances of DagTransfer are for benchmarks, and belong to nobody.
  const { DagTransfer: _, ...contracts } = NATIVE
  return Object.values(contracts).flatMap(({ address, abi }) =>
    abi.flatMap(({ name, constant, inputs }) => {
      if (address === undefined || constant !== false) return []
      const types = inputs.map(({ type }) => type)
      const signature = `${name}(${types.join()})`
      return (lists[signature] ?? combinations(types)).map((values) => ({
        signature,
        to: address.slice(2),
        data: dataOf(signature, values),
      }))
    }),
  )
}

/** Sends each attempt in a block of its own. Returns those that have changed a row, with its table. */
async function changesOf(
  setting: Setting,
  send: (to: string, data: Uint8Array) => Promise<Receipt>,
): Promise<string[]> {
  const { storage } = setting.chain
  const commit = storage.commit.bind(storage)
  const contentOf = (rows: ReturnType<typeof storage.select>): string =>
    JSON.stringify(rows.flatMap(({ isRemoved, fields }) => (isRemoved ? [] : [[...fields]])))
  const changes = new Set<string>()
  let current = ''
  storage.commit = (batch) => {
    for (const { table, key, rows } of batch.writes) {
      if (OF_LEDGER.test(table) || contentOf(rows) === contentOf(storage.select(table, key)))
        continue
      changes.add(`${current} ${table}`)
    }
    return commit(batch)
  }
  const attempts = attemptsIn(setting)
  expect(attempts.length).toBeGreaterThan(150)
  for (const { signature, to, data } of attempts) {
    current = signature
    await send(to, data)
  }
  return [...changes]
}

/** Anybody creates a hidden asset, and then owns it. */
const isOfOthers = (change: string): boolean => !/^create(?!Table)/.test(change)
const forwarded = (to: string, data: Uint8Array): Uint8Array =>
  concatBytes(fromHex(to.padStart(64, '0')), data)

const textOf = ({ output }: Receipt): string | undefined => decodeErrorText(output, suites.standard)

describe.each(Object.entries(KINDS))('on a new chain (%s)', (_, options) => {
  it('a stranger changes nothing of others', async () => {
    const setting = await chainOf(options)
    const changes = await changesOf(setting, (to, data) => setting.mine(setting.stranger, to, data))
    expect(changes.filter(isOfOthers)).toEqual([])
  })

  it('a contract that others have created does not use the rights of the owner who calls it', async () => {
    const setting = await chainOf(options)
    const { owner, mine } = setting
    const isClosed = options.closedGroupMembers !== undefined
    const stranger = isClosed ? await registered(setting) : setting.stranger
    const factory = (await mine(owner, undefined, deployer(FACTORY))).contractAddress
    const forwarders = [
      (await mine(stranger, undefined, deployer(FORWARDER))).contractAddress,
      toHex((await mine(stranger, factory, deployer(FORWARDER))).output.subarray(12)),
    ]
    for (const forwarder of forwarders) {
      const changes = await changesOf(setting, (to, data) =>
        mine(owner, forwarder, forwarded(to, data)),
      )
      // In a closed group, the names of the CNS are common.
      const isCommon = isClosed && forwarder === forwarders[0]
      expect(changes.filter(isOfOthers)).toEqual(isCommon ? [COMMON_NAME] : [])
    }
  })

  it('a stranger changes nothing through a forwarder of the owner', async () => {
    const setting = await chainOf(options)
    const { owner, stranger, mine } = setting
    const forwarder = (await mine(owner, undefined, deployer(FORWARDER))).contractAddress
    const changes = await changesOf(setting, (to, data) =>
      mine(stranger, forwarder, forwarded(to, data)),
    )
    expect(changes.filter(isOfOthers)).toEqual([])
  })

  it('a contract sees no value that was not paid', async () => {
    const { chain, owner, contract, mine } = await chainOf(options)
    const slots = () => chain.storage.select(`c_${contract}`, '0').length
    expect((await mine(owner, contract, new Uint8Array(0), 10n ** 24n)).status).not.toBe(0)
    expect(slots()).toBe(0)
    expect((await mine(owner, contract, new Uint8Array(0))).status).toBe(0)
    expect(slots()).toBe(1)
  })
})

it.each(Object.entries(KINDS).filter(([name]) => name !== 'closed'))(
  'a replaced owner changes nothing of others (%s)',
  async (_, options) => {
    const setting = await chainOf(options, 3)
    const { addressOf, call, mine, replace, owner } = setting
    const thief = keysOf(3, options)
    const own = `0x${addressOf(thief)}`
    for (const list of ['_sys_config_', '_sys_consensus_'])
      await call(thief, 'Permission', 'insert(string,string)', list, own)
    await call(thief, 'GasChargeManage', 'grantCharger(address)', own)
    await call(thief, 'Balances', 'grantMinter(address)', own)
    await replace(addressOf(owner))
    const changes = await changesOf(setting, (to, data) => mine(thief, to, data))
    expect(changes.filter(isOfOthers)).toEqual([])
  },
)

describe('the owner of a new chain', () => {
  const SET = ['SystemConfig', 'setValueByKey(string,string)', 'tx_count_limit', '7'] as const
  const GRANT = ['Permission', 'insert(string,string)'] as const

  it('is named in a refusal, and can share a right', async () => {
    const { owner, stranger, addressOf, call, chain } = await chainOf({})
    expect(textOf(await call(stranger, ...SET))).toContain(`0x${addressOf(owner)}`)
    await call(owner, ...GRANT, '_sys_config_', `0x${addressOf(stranger)}`)
    await call(stranger, ...SET)
    expect(chain.store.systemConfig('tx_count_limit')?.value).toBe('7')
    expect((await call(stranger, ...GRANT, NAME, `0x${addressOf(stranger)}`)).status).toBe(21)
  })

  it('hands the chain to a committee, whose last member cannot leave', async () => {
    const { owner, stranger, addressOf, call } = await chainOf({})
    const vote = (signer: KeyPair, verb: string, about: KeyPair) =>
      call(signer, 'ChainGovernance', `${verb}CommitteeMember(address)`, `0x${addressOf(about)}`)
    await vote(owner, 'grant', stranger)
    expect(textOf(await call(owner, ...SET))).toContain('was replaced')
    expect((await call(stranger, ...SET)).status).toBe(0)
    expect(textOf(await vote(stranger, 'revoke', stranger))).toContain('The last member cannot')
    expect(textOf(await vote(stranger, 'grant', owner))).toContain('was replaced')
    expect((await call(stranger, ...SET)).status).toBe(0)
  })

  it('names a minter, and cannot freeze itself', async () => {
    const { owner, stranger, addressOf, call } = await chainOf(KINDS['ethereum']!)
    const [own, minter] = [`0x${addressOf(owner)}`, `0x${addressOf(stranger)}`]
    await call(owner, 'ChainGovernance', 'freezeAccount(address)', own)
    expect((await call(owner, 'Balances', 'grantMinter(address)', minter)).status).toBe(0)
    expect((await call(stranger, 'Balances', 'mint(address,uint256)', minter, 5n)).status).toBe(0)
  })
})
