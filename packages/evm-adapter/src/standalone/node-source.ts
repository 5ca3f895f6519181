/**
 * The state of one block of a node, as a source for an EVM. Questions that are asked together share their batches.
 * @module
 */
import { recordOf, to0x } from '@bcos-ts/common/internal'
import { ForkNodeError } from '../errors.ts'
import type { Accounts } from './memory-accounts.ts'
import { type RpcEndpoint, type RpcRequest, sendAll, toResult } from './rpc-batches.ts'
import type {
  PredictedAccess,
  PredictedCall,
  PredictingSource,
  SourceAccount,
} from './state-source.ts'

/** The most predicted accesses that are taken from a node. A larger list is cut. */
const PREDICTED_MAX = 65_536
const ADDRESS = /^0x[\da-f]{40}$/i
const WORD = /^0x[\da-f]{1,64}$/i
const ZERO = /^0x0*$/

/** The forked block, as JSON-RPC names it. */
export interface PinnedBlock {
  readonly number: string
  readonly hash: string
}

export const quantity = (value: bigint | number): string => `0x${value.toString(16)}`
const word = (digits: string): string => `0x${digits.padStart(64, '0')}`

export class NodeSource implements PredictingSource {
  readonly #endpoint: RpcEndpoint
  readonly #block: PinnedBlock
  /** The requests that have not been sent yet, and their answers. */
  #next: { readonly requests: RpcRequest[]; readonly answers: Promise<unknown[]> } | undefined
  /** The end of the last batch. Batches take turns, so that many calls at once do not flood the node. */
  #turn: Promise<unknown> = Promise.resolve()

  constructor(endpoint: RpcEndpoint, block: PinnedBlock) {
    this.#endpoint = endpoint
    this.#block = block
  }

  async account(address: string): Promise<SourceAccount | undefined> {
    const [nonce, balance, code] = await Promise.all([
      this.#read('eth_getTransactionCount', address),
      this.#read('eth_getBalance', address),
      this.#read('eth_getCode', address),
    ])
    const exists = code !== '0x' || !ZERO.test(nonce) || !ZERO.test(balance)
    return exists ? { nonce, balance, code } : undefined
  }

  storage(address: string, slot: bigint): Promise<string> {
    return this.#read('eth_getStorageAt', address, quantity(slot))
  }

  /**
   * Runs the call on the node, to learn what it reads. It tries a trace before an access list, because geth creates an access list only if
   * the sender can pay for the gas.
   */
  async predictAccesses(
    call: PredictedCall,
    written: Accounts,
  ): Promise<readonly PredictedAccess[]> {
    const { number } = this.#block
    const message = {
      from: `0x${call.origin}`,
      ...(call.to !== undefined && { to: `0x${call.to}` }),
      value: quantity(call.value),
      data: to0x(call.data),
    }
    const stateOverrides = overridesOf(written)
    const tracing = {
      tracer: 'prestateTracer',
      tracerConfig: { disableCode: true },
      stateOverrides,
    }
    const requests: readonly RpcRequest[] = [
      ['debug_traceCall', message, number, tracing],
      ['eth_createAccessList', message, number, stateOverrides],
      ['eth_createAccessList', message, number],
    ]
    for (const request of requests) {
      const [answer] = await sendAll(this.#endpoint, [request])
      if (!(answer instanceof ForkNodeError)) return accessesIn(answer)
    }
    return []
  }

  async #read(method: string, ...params: readonly string[]): Promise<string> {
    const { requests, answers } = (this.#next ??= this.#gather())
    const at = requests.push([method, ...params, this.#block.number]) - 1
    const result = toResult((await answers)[at])
    if (typeof result === 'string') return result
    throw new ForkNodeError(`answered ${method} without a text`)
  }

  #gather(): { readonly requests: RpcRequest[]; readonly answers: Promise<unknown[]> } {
    const requests: RpcRequest[] = []
    const answers = this.#turn.then(() => {
      this.#next = undefined
      return this.#send(requests)
    })
    this.#turn = answers.catch(() => {})
    return { requests, answers }
  }

  /** Sends requests about the forked block. Its number can come to mean another block, so a last request checks its hash. */
  async #send(requests: readonly RpcRequest[]): Promise<unknown[]> {
    const { number, hash } = this.#block
    const answers = await sendAll(this.#endpoint, [
      ...requests,
      ['eth_getBlockByNumber', number, false],
    ])
    if (recordOf(toResult(answers.pop()))['hash'] === hash) return answers
    throw new ForkNodeError(`no longer has the forked block ${BigInt(number)}; fork again`)
  }
}

/** What the fork has changed, as Ethereum's state overrides. */
function overridesOf(written: Accounts): object {
  return Object.fromEntries(
    Array.from(written, ([address, { nonce, balance, code, slots }]) => {
      const stateDiff = Array.from(slots, ([slot, value]) => [word(slot), word(value.toString(16))])
      const account = { nonce: quantity(nonce), balance: quantity(balance), code: to0x(code.bytes) }
      return [`0x${address}`, { ...account, stateDiff: Object.fromEntries(stateDiff) }]
    }),
  )
}

/** The accounts and slots in an access list or a trace. Only their names are used, never their values. */
function accessesIn(answer: unknown): readonly PredictedAccess[] {
  const { accessList } = recordOf(answer)
  const entries: (readonly [unknown, unknown])[] = Array.isArray(accessList)
    ? accessList.map((one) => [recordOf(one)['address'], recordOf(one)['storageKeys']])
    : Object.entries(recordOf(answer)).map(([address, account]) => [
        address,
        Object.keys(recordOf(recordOf(account)['storage'])),
      ])
  const accesses: PredictedAccess[] = []
  for (const [given, keys] of entries) {
    if (typeof given !== 'string' || !ADDRESS.test(given)) continue
    const address = given.slice(2).toLowerCase()
    accesses.push({ address })
    for (const key of [keys].flat().map(String))
      if (WORD.test(key)) accesses.push({ address, slot: BigInt(key) })
  }
  return accesses.slice(0, PREDICTED_MAX)
}
