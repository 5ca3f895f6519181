/** An unknown account calls every native function that writes, on each kind of new chain. It changes nothing of others. */
import { readFileSync } from 'node:fs'
import { buildChain, type ChainOptions, parseHostList } from '@bcos-ts/chain-builder/internal'
import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import { deployer, memoryChain, suites } from '@bcos-ts/fixtures/node/memory-chain'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { type Receipt, versionRules } from '@bcos-ts/protocol'
import { decodeErrorText, encodeAbi, selectorOf } from '@bcos-ts/protocol/internal/abi'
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

/** The first group of a new chain, in which the owner has a contract, a table, a name and a parallel function. */
async function chainOf(options: Partial<ChainOptions>) {
  const suite = suites[options.isGuomi === true ? 'guomi' : 'standard']
  const [owner, stranger] = [keysOf(1, options), keysOf(2, options)]
  const addressOf = ({ publicKey }: KeyPair): string => toHex(suite.address(publicKey))
  const { files } = await buildChain({
    hosts: parseHostList('127.0.0.1:1'),
    command: ['bcos-ts'],
    nowMs: 1_700_000_000_000,
    isRsaChannel: false,
    ...(options.closedGroupMembers === undefined && { owner: addressOf(owner) }),
    ...options,
  })
  const text = String(files.find(({ path }) => path.endsWith('group.1.genesis'))?.content)
  const rules = versionRules(options.supportedVersion ?? '2.9.0')
  const { genesis } = parseGenesisFile(text, 'genesis', rules)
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
  return { chain, genesis, owner, stranger, addressOf, contract, dataOf, mine, call }
}

type Setting = Awaited<ReturnType<typeof chainOf>>

/** Each writing function, with arguments that name what others own. */
function attemptsIn({ genesis, owner, stranger, addressOf, contract, dataOf }: Setting) {
  const accounts = [contract, addressOf(stranger), addressOf(owner)].map((one) => `0x${one}`)
  const [theirs = '', own = ''] = accounts
  const lists: Record<string, Value[][]> = {
    'setValueByKey(string,string)': [['tx_count_limit', '7']],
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
const isOfOthers = (change: string): boolean => !change.startsWith('create')
const textOf = ({ output }: Receipt): string | undefined => decodeErrorText(output, suites.standard)

describe.each(Object.entries(KINDS))('on a new chain (%s)', (_, options) => {
  it('a stranger changes nothing of others', async () => {
    const setting = await chainOf(options)
    const changes = await changesOf(setting, (to, data) => setting.mine(setting.stranger, to, data))
    expect(changes.filter(isOfOthers)).toEqual([])
  })

  it('the contract of a stranger does not use the rights of the owner who calls it', async () => {
    const setting = await chainOf(options)
    const { owner, mine } = setting
    const forwarder = (await mine(owner, undefined, deployer(FORWARDER))).contractAddress
    const changes = await changesOf(setting, (to, data) =>
      mine(owner, forwarder, concatBytes(fromHex(to.padStart(64, '0')), data)),
    )
    const isClosed = options.closedGroupMembers !== undefined
    // In a closed group, the names of the CNS are common.
    expect(changes.filter(isOfOthers)).toEqual(isClosed ? [COMMON_NAME] : [])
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

  it('hands the chain to a committee, and gets it back when the last member has left', async () => {
    const { owner, stranger, addressOf, call } = await chainOf({})
    const vote = (signer: KeyPair, verb: string, about: KeyPair) =>
      call(signer, 'ChainGovernance', `${verb}CommitteeMember(address)`, `0x${addressOf(about)}`)
    await vote(owner, 'grant', stranger)
    expect(textOf(await call(owner, ...SET))).toContain(`0x${addressOf(stranger)}`)
    expect((await call(stranger, ...SET)).status).toBe(0)
    await vote(stranger, 'revoke', stranger)
    expect(textOf(await vote(stranger, 'grant', stranger))).toContain(`0x${addressOf(owner)}`)
    expect((await call(owner, ...SET)).status).toBe(0)
  })

  it('names a minter, and cannot freeze itself', async () => {
    const { owner, stranger, addressOf, call } = await chainOf(KINDS['ethereum']!)
    const [own, minter] = [`0x${addressOf(owner)}`, `0x${addressOf(stranger)}`]
    await call(owner, 'ChainGovernance', 'freezeAccount(address)', own)
    expect((await call(owner, 'Balances', 'grantMinter(address)', minter)).status).toBe(0)
    expect((await call(stranger, 'Balances', 'mint(address,uint256)', minter, 5n)).status).toBe(0)
  })
})
