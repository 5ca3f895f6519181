/**
 * What a pool and a proposal require in a group with the extension `ethereum` (protocol/ethereum §3). The reasons begin
 * with geth's texts, which libraries search for.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import {
  type Address,
  CLOSED_GROUP_KEY,
  type ClosedGroup,
  type CryptoSuite,
  decodeClosedGroup,
  refusalOfSender,
  type Transaction,
  TransactionStatus as Status,
  TX_GAS_LIMIT_DEFAULT,
} from '@bcos-ts/protocol/internal'
import {
  ETHEREUM_CHAIN_ID_KEY,
  type EthereumFields,
  GAS_PRICE_KEY,
} from '@bcos-ts/protocol/internal/ethereum'
import type { AccountTotals, BlockStore, ImportResult } from '@bcos-ts/protocol/internal/ports'
import type { Queued, SenderQueues } from './sender-queues.ts'

/** The highest account nonce, which no transaction may have (EIP-2681). */
const NONCE_MAX = 2n ** 64n - 1n

const refusal = (status: number, reason: string): ImportResult => ({ status, reason })

export const KNOWN: ImportResult = refusal(Status.alreadyKnown, 'already known')
export const FULL: ImportResult = refusal(Status.txPoolIsFull, 'txpool is full')
const OFF = refusal(
  Status.invalidFormat,
  'transaction type not supported: this group has no extension "ethereum", switch it on with "bcos-ts extension"',
)
const UNSIGNED = refusal(Status.malformedTx, 'invalid sender: the signature is invalid')
const UNPROTECTED = refusal(
  Status.invalidChainId,
  'only replay-protected (EIP-155) transactions allowed, except creations without value',
)
const UNDERPRICED = refusal(
  Status.nonceCheckFail,
  'replacement transaction underpriced: raise both fees by 10 %, and by at least 1 wei',
)
const NO_SEALER = refusal(Status.noTxPermission, 'NoTxPermission: only sealers send heartbeats')

/** The least gas limit with which a transaction can start. */
export type LeastGas = (transaction: Pick<Transaction, 'data' | 'to' | 'ethereum'>) => bigint

/** The methods of the chain that a pool needs to accept Ethereum transactions. */
export type EthereumChain = Pick<BlockStore, 'accountOf' | 'membership' | 'systemConfig'>

export interface EthereumRulesParts {
  readonly suite: CryptoSuite
  readonly chain: EthereumChain & Pick<BlockStore, 'height'>
  readonly leastGas?: LeastGas | undefined
}

interface Settings {
  readonly height: number
  readonly chainId: bigint | undefined
  readonly gasPrice: bigint
  readonly gasLimit: bigint
  readonly closed: ClosedGroup | undefined
}

export class EthereumRules {
  readonly #parts: EthereumRulesParts
  #settings: Settings | undefined

  constructor(parts: EthereumRulesParts) {
    this.#parts = parts
  }

  accountOf(address: Address): AccountTotals {
    return this.#parts.chain.accountOf(address)
  }

  /** Checks an Ethereum transaction for the pool. Returns the refusal, or the entry for the queue of its sender. */
  admit(
    transaction: Transaction,
    fields: EthereumFields,
    queues: SenderQueues,
  ): ImportResult | Queued {
    const { suite } = this.#parts
    const early = this.#refusalOfChain(fields) ?? this.#refusalOfGas(transaction, fields)
    if (early !== undefined) return early
    const sender = transaction.isWellFormed(suite) ? transaction.sender(suite) : undefined
    if (sender === undefined) return UNSIGNED
    const { nonce, value, gas, maxFeePerGas } = fields
    const { nonce: counter, balance } = this.accountOf(sender)
    const ofSender =
      this.#refusalOfUnregistered(sender, fields) ??
      refusalOfNonce(fields, { sender, counter }, queues)
    if (ofSender !== undefined) return ofSender
    const rival = queues.get(sender, nonce)
    const cost = value + (this.#current().gasPrice === 0n ? 0n : gas * maxFeePerGas)
    const wanted = cost + queues.costOf(sender) - (rival?.cost ?? 0n)
    if (cost === 0n || wanted <= balance) return { transaction, sender, cost }
    const amounts = `address 0x${sender} have ${balance} want ${wanted}`
    return refusal(Status.notEnoughCash, `insufficient funds for gas * price + value: ${amounts}`)
  }

  /** Checks an Ethereum transaction of a proposal. `counters` holds the next nonce of each sender seen so far, and is updated. */
  refusalInProposal(
    transaction: Transaction,
    fields: EthereumFields,
    counters: Map<Address, bigint>,
  ): ImportResult | undefined {
    const ofChain = this.#refusalOfChain(fields)
    if (ofChain !== undefined) return ofChain
    const sender = transaction.sender(this.#parts.suite)
    if (sender === undefined) return UNSIGNED
    const expected = counters.get(sender) ?? this.accountOf(sender).nonce
    counters.set(sender, expected + 1n)
    if (fields.nonce === expected) return undefined
    return refusal(Status.invalidNonce, `its nonce is ${fields.nonce} instead of ${expected}`)
  }

  /**
   * Refuses a heartbeat (a transaction that only makes an idle group produce a block) unless it is
   * empty and comes from a sealer. Heartbeats pay no fee, so other accounts could fill the chain
   * with them.
   */
  refusalOfHeartbeat(heartbeat: Transaction): ImportResult | undefined {
    if (this.#current().chainId === undefined) return undefined
    const { chain, suite } = this.#parts
    const sender = heartbeat.sender(suite)
    const isOfSealer = chain
      .membership()
      .sealers.some((id) => toHex(suite.address(fromHex(id))) === sender)
    return isOfSealer && heartbeat.poolBytes === heartbeat.raw.length ? undefined : NO_SEALER
  }

  /**
   * In a closed group, where only registered accounts may write, refuses any other sender. Even a
   * failed transaction would raise the sender's nonce, and so add a row to the state.
   */
  #refusalOfUnregistered(origin: Address, { to }: EthereumFields): ImportResult | undefined {
    const { closed } = this.#current()
    const config = (key: string) => this.#parts.chain.systemConfig(key)?.value
    const reason = closed && refusalOfSender(closed, { origin, to }, config)
    return reason === undefined ? undefined : refusal(Status.permissionDenied, reason)
  }

  #refusalOfChain({ chainId, to, value }: EthereumFields): ImportResult | undefined {
    const own = this.#current().chainId
    if (own === undefined) return OFF
    if (chainId === undefined) return to === undefined && value === 0n ? undefined : UNPROTECTED
    if (chainId === own) return undefined
    return refusal(
      Status.invalidChainId,
      `invalid chain id for signer: have ${chainId} want ${own}`,
    )
  }

  #refusalOfGas(transaction: Transaction, fields: EthereumFields): ImportResult | undefined {
    const { gas, nonce, maxFeePerGas, maxPriorityFeePerGas } = fields
    const { gasLimit, gasPrice } = this.#current()
    if (nonce === NONCE_MAX) return refusal(Status.invalidNonce, 'nonce has max value')
    if (gas > gasLimit) {
      const reason = `exceeds block gas limit: gas ${gas}, tx_gas_limit ${gasLimit}`
      return refusal(Status.blockGasLimitReached, reason)
    }
    const least = this.#parts.leastGas?.(transaction) ?? 0n
    if (gas < least) {
      const reason = `intrinsic gas too low: gas ${gas}, minimum needed ${least}`
      return refusal(Status.outOfGasIntrinsic, reason)
    }
    if (maxPriorityFeePerGas > maxFeePerGas) {
      return refusal(Status.invalidFormat, 'max priority fee per gas higher than max fee per gas')
    }
    if (maxFeePerGas >= gasPrice) return undefined
    const fees = `maxFeePerGas: ${maxFeePerGas}, baseFee: ${gasPrice}`
    return refusal(Status.notEnoughCash, `max fee per gas less than block base fee: ${fees}`)
  }

  #current(): Settings {
    const { chain } = this.#parts
    const height = chain.height()
    if (this.#settings?.height === height) return this.#settings
    const read = (key: string): bigint | undefined => {
      const value = chain.systemConfig(key)?.value
      return value === undefined ? undefined : BigInt(value)
    }
    return (this.#settings = {
      height,
      chainId: read(ETHEREUM_CHAIN_ID_KEY),
      closed: decodeClosedGroup(chain.systemConfig(CLOSED_GROUP_KEY)?.value ?? ''),
      gasPrice: read(GAS_PRICE_KEY) ?? 0n,
      gasLimit: read('tx_gas_limit') ?? BigInt(TX_GAS_LIMIT_DEFAULT),
    })
  }
}

function refusalOfNonce(
  fields: EthereumFields,
  { sender, counter }: { readonly sender: Address; readonly counter: bigint },
  queues: SenderQueues,
): ImportResult | undefined {
  const { nonce } = fields
  if (nonce < counter) {
    return refusal(Status.invalidNonce, `nonce too low: next nonce ${counter}, tx nonce ${nonce}`)
  }
  const rival = queues.get(sender, nonce)?.transaction.ethereum
  if (rival !== undefined) return outbids(fields, rival) ? undefined : UNDERPRICED
  const isGapped = nonce > queues.nextNonce(sender, counter)
  if (!isGapped || queues.hasRoomAfterGap(sender)) return undefined
  return refusal(
    Status.txPoolIsFull,
    `nonce too high: ${queues.aheadMax} transactions already wait for an earlier nonce (tx_pool.nonces_ahead)`,
  )
}

const isTenthMore = (fee: bigint, previous: bigint): boolean => 10n * fee >= 11n * previous

/** Whether `offer` may replace `rival`: its maximum fee must be 10 % and at least 1 wei higher, and its tip 10 % higher. */
function outbids(offer: EthereumFields, rival: EthereumFields): boolean {
  return (
    offer.maxFeePerGas > rival.maxFeePerGas &&
    isTenthMore(offer.maxFeePerGas, rival.maxFeePerGas) &&
    isTenthMore(offer.maxPriorityFeePerGas, rival.maxPriorityFeePerGas)
  )
}
