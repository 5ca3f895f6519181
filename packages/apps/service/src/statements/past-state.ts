import { fromHex, to0x } from '@bcos-ts/common/internal'
/**
 * Reads contracts as they were after an earlier block.
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import { ask } from '@bcos-ts/sdk/internal'
import { CallFailedError, type NativeCall, NativeContract } from '@bcos-ts/sdk/internal'
import type { Group } from '../chain/group.ts'
import { ServiceError } from '../errors.ts'

class NoHistoryError extends ServiceError {}

/** For `catch`: ignores that the node no longer has the state of the block. */
export function unlessForgotten(error: unknown): undefined {
  if (error instanceof NoHistoryError) return undefined
  throw error
}

export class PastContract extends NativeContract {
  readonly #group: Group
  readonly #block: number

  /** Reads the contract at `address`, given without `0x`, as it was after `block`. */
  constructor(group: Group, block: number, address: string = group.hidden.address) {
    super(group.hidden, address)
    this.#group = group
    this.#block = block
  }

  override async readOutput(call: NativeCall): Promise<Uint8Array> {
    const [from, to] = [`0x${this.account.address}`, `0x${this.address}`]
    const data = to0x(this.#group.unsigned(to, call).data)
    const answer = await ask(this.client, declared.callAtBlock, { from, to, data }, this.#block)
    if (answer === null)
      throw new NoHistoryError(
        'SERVICE_UNAVAILABLE',
        `the node lacks the state of block ${this.#block}`,
      )
    const { status, output } = answer
    if (Number(status) !== 0)
      throw new CallFailedError(to, Number(status), {
        reason: `${call.signature} fails in block ${this.#block}`,
        nativeCode: null,
      })
    return fromHex(output)
  }
}
