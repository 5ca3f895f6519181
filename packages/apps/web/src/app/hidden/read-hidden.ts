import { bareHex, isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import type { HiddenBacking, HiddenEvent, ListedPayment } from '@bcos-ts/privacy/internal'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import {
  isOutcomeUnknown,
  type NativeCall,
  NativeContract,
  type NativeUser,
  type ReceiptLog,
} from '@bcos-ts/sdk'
import { memberOf } from '../net/server.ts'
import type { ActOrder, ActResult } from './acts.ts'

/** The address of the native contract `HiddenAsset`. It does not come from the package `privacy`, which only the worker loads. */
export const HIDDEN_ADDRESS = `0x${addressOfNative('hiddenAsset')}`

/**
 * What the worker is asked for: an act, or the payments of an asset, a transaction or a list. `input` is the data of a direct call of the
 * contract.
 */
export type HiddenQuestion =
  | ActOrder
  | { readonly listed: readonly ListedPayment[] }
  | { readonly asset: string; readonly fromBlock: number; readonly toBlock: number }
  | {
      readonly blockNumber: number
      readonly input: Uint8Array | undefined
      readonly logs: readonly ReceiptLog[]
    }

/** The file with a viewing key. It stays in memory, and only a worker opens it. */
export interface KeyFile {
  readonly key: Uint8Array
  readonly password: string
}

export interface HiddenJob extends KeyFile {
  readonly suite: SuiteName
  readonly question: HiddenQuestion
}

export interface HiddenAnswer {
  readonly records: readonly HiddenEvent[]
  /** What backs each asset, in a group with the extension `hidden_settlement`. */
  readonly backings?: readonly (readonly [asset: string, backing: HiddenBacking | undefined])[]
  /** The result of an act, unless the act was interrupted. */
  readonly done?: ActResult
  /** The decrypted amounts of the payments of a list. */
  readonly amounts?: readonly (bigint | undefined)[]
  readonly isWrongKey?: boolean
  /** The records begin with the upgrade of the asset in this block. */
  readonly since?: number
  /** Whether some of the records are payments of other transactions of the block, with the same parties and memo. */
  readonly isOfBlock?: boolean
}

/** The contract calls that the page makes for the worker, which has no connection and no account key. A write gives the hash of its transaction. */
function servicesOf(contract: NativeContract) {
  return {
    read: (call: NativeCall) => contract.read(call),
    write: async (call: NativeCall) => (await contract.write(call)).receipt.transactionHash,
    whyNotCallable: (call: NativeCall) => contract.whyNotCallable(call),
    hasCode: () => contract.hasCode(),
    transactionsIn: async (block: number) =>
      (await contract.transactionsIn(block)).map(({ result, to, input, logs }) => ({
        result: result.receipt.transactionHash,
        to,
        input,
        logs,
      })),
    deploy: async (code: Uint8Array) => (await contract.deploy(() => code)).receipt.transactionHash,
  }
}

export type Services = ReturnType<typeof servicesOf>

export interface WorkerCall {
  readonly at: string
  readonly service: keyof Services
  readonly args: readonly unknown[]
}

export type CallAnswer =
  | { readonly value: unknown }
  | { readonly code: string; readonly message: string }

export type FromWorker =
  | WorkerCall
  | { readonly found: HiddenAnswer }
  | { readonly problem: string }

/** Matches the calls that only prepare an act. Sending just such a call again would look as if the whole act were done. */
const PREPARATION = /^(?:approve|announceKey|tallyRecords|paymentAt|versionOf)\(/

/** Runs a job in a new worker thread. The thread ends, and its viewing key with it, when it has answered or `signal` aborts. */
export function readHidden(
  user: NativeUser,
  job: HiddenJob,
  { signal, onCall }: { readonly signal?: AbortSignal; readonly onCall?: () => void } = {},
): Promise<HiddenAnswer> {
  const worker = new Worker(new URL('./hidden-worker.ts', import.meta.url))
  const post = (message: HiddenJob | CallAnswer): void => worker.postMessage(message, [])
  return new Promise<HiddenAnswer>((resolve, reject) => {
    let failure: unknown
    const serve = async ({ at, service, args }: WorkerCall): Promise<void> => {
      const contract = new NativeContract(user, bareHex(at).toLowerCase())
      onCall?.()
      try {
        post({ value: await Reflect.apply(servicesOf(contract)[service], undefined, args) })
      } catch (error) {
        failure = error
        const isLost = isOutcomeUnknown(error) && !isBcosError(failure, 'SDK_TRANSACTION_REFUSED')
        if (!isOutcomeUnknown(error) || !PREPARATION.test(memberOf(args[0], 'signature')))
          post({ code: isBcosError(error) ? error.code : '', message: messageOf(error) })
        else if (isLost) resolve({ records: [] })
        else reject(new Error(error.message.split(' - It is not known')[0]))
      }
    }
    signal?.addEventListener('abort', () => resolve({ records: [] }))
    worker.addEventListener('error', ({ message }) => reject(new Error(message)))
    worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => {
      if ('found' in data) resolve(data.found)
      else if ('service' in data) void serve(data)
      else
        reject(
          failure instanceof Error && failure.message === data.problem
            ? failure
            : new Error(data.problem),
        )
    })
    post(job)
  }).finally(() => worker.terminate())
}
