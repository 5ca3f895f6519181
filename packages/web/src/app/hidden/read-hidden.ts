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

/** Of the native contract `HiddenAsset`. The package `privacy` is loaded only by the worker. */
export const HIDDEN_ADDRESS = `0x${addressOfNative('hiddenAsset')}`

/** The payments of an asset, those of a transaction, or those of a list. `input` is that of a direct call of the contract. */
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
  /** By asset, in a group with the extension `hidden_settlement`. */
  readonly backings?: readonly (readonly [asset: string, backing: HiddenBacking | undefined])[]
  /** Of an act, unless it was interrupted. */
  readonly done?: ActResult
  /** Of the payments of a list. */
  readonly amounts?: readonly (bigint | undefined)[]
  readonly isWrongKey?: boolean
  /** The records begin with the upgrade of the asset in this block. */
  readonly since?: number
  /** Some are payments of other transactions of the block, with the same parties and memo. */
  readonly isOfBlock?: boolean
}

/** The worker has no connection and no key of an account, so the page calls contracts for it. A write gives the hash of its transaction. */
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

/** Sending only these again would look as if the whole act were done. */
const PREPARATION = /^(?:approve|announceKey|tallyRecords|paymentAt|versionOf)\(/

/** Runs a thread, which ends with its key when it has answered, or at the signal. */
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
