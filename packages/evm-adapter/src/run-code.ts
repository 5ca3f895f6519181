import { bareHex, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { type Address, type LogEntry, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'
import type {
  VmHost,
  VmMessage,
  VmResult,
  VmTransactionContext,
} from '@bcos-ts/protocol/internal/ports'
import { createInterpreter, type InterpreterInit } from './interpreter/interpreter.ts'
import { adviceOnCode } from './standalone/advice.ts'
import { refuse, toBytes } from './standalone/arguments.ts'

/** The gas limit of a transaction in a new chain. */
const GAS = 300_000_000
const PRECOMPILED = /^0{39}[1-9]$/

/** The input of {@link runCode}. Only `hash` is required. */
export interface RunCodeOptions extends InterpreterInit {
  /** Call data, as bytes or hexadecimal text. @default none */
  readonly data?: Uint8Array | string
  /** The gas limit, a whole number from 0 to 2^53 - 1. @default 300_000_000 */
  readonly gas?: number
  /** CALLER and ORIGIN, with or without `0x`. @default the zero address */
  readonly sender?: Address
  /** Values by slot before the run. The map is not changed. @default empty */
  readonly storage?: ReadonlyMap<bigint, bigint>
  /** @default all zero */
  readonly context?: Partial<Omit<VmTransactionContext, 'origin'>>
  /**
   * A result of `hardforkOf`. Calls and creations then run by its rules, and the precompiled contracts exist.
   * @default the instructions of 2.x, and every call fails
   */
  readonly hardfork?: CodeHardfork | undefined
}

/** How the code ended, and what it did. A run that fails has no logs, and leaves the storage as it was. */
export interface RunCodeResult extends VmResult {
  /** Values by slot after the run. Pass it to the next run to continue. */
  readonly storage: ReadonlyMap<bigint, bigint>
  readonly logs: readonly LogEntry[]
  /** The calls and creations that the code tried. Without `hardfork`, each has failed. */
  readonly calls: readonly VmMessage[]
  /** After a failure of code that was written for other rules: the cause and the remedy. */
  readonly advice?: string
}

/**
 * Runs the code of one contract at the zero address, with its storage in memory. The code is bytes or hexadecimal text.
 * Throws `COMMON_INVALID_HEX` and `PROTOCOL_INVALID_OPTION`. A failure of the code is a `status`.
 */
export function runCode(code: Uint8Array | string, options: RunCodeOptions): RunCodeResult {
  assertOptions(options)
  const { gas = GAS, storage: before = new Map<bigint, bigint>() } = options
  const sender = bareHex(options.sender ?? ZERO_ADDRESS)
  if (!/^[\da-f]{40}$/.test(sender)) {
    throw new InvalidOptionError('sender', '40 hexadecimal digits', sender)
  }
  const bytes = toBytes('code', code)
  const message: VmMessage = {
    kind: 'call',
    isStatic: false,
    depth: 0,
    gas,
    sender,
    recipient: ZERO_ADDRESS,
    codeAddress: ZERO_ADDRESS,
    value: 0n,
    data: toBytes('data', options.data ?? EMPTY_BYTES),
  }
  const block = { gasPrice: 0n, blockNumber: 0, timestamp: 0n, gasLimit: 0n }
  const run = { bytes, message, before, context: { ...block, ...options.context, origin: sender } }
  const { advice, ...result } = (options.hardfork?.run ?? runAlone)(run, options)
  if (result.status === 'success') return result
  return { ...result, storage: before, logs: [], ...(advice !== undefined && { advice }) }
}

/** The rules for the option `hardfork` of {@link runCode}. Its members can change in any release. */
export interface CodeHardfork {
  readonly run: (run: Run, init: InterpreterInit) => RunEnd
}

export interface Run {
  readonly bytes: Uint8Array
  readonly message: VmMessage
  readonly before: ReadonlyMap<bigint, bigint>
  readonly context: VmTransactionContext
}

/** The result of a run, before an absent `advice` is left out. */
export type RunEnd = Omit<RunCodeResult, 'advice'> & { readonly advice: string | undefined }

function runAlone({ bytes, message, before, context }: Run, options: InterpreterInit): RunEnd {
  const storage = new Map(before)
  const logs: LogEntry[] = []
  const calls: VmMessage[] = []
  const getCode = (address: Address): Uint8Array => (address === ZERO_ADDRESS ? bytes : EMPTY_BYTES)
  const host: VmHost = {
    context,
    getStorage: (_, slot) => storage.get(slot) ?? 0n,
    mayWriteStorage: () => true,
    setStorage: (_, slot, value) =>
      void (value === 0n ? storage.delete(slot) : storage.set(slot, value)),
    getBalance: () => 0n,
    getCode,
    getCodeSize: (address) => getCode(address).length,
    getCodeHash: (address) => (address === ZERO_ADDRESS ? options.hash(bytes) : undefined),
    getBlockHash: () => undefined,
    emitLog: (entry) => void logs.push(entry),
    addRefund: () => {},
    selfDestruct: () => storage.clear(),
  }
  const frame = createInterpreter(options).start({ bytes }, message, host)
  let turn = frame.run()
  for (; turn.type === 'call'; turn = frame.run()) {
    calls.push(turn.message)
    frame.resume({ isSuccess: false, gasLeft: turn.message.gas, returnData: EMPTY_BYTES })
  }
  const ofCalls = calls.some(({ codeAddress }) => PRECOMPILED.test(codeAddress))
    ? "the code has called a precompiled contract. Set hardfork: hardforkOf('2.x') or hardforkOf('osaka') to connect them"
    : undefined
  const advice = adviceOnCode(turn.result.status, bytes) ?? ofCalls
  return { ...turn.result, storage, logs, calls, advice }
}

/** Throws for options of a wrong type, which programs in JavaScript can pass. */
function assertOptions({
  hash,
  gas = GAS,
  storage,
  hardfork,
  context = {},
}: Partial<RunCodeOptions> = {}): void {
  if (typeof hash !== 'function') refuse('hash', 'keccak256 or sm3 of @bcos-ts/crypto', hash)
  assertHardfork(hardfork)
  const { blockNumber = 0, timestamp = 0n, gasPrice = 0n, gasLimit = 0n } = context
  for (const [name, value] of Object.entries({ gas, 'context.blockNumber': blockNumber })) {
    if (!Number.isSafeInteger(value) || value < 0)
      refuse(name, 'a whole number from 0 to 2^53 - 1', value)
  }
  for (const [name, value] of Object.entries({ timestamp, gasPrice, gasLimit }))
    assertWord(`context.${name}`, value)
  if (storage !== undefined) assertStorage(storage)
}

function assertHardfork(hardfork: CodeHardfork | undefined): void {
  if (hardfork !== undefined && typeof hardfork?.run !== 'function')
    refuse('hardfork', "hardforkOf('osaka') or hardforkOf('2.x') of this package", hardfork)
}

function assertStorage(storage: ReadonlyMap<bigint, bigint>): void {
  if (!(Symbol.iterator in Object(storage))) refuse('storage', 'a Map', storage)
  for (const entry of storage) for (const word of entry) assertWord('storage', word)
}

function assertWord(option: string, value: unknown): void {
  if (typeof value !== 'bigint' || value >> 256n !== 0n)
    refuse(option, 'bigints from 0 to 2^256 - 1', value)
}
