/**
 * The accounts and slots that a transaction uses, in the form of geth's `prestateTracer`.
 * @module
 */
import { equalBytes } from '@bcos-ts/common/internal'
import { type Address, SystemTableName } from '@bcos-ts/protocol/internal'
import { ETHEREUM_ACCOUNTS } from '@bcos-ts/protocol/internal/ethereum'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
import type { TracerChoice } from '@bcos-ts/protocol/internal/ports'
import type { ExecutableTransaction } from '../executable.ts'
import { executeTransaction } from '../execute-transaction.ts'
import type { CallTracer, World } from '../world.ts'
import { isSlot, type TrackedWorld } from './source.ts'
import { hex, quantity, type TraceBudget, word } from './trace-text.ts'

const ACCOUNT_TABLE = /^(?:c_|_contract_data_)([0-9a-f]{40})_?$/
const ADDRESS = /^[0-9a-f]{40}$/

interface Account {
  readonly balance: bigint
  readonly nonce: bigint
  readonly code: Uint8Array
  readonly storage: readonly (readonly [slot: bigint, value: bigint])[]
}

/** Two execution environments with the same state. The transaction runs in `world`, and `before` keeps the old values. */
interface Worlds {
  readonly world: TrackedWorld
  readonly before: World
}

type Options = Extract<TracerChoice, { name: 'prestateTracer' }>

/** Executes a transaction and returns its trace. */
export function tracePrestate(
  transaction: ExecutableTransaction,
  { world, before }: Worlds,
  options: Options,
  budget: TraceBudget,
): JsonObject {
  const [isDiff, hasCode] = [options.diffMode === true, options.disableCode !== true]
  const jsonOf = (account: Partial<Account>): JsonObject => accountJson(account, hasCode, world)
  const used = accountsUsed(transaction, world)
  const pre: Record<string, JsonObject> = {}
  const post: Record<string, JsonObject> = {}
  for (const address of [...used.keys()].toSorted()) {
    const slots =
      options.disableStorage === true
        ? []
        : [...used.get(address)!].toSorted((a, b) => (a < b ? -1 : 1))
    const old = accountOf(address, slots, before)
    budget.spend((hasCode ? old.code.length : 0) + 100 * slots.length)
    const isListed = options.includeEmpty === true || !isEmpty(old) || old.storage.some(isSet)
    const { code, ...withoutCode } = old
    const shown = code.length > 0 ? old : withoutCode
    if (!isDiff) {
      if (isListed) pre[`0x${address}`] = jsonOf(shown)
      continue
    }
    const now = accountOf(address, slots, world)
    const { changed, storage } = differenceOf(old, now)
    if (Object.keys(changed).length === 0) continue
    if (isListed) pre[`0x${address}`] = jsonOf({ ...shown, storage })
    const isDestroyed = code.length > 0 && isEmpty(now)
    if (!isDestroyed) post[`0x${address}`] = jsonOf(changed)
  }
  return isDiff ? { post, pre } : pre
}

/** Compares two versions of an account. Returns the new values of its changed fields, and the old values of its changed slots. */
function differenceOf(old: Account, now: Account) {
  const isChanged = (_: unknown, at: number) => old.storage[at]?.[1] !== now.storage[at]?.[1]
  const changed: Partial<Account> = {
    ...(now.balance !== old.balance && { balance: now.balance }),
    ...(now.nonce !== old.nonce && { nonce: now.nonce }),
    ...(!equalBytes(now.code, old.code) && { code: now.code }),
    ...(now.storage.some(isChanged) && { storage: now.storage.filter(isChanged).filter(isSet) }),
  }
  return { changed, storage: old.storage.filter(isChanged).filter(isSet) }
}

/**
 * Executes a transaction, and lists the accounts and slots that it uses. They are derived from the rows that it
 * touches, so that accesses by native contracts count too.
 */
function accountsUsed(transaction: ExecutableTransaction, world: TrackedWorld) {
  const used = new Map<Address, Set<bigint>>()
  const use = (address: Address | undefined, ...slots: readonly bigint[]): void => {
    if (address === undefined) return
    const known = used.get(address) ?? new Set()
    used.set(address, known)
    for (const slot of slots) known.add(slot)
  }
  const tracer: CallTracer = {
    enter: ({ kind, codeAddress }) => {
      if (kind !== 'create' && kind !== 'create2') use(codeAddress)
    },
    exit: () => {},
    log: () => {},
    destroy: (_, beneficiary) => use(beneficiary),
  }
  world.tables.track()
  executeTransaction(transaction, { ...world, tracer })
  for (const { table, key } of world.tables.endTracking().cells) {
    const owner = ACCOUNT_TABLE.exec(table)?.[1]
    if (owner !== undefined) use(owner, ...(isSlot(key) ? [BigInt(key)] : []))
    else if (table === SystemTableName.tables) use(ACCOUNT_TABLE.exec(key)?.[1])
    else if (table === ETHEREUM_ACCOUNTS.name && ADDRESS.test(key)) use(key)
  }
  for (const address of [transaction.origin, transaction.to, world.extension?.coinbase])
    use(address)
  return used
}

function accountOf(address: Address, slots: readonly bigint[], { accounts }: World): Account {
  return {
    balance: accounts.balance(address),
    nonce: accounts.nonce(address),
    code: accounts.code(address).bytes,
    storage: slots.map((slot) => [slot, accounts.storage(address, slot)]),
  }
}

const isSet = ([, value]: Account['storage'][number]): boolean => value !== 0n

const isEmpty = ({ balance, nonce, code }: Account): boolean =>
  balance === 0n && nonce === 0n && code.length === 0

/** Empty code appears as `0x`, which says that it was removed. */
function accountJson(
  { balance, nonce = 0n, code, storage = [] }: Partial<Account>,
  hasCode: boolean,
  { suite }: World,
): JsonObject {
  return {
    ...(balance !== undefined && { balance: quantity(balance) }),
    ...(code !== undefined && hasCode && { code: hex(code) }),
    ...(code !== undefined && { codeHash: hex(suite.hash(code)) }),
    ...(nonce > 0n && { nonce: Number(nonce) }),
    ...(storage.length > 0 && {
      storage: Object.fromEntries(storage.map(([slot, value]) => [word(slot), word(value)])),
    }),
  }
}
