/** Runs cases of Ethereum's state tests through the block executor. They are in the folder `BCOS_TS_ETHEREUM_TESTS`. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { fromHex, isBcosError, toHex, utf8 } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { tableAccountState } from '@bcos-ts/evm-adapter'
import { createBlockExecutor } from '@bcos-ts/executor'
import { chainContracts } from '@bcos-ts/node'
import {
  type BlockHeader,
  encodeBytes,
  encodeList,
  GENESIS_DEFAULTS,
  genesisHeader,
  type LogEntry,
  SystemTableName,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import {
  enableEthereum,
  ETHEREUM_ACCOUNTS,
  EthereumTransaction,
  GAS_PRICE_KEY,
  isSkipped,
} from '@bcos-ts/protocol/internal/ethereum'
import type {
  NativeContracts,
  StateTables,
  TableStorage,
  VirtualMachine,
} from '@bcos-ts/protocol/ports'
import { createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'

type Texts = Readonly<Record<string, string>>
type Accounts = Readonly<
  Record<string, Record<'nonce' | 'balance' | 'code', string> & { storage: Texts }>
>

interface Expected {
  readonly txbytes: string
  readonly logs: string
  readonly state: Accounts
  readonly expectException?: string
}

export interface StateTest {
  readonly name: string
  readonly env: Texts
  readonly config: { readonly chainid: string }
  readonly pre: Accounts
  readonly expected: Expected
}

interface PlainAccount {
  nonce: bigint
  balance: bigint
  code: string
  storage: Record<string, bigint>
}

export interface Outcome {
  readonly isValid: boolean
  readonly logs: string
  readonly accounts: Readonly<Record<string, PlainAccount>>
}

const FOLDER = process.env['BCOS_TS_ETHEREUM_TESTS']
export const STATE_TESTS_NOTE: string =
  FOLDER === undefined
    ? " (skipped: set BCOS_TS_ETHEREUM_TESTS to a folder with Ethereum's state-tests)"
    : ''

const suites = await createNodeSuites()
const suite = suites.standard
const { ethereum } = chainContracts(suites)
const accountsOf = tableAccountState(suite.hash)
const GENESIS = genesisHeader({
  ...GENESIS_DEFAULTS,
  groupId: 1,
  sealers: ['ab'.repeat(64)],
  epochSealerCount: 1,
})

/** The cases have ordinary contracts at their addresses. */
const NO_NATIVE: NativeContracts = {
  open: () => ({
    isNative: () => false,
    isCustom: () => false,
    call: () => ({ type: 'failed', text: '' }),
    criticalFields: () => undefined,
    openConflicts: () => {},
    usesObjects: () => false,
    administers: () => false,
    successorCall: () => undefined,
    retirementOf: () => undefined,
    isBarred: () => false,
  }),
}

const digits = (text: string): string => text.slice(2).toLowerCase()

export function stateTestFiles(): readonly string[] {
  if (FOLDER === undefined) return []
  return readdirSync(join(FOLDER, 'state-tests')).filter((name) => name.endsWith('.json.gz'))
}

/** The cases for Osaka. */
export function stateTestsOf(file: string): readonly StateTest[] {
  const text = gunzipSync(readFileSync(join(FOLDER ?? '', 'state-tests', file))).toString()
  const all: Record<string, StateTest & { post: { Osaka?: Expected[] } }> = JSON.parse(text)
  return Object.entries(all).flatMap(([name, { env, config, pre, post }]) =>
    (post.Osaka ?? []).map((expected) => ({ name, env, config, pre, expected })),
  )
}

function plainAccounts(accounts: Accounts): Record<string, PlainAccount> {
  const plain = Object.entries(accounts).map(([address, { nonce, balance, code, storage }]) => {
    const slots = Object.entries(storage).map(
      ([slot, value]) => [BigInt(slot), BigInt(value)] as const,
    )
    const account: PlainAccount = {
      nonce: BigInt(nonce),
      balance: BigInt(balance),
      code: digits(code),
      storage: Object.fromEntries(slots.filter(([, value]) => value !== 0n)),
    }
    return [digits(address), account] as const
  })
  return withoutEmpty(plain)
}

/** No contract can tell an empty account from a missing one. */
function withoutEmpty(
  accounts: Iterable<readonly [string, PlainAccount]>,
): Record<string, PlainAccount> {
  return Object.fromEntries(
    [...accounts].filter(
      ([, { nonce, balance, code, storage }]) =>
        nonce > 0n || balance > 0n || code !== '' || Object.keys(storage).length > 0,
    ),
  )
}

export function expectedOf({ expected }: StateTest): Outcome {
  const { expectException, logs, state } = expected
  return {
    isValid: expectException === undefined,
    logs: digits(logs),
    accounts: plainAccounts(state),
  }
}

function writeState({ env, config, pre }: StateTest, tables: StateTables): void {
  enableEthereum(tables, { chainId: Number(config.chainid), balances: [] }, 0)
  const settings = { tx_gas_limit: env['currentGasLimit'], [GAS_PRICE_KEY]: env['currentBaseFee'] }
  for (const [key, value = 0] of Object.entries(settings)) {
    const row = tables.newEntry()
    row.set('value', String(BigInt(value)))
    row.set('enable_num', '0')
    tables.open(SystemTableName.config)!.insert(key, row, undefined)
  }
  const accounts = accountsOf(tables).ofEthereum!()
  for (const [address, { nonce, balance, code, storage }] of Object.entries(plainAccounts(pre))) {
    accounts.setNonce(address, nonce)
    accounts.setBalance(address, balance)
    if (code !== '') accounts.setCode(address, fromHex(code))
    for (const [slot, value] of Object.entries(storage))
      accounts.setStorage(address, BigInt(slot), value)
  }
}

/** Every account that has a row in the storage. */
async function readAccounts(
  storage: TableStorage,
  tables: StateTables,
): Promise<Outcome['accounts']> {
  const accounts = accountsOf(tables).ofEthereum!()
  const found = new Map<string, PlainAccount>()
  for await (const { table, key } of storage.scan()) {
    const address = table === ETHEREUM_ACCOUNTS.name ? key : table.slice('c_'.length)
    if (!/^[0-9a-f]{40}$/.test(address)) continue
    const account = found.get(address) ?? {
      nonce: accounts.nonce(address),
      balance: accounts.balance(address),
      code: toHex(accounts.code(address).bytes),
      storage: {},
    }
    found.set(address, account)
    const value = key !== address && /^\d+$/.test(key) ? accounts.storage(address, BigInt(key)) : 0n
    if (value !== 0n) account.storage[key] = value
  }
  return withoutEmpty(found)
}

function hashOfLogs(logs: readonly LogEntry[]): string {
  const items = logs.map(({ address, topics, data }) =>
    encodeList([
      encodeBytes(fromHex(address)),
      encodeList(topics.map(encodeBytes)),
      encodeBytes(data),
    ]),
  )
  return toHex(suite.hash(encodeList(items)))
}

/** EIP-4844, with the fraction of Osaka. */
function blobBaseFee(excess: bigint): bigint {
  const fraction = 5_007_716n
  let sum = 0n
  for (let i = 1n, term = fraction; term > 0n; term = (term * excess) / (fraction * i++))
    sum += term
  return sum / fraction
}

function signedTransaction(txbytes: string): Transaction | undefined {
  try {
    const transaction = new EthereumTransaction(fromHex(digits(txbytes)), suite)
    return transaction.sender(suite) === undefined ? undefined : transaction
  } catch (error) {
    if (isBcosError(error)) return undefined
    throw error
  }
}

/** With it, machines can be compared. */
export interface Observed extends Outcome {
  /** Of the block, with its receipt and state root. */
  readonly hash: string
}

export async function runStateTest(test: StateTest, vm: VirtualMachine): Promise<Observed> {
  const { env } = test
  const storage = createMemoryStorage()
  await storage.start()
  const openTables = (parentNumber: number) =>
    createBlockTables({ storage, parentNumber, hash: suite.hash })
  const first = openTables(-1)
  writeState(test, first)
  await storage.commit(first.finish(0))
  const number = Number(env['currentNumber'])
  const header: BlockHeader = {
    ...GENESIS,
    number,
    timestamp: 1000n * BigInt(env['currentTimestamp']!),
  }
  const gasLimit = BigInt(env['currentGasLimit']!)
  const executor = createBlockExecutor({
    suite,
    chain: {
      head: () => ({ ...GENESIS, number: number - 1 }),
      hashOf: (of) => suite.hash(utf8(String(of))),
    },
    openTables,
    accounts: accountsOf,
    native: NO_NATIVE,
    ethereum,
    vm,
    isFreeStorage: false,
    ethereumParameters: {
      coinbase: digits(env['currentCoinbase']!),
      prevRandao: BigInt(env['currentRandom'] ?? 0),
      blobBaseFee: blobBaseFee(BigInt(env['currentExcessBlobGas'] ?? 0)),
      gasMax: gasLimit < 2n ** 24n ? gasLimit : 2n ** 24n,
      codeBytesMax: 24_576,
      initCodeBytesMax: 49_152,
      takesUnprotected: true,
    },
  })
  const transaction = signedTransaction(test.expected.txbytes)
  const transactions = transaction === undefined ? [] : [transaction]
  const { block, tables, hash } = executor.execute({
    header,
    transactions,
    receipts: [],
    signatures: [],
  })
  await storage.commit(tables.finish(1))
  const [receipt] = block.receipts
  return {
    isValid: transaction !== undefined && !isSkipped(transaction, receipt!),
    logs: hashOfLogs(receipt?.logs ?? []),
    accounts: await readAccounts(storage, openTables(number)),
    hash: toHex(hash),
  }
}
