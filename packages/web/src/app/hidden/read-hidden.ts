import type { SuiteName } from '@bcos-ts/crypto'
import type { HiddenAssetReader, HiddenRecord, ListedPayment } from '@bcos-ts/privacy'
import type { ReceiptLog } from '@bcos-ts/sdk'

/** Of the native contract `HiddenAsset`. The package `privacy` is loaded only by the worker. */
export const HIDDEN_ADDRESS = `0x${'4002'.padStart(40, '0')}`

/** The payments of an asset, those of a transaction, or those of a list. `input` is that of a direct call of the contract. */
export type HiddenQuestion =
  | { readonly listed: readonly ListedPayment[] }
  | { readonly asset: string; readonly fromBlock: number; readonly toBlock: number }
  | {
      readonly blockNumber: number
      readonly input: Uint8Array | undefined
      readonly logs: readonly ReceiptLog[]
    }

export interface HiddenJob {
  /** The file with the viewing key. */
  readonly key: Uint8Array
  readonly password: string
  readonly suite: SuiteName
  readonly question: HiddenQuestion
}

export interface HiddenAnswer {
  readonly records: readonly HiddenRecord[]
  /** Of the payments of a list. */
  readonly amounts?: readonly (bigint | undefined)[]
  readonly isWrongKey?: boolean
  /** The records begin with the upgrade of the asset in this block. */
  readonly since?: number
  /** Some are payments of other transactions of the block, with the same parties and memo. */
  readonly isOfBlock?: boolean
}

export type FromWorker =
  | { readonly call: Parameters<HiddenAssetReader['read']>[0] }
  | { readonly found: HiddenAnswer }
  | { readonly problem: string }

/** Runs a thread, which ends with its key when it has answered, or at the signal. */
export function readHidden(
  contract: HiddenAssetReader,
  job: HiddenJob,
  signal: AbortSignal,
): Promise<HiddenAnswer> {
  const worker = new Worker(new URL('./hidden-worker.ts', import.meta.url))
  return new Promise<HiddenAnswer>((resolve, reject) => {
    signal.addEventListener('abort', () => resolve({ records: [] }))
    worker.addEventListener('error', ({ message }) => reject(new Error(message)))
    worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => {
      if ('found' in data) resolve(data.found)
      else if ('problem' in data) reject(new Error(data.problem))
      else contract.read(data.call).then((values) => worker.postMessage({ values }, []), reject)
    })
    worker.postMessage(job, [])
  }).finally(() => worker.terminate())
}
