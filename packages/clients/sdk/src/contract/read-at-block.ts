/**
 * Calls a contract in the state after an earlier block.
 * @module
 */
import { InvalidArgumentError, isBcosError, to0x } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import type { AnyAbi } from '@bcos-ts/protocol/internal/abi'
import type { Client } from '../client/client.ts'
import { reasonOf } from '../client/failure.ts'
import { address0x } from '../client/hex.ts'
import { CallFailedError, type RpcError, SdkError } from '../errors.ts'
import { JsonReader } from '../json/read.ts'

const UNKNOWN_METHOD = -32_601

/** The node cannot execute a call in the state of this block. */
class NoHistoryError extends SdkError<'SDK_NO_HISTORY', { readonly blockNumber: number }> {
  constructor(blockNumber: number, reason: string) {
    super('SDK_NO_HISTORY', `the state after block ${blockNumber} cannot be read: ${reason}`, {
      details: { blockNumber },
    })
  }
}

export function blockNumberOf(given: number | bigint): number {
  const block = typeof given === 'bigint' ? Number(given) : given
  if (Number.isSafeInteger(block) && block >= 0) return block
  throw new InvalidArgumentError('block', 'must be a whole number from 0 on')
}

interface CallAtBlock {
  readonly from: Address
  readonly to: Address
  readonly data: Uint8Array
  readonly block: number
}

/** The output of a successful call. Throws `SDK_NO_HISTORY` and `SDK_CALL_FAILED`. */
export async function readAtBlock(
  client: Client,
  { from, to, data, block }: CallAtBlock,
  abi: AnyAbi,
): Promise<Uint8Array> {
  const request = { from: address0x(from), to: address0x(to), value: '0x0', data: to0x(data) }
  const answer = await client.request('callAtBlock', request, block).catch((error: unknown) => {
    if (isBcosError<RpcError>(error, 'SDK_RPC_ERROR') && error.details.rpcCode === UNKNOWN_METHOD)
      throw new NoHistoryError(block, 'the node keeps no history; ask a node of bcos-ts')
    throw error
  })
  if (answer === null)
    throw new NoHistoryError(
      block,
      'it is outside storage.history of the node, or above its height',
    )
  const json = new JsonReader('callAtBlock', answer)
  const [status, output] = [json.number('status'), json.bytes('output')]
  if (status === 0) return output
  const reason = reasonOf({ to, status, output }, await client.suite(), abi)
  throw new CallFailedError(request.to, status, reason)
}
