import { type Clock, fromHex, systemClock, to0x } from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import { type DecodedAbiValue, decodeResult, encodeAbi, encodeCall } from '@bcos-ts/protocol/abi'
import {
  type AbiArgument,
  type AnyAbi,
  decodeContractError,
  toAbiValues,
} from '@bcos-ts/protocol/internal/abi'
import { withUnknownOutcome } from '../client/unknown-outcome.ts'
import { Contract } from '../contract/contract.ts'
import { functionNamed } from '../contract/find-item.ts'
import { NoAnswerError, RemoteCallFailedError } from '../errors.ts'
import type { TransactionReceipt } from '../receipt.ts'
import type { NativeUser } from '../services/native-contract.ts'
import type { NamedChain } from './chain-settings.ts'

/** The ABI of `RemoteAccount.sol`. */
export const REMOTE_ACCOUNT_ABI = [
  {
    type: 'function',
    name: 'channel',
    stateMutability: 'view',
    inputs: [],
    outputs: [{ name: '', type: 'uint256' }],
  },
  {
    type: 'function',
    name: 'callAcross',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'target', type: 'address' },
      { name: 'data', type: 'bytes' },
      { name: 'deadline', type: 'uint256' },
      { name: 'gasLimit', type: 'uint256' },
    ],
    outputs: [{ name: 'sequence', type: 'uint256' }],
  },
  {
    type: 'event',
    name: 'Returned',
    inputs: [
      { name: 'sequence', type: 'uint256', indexed: true },
      { name: 'status', type: 'uint256', indexed: false },
      { name: 'result', type: 'bytes', indexed: false },
    ],
  },
] as const

/** A contract on another chain, and the `RemoteAccount` through which it is called. */
export interface RemoteContractInit {
  /** The chain that calls. Its account owns the `RemoteAccount`. */
  readonly source: NamedChain
  readonly remoteAccount: Address
  readonly target: NativeUser & {
    readonly chain: NamedChain
    readonly address: Address
    readonly abi: AnyAbi
  }
  readonly clock?: Clock
}

/** Limits of one call to a contract on another chain. */
export interface RemoteCallOptions {
  /**
   * The other chain refuses the call after this time, measured by the timestamps of its blocks.
   * @default 300_000
   */
  readonly deadlineMs?: number
}

/** Result of a call that another chain has made. */
export interface RemoteResult {
  /** The receipt of the transaction on the calling chain. */
  readonly receipt: TransactionReceipt
  readonly values: readonly DecodedAbiValue[]
}

const DEADLINE_MS_DEFAULT = 300_000
/** How long to wait for an answer beyond the deadline, because the other chain's refusal needs some time to return. */
const RETURN_MS = 60_000
/** The gas limit of a remote call: the most that the messenger allows. */
const GAS_LIMIT = 5_000_000
const DONE = 0n
const EXPIRED = 2n

/** A contract of another chain that the own chain calls with a message. */
export class RemoteContract {
  readonly #init: RemoteContractInit
  readonly #sender: Contract<typeof REMOTE_ACCOUNT_ABI>

  constructor(init: RemoteContractInit) {
    const { client, account } = init.source
    this.#init = init
    this.#sender = new Contract(init.remoteAccount, { client, account, abi: REMOTE_ACCOUNT_ABI })
  }

  /**
   * Sends the call, and waits until the other chain has made it and its answer has returned. Results have up to 4 kB.
   * Throws `SDK_REMOTE_CALL_FAILED` when the other chain has refused the call, `SDK_NO_ANSWER` when nothing has returned
   * in time, and the errors of `Client.send`.
   */
  async send(
    name: string,
    args: readonly AbiArgument[] = [],
    { deadlineMs = DEADLINE_MS_DEFAULT }: RemoteCallOptions = {},
  ): Promise<RemoteResult> {
    const { target, clock = systemClock } = this.#init
    const { abi, address, account, chain } = target
    const item = functionNamed(abi, name, args.length)
    const data = encodeCall(item, toAbiValues(item.inputs ?? [], args), account.suite)
    const deadline = Math.floor(clock.nowMs()) + deadlineMs
    const { receipt, values } = await this.#sender.send(
      'callAcross',
      address,
      data,
      deadline,
      GAS_LIMIT,
    )
    const [sequence] = values
    const { status, result } = await this.#answer(sequence, receipt, deadlineMs + RETURN_MS).catch(
      (error: unknown) => {
        // The message has been sent, so a failure of the connection is marked as an unknown outcome: the caller must not send the message
        // again.
        throw error instanceof NoAnswerError
          ? error
          : withUnknownOutcome(error, { hash: receipt.transactionHash })
      },
    )
    const output = fromHex(result)
    if (status === DONE) return { receipt, values: decodeResult(item, output) }
    const reason =
      status === EXPIRED
        ? 'the message has arrived after its deadline'
        : (decodeContractError(abi, output, account.suite)?.text ?? 'the contract gave no reason')
    throw new RemoteCallFailedError(`${chain.name}.${target.client.groupId}`, name, reason)
  }

  async #answer(
    sequence: bigint,
    { blockNumber }: TransactionReceipt,
    waitMs: number,
  ): Promise<{ readonly status: bigint; readonly result: string }> {
    const { name, client } = this.#init.source
    let answer: { readonly status: bigint; readonly result: string } | undefined
    const subscription = this.#sender.events(
      'Returned(uint256,uint256,bytes)',
      ({ args }) => {
        answer = args
        subscription.stop()
      },
      { topics: [to0x(encodeAbi(['uint256'], [sequence]))], from: blockNumber },
    )
    const cancel = client.timers.after(waitMs, () => subscription.stop())
    try {
      await subscription.ended
    } finally {
      cancel()
    }
    if (answer !== undefined) return answer
    const [channel] = await this.#sender.call('channel')
    throw new NoAnswerError(`${name}/${channel}/${sequence}`)
  }
}
