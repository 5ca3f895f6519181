import { BcosError, isBcosError, type ErrorDetails } from '@bcos-ts/common'
import { detailsOfText } from '@bcos-ts/common/internal'
import { resultCodeMessage, statusMessage, TransactionStatus } from '@bcos-ts/protocol/internal'
import type { ContractError } from '@bcos-ts/protocol/internal/abi'
import type { SdkErrorCode } from './error-guide.ts'
import { adviceOnStatus, adviceOnTable } from './permission-advice.ts'
import type { TransactionReceipt } from './receipt.ts'

export type { SdkErrorCode }

/** Base of all errors of this package. */
export class SdkError<
  TCode extends SdkErrorCode = SdkErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'SdkError'
}

/** No answer to a request arrived. The node may still have executed the request. */
export class NoConnectionError extends SdkError<
  'SDK_NO_CONNECTION',
  { readonly url: string; readonly wasSent: boolean }
> {
  constructor(url: string, reason: string, { wasSent, cause, advice }: NoConnectionCause) {
    const shown = advice ?? 'is the node running?'
    super('SDK_NO_CONNECTION', `no answer from ${url}: ${reason}; ${shown}`, {
      details: { url, wasSent },
      cause,
    })
  }
}

export interface NoConnectionCause {
  /** `false` when the node cannot have received the request. */
  readonly wasSent: boolean
  readonly cause?: unknown
  /**
   * Advice for the user.
   * @default 'is the node running?'
   */
  readonly advice?: string | undefined
}

/** The node refused a request. Code and text are those of the node. `reason` can be `callCancelled`, `invalidCursor` or `tooManyUploads`. */
export class RpcError extends SdkError<
  'SDK_RPC_ERROR',
  {
    readonly method: string
    readonly rpcCode: number
    readonly reason?: string
    /** The member `data` of the error, as JSON text. */
    readonly rpcData?: string
  }
> {
  constructor(method: string, rpcCode: number, message: string, data: unknown = null) {
    const withData = data === null ? {} : { rpcData: JSON.stringify(data) }
    super('SDK_RPC_ERROR', `${method}: ${message} (${rpcCode})`, {
      details: { method, rpcCode, ...withData, ...detailsOfText('SDK_RPC_ERROR', message) },
    })
  }
}

/** The node accepts no request of this length. Repeating it does not help. */
export class RequestTooLongError extends SdkError<
  'SDK_REQUEST_TOO_LONG',
  { readonly url: string; readonly bytes: number }
> {
  constructor(url: string, bytes: number) {
    super(
      'SDK_REQUEST_TOO_LONG',
      `a request of ${bytes} bytes is longer than ${url} accepts; split the data`,
      { details: { url, bytes } },
    )
  }
}

/** A node has answered, but not in the form that the method has. */
export class InvalidAnswerError extends SdkError<
  'SDK_INVALID_ANSWER',
  { readonly method: string }
> {
  constructor(method: string, reason: string, cause?: unknown) {
    super('SDK_INVALID_ANSWER', `the answer to ${method} cannot be read: ${reason}`, {
      details: { method },
      cause,
    })
  }
}

/** A transaction was not in a block in time. It may still enter one, so ask for its receipt again. */
export class ReceiptTimeoutError extends SdkError<
  'SDK_RECEIPT_TIMEOUT',
  { readonly hash: string; readonly waitedMs: number }
> {
  /** `halt` is what the node has said, if it has halted. */
  constructor(hash: string, waitedMs: number, cause?: unknown, halt?: string) {
    const words = isBcosError(cause, 'LIGHT_NOT_FINAL') ? cause.message : halt
    const reason = words === undefined ? '' : `: ${words}`
    super(
      'SDK_RECEIPT_TIMEOUT',
      `no receipt of transaction ${hash} after ${waitedMs} ms${reason}`,
      {
        details: { hash, waitedMs },
        cause,
      },
    )
  }
}

/** The answer of the node cannot be verified with the trusted block. */
export class UnverifiedAnswerError extends SdkError<'SDK_UNVERIFIED', { readonly method: string }> {
  constructor(method: string, reason: string, cause?: unknown) {
    super('SDK_UNVERIFIED', `the answer to ${method} is not proven: ${reason}`, {
      details: { method },
      cause,
    })
  }
}

const HINTS: Readonly<Record<number, string>> = {
  [TransactionStatus.gasOverflow]:
    '. TransactionTooMuchWork: it needs more work than sealers allow; split it into several transactions',
  [TransactionStatus.permissionDenied]:
    '. TransactionUndoesWrites: sealers refuse a transaction in which a CREATE without the permission to deploy undoes earlier writes',
  [TransactionStatus.precompiledError]:
    '. TransactionAdministersIndirectly: sealers refuse a transaction in which a contract administers the group with the rights of the sender',
}

/** A pool refused or removed the transaction. Test it with `isOutcomeUnknown` and `isNeverCommitted`. */
export class TransactionRefusedError extends SdkError<
  'SDK_TRANSACTION_REFUSED',
  { readonly hash: string; readonly status: number; readonly reason: string }
> {
  constructor(hash: string, status: number, reason: string = statusMessage(status)) {
    // The name of a status in 2.x does not tell its cause. The node's own words do.
    const hint = /^(?:Sender|Transaction\w+:)/.test(reason) ? '' : (HINTS[status] ?? '')
    super(
      'SDK_TRANSACTION_REFUSED',
      `transaction ${hash} was refused: ${reason} (status ${status})${hint}`,
      { details: { hash, status, reason } },
    )
  }
}

/** `Client.replace` was given a transaction of another account or group. Nothing was sent. */
export class InvalidReplacementError extends SdkError<
  'SDK_INVALID_REPLACEMENT',
  { readonly hash: string }
> {
  constructor(hash: string, reason: string) {
    super('SDK_INVALID_REPLACEMENT', `transaction ${hash} cannot be replaced: ${reason}`, {
      details: { hash },
    })
  }
}

/** Reason of the failure: the message of the contract, or the name of the status. */
export interface FailureReason {
  readonly reason: string
  /** Result code of a native contract; `null` without one. */
  readonly nativeCode: number | null
  /** The decoded error of the contract, if known. */
  readonly contractError?: ContractError
  /** What the contract has returned. */
  readonly output?: Uint8Array
  /** What to do, where the reason does not tell. */
  readonly advice?: string
}

/** The transaction is in a block and failed. */
export class TransactionFailedError extends SdkError<
  'SDK_TRANSACTION_FAILED',
  {
    readonly hash: string
    readonly status: number
    readonly reason: string
    readonly nativeCode: number | null
  }
> {
  readonly receipt: TransactionReceipt
  /** The decoded error of the contract; `undefined` if unknown. */
  readonly contractError: ContractError | undefined

  constructor(
    receipt: TransactionReceipt,
    { reason, nativeCode, contractError, advice }: FailureReason,
  ) {
    const { transactionHash: hash, status } = receipt
    super(
      'SDK_TRANSACTION_FAILED',
      `transaction ${hash} failed: ${withCode(reason, nativeCode)} (status ${status})${advised(status, advice ?? adviceOnStatus(receipt))}`,
      { details: { hash, status, reason, nativeCode } },
    )
    this.receipt = receipt
    this.contractError = contractError
  }
}

/** The call ended with a status other than 0. */
export class CallFailedError extends SdkError<
  'SDK_CALL_FAILED',
  {
    readonly to: string
    readonly status: number
    readonly reason: string
    readonly nativeCode: number | null
  }
> {
  /** The decoded error of the contract; `undefined` if unknown. */
  readonly contractError: ContractError | undefined
  readonly output: Uint8Array | undefined

  constructor(
    to: string,
    status: number,
    { reason, nativeCode, contractError, output, advice }: FailureReason,
  ) {
    super(
      'SDK_CALL_FAILED',
      `the call to ${to} failed: ${withCode(reason, nativeCode)} (status ${status})${advised(status, advice)}`,
      { details: { to, status, reason, nativeCode } },
    )
    this.contractError = contractError
    this.output = output
  }
}

const NO_CONTRACT = 'there is no contract at this address; check it, and the chain and group'

function advised(status: number, advice: string | undefined): string {
  const text = advice ?? (status === TransactionStatus.callAddressError ? NO_CONTRACT : undefined)
  return text === undefined ? '' : `: ${text}`
}

function withCode(reason: string, nativeCode: number | null): string {
  return nativeCode === null
    ? reason
    : `${reason}: ${resultCodeMessage(nativeCode)} (${nativeCode})`
}

/** The ABI has no entry with this name or signature. The message lists those that it has. */
export class UnknownFunctionError extends SdkError<
  'SDK_UNKNOWN_FUNCTION',
  { readonly name: string }
> {
  constructor(name: string, known: readonly string[], kind = 'function') {
    super('SDK_UNKNOWN_FUNCTION', `no ${kind} ${name}; there are ${known.join(', ')}`, {
      details: { name },
    })
  }
}

/** The arguments of a call do not select one overload. Name it by its signature, such as `set(uint256)`. */
export class AmbiguousFunctionError extends SdkError<
  'SDK_AMBIGUOUS_FUNCTION',
  { readonly name: string }
> {
  constructor(name: string, signatures: readonly string[]) {
    super(
      'SDK_AMBIGUOUS_FUNCTION',
      `${name} is overloaded: name one of ${signatures.join(', ')} instead`,
      { details: { name } },
    )
  }
}

/** A contract that was made without an account can only read. */
export class NoAccountError extends SdkError<'SDK_NO_ACCOUNT', { readonly name: string }> {
  constructor(name: string) {
    super(
      'SDK_NO_ACCOUNT',
      `${name} is a transaction and needs an account: pass one, or use contract.as(account)`,
      {
        details: { name },
      },
    )
  }
}

/** A file is no artifact, or its code cannot be deployed as it is. */
export class InvalidArtifactError extends SdkError<
  'SDK_INVALID_ARTIFACT',
  { readonly name: string; readonly reason: string }
> {
  constructor(name: string, reason: string) {
    super('SDK_INVALID_ARTIFACT', `${name}: ${reason}`, { details: { name, reason } })
  }
}

/** The account and the chain use different cryptography, so its signatures and addresses are invalid there. */
export class OtherSuiteError extends SdkError<
  'SDK_OTHER_SUITE',
  { readonly account: string; readonly chain: string }
> {
  constructor(account: string, chain: string) {
    super(
      'SDK_OTHER_SUITE',
      `the account is of suite ${account}, the chain of suite ${chain}; make the account with the chain's suite`,
      { details: { account, chain } },
    )
  }
}

/** The node refused an event filter, with a code of protocol/pushes §3. */
export class EventRefusedError extends SdkError<
  'SDK_EVENT_REFUSED',
  { readonly eventCode: number }
> {
  constructor(eventCode: number, reason: string) {
    super('SDK_EVENT_REFUSED', `the events cannot be watched: ${reason} (${eventCode})`, {
      details: { eventCode },
    })
  }
}

/** The group has another block where a subscription has its last event, so the subscription has ended. */
export class AbandonedBlockError extends SdkError<
  'SDK_ABANDONED_BLOCK',
  { readonly blockNumber: number }
> {
  constructor(blockNumber: number) {
    super(
      'SDK_ABANDONED_BLOCK',
      `the subscription cannot continue: the group has another block ${blockNumber}, so a restore has abandoned that block, or the position is of another chain. Take back the stored events of abandoned blocks, and resume after the last one that remains`,
      { details: { blockNumber } },
    )
  }
}

/** A message between applications got no answer, with a code of protocol/channel §16. */
export class AmopFailedError extends SdkError<
  'SDK_AMOP_FAILED',
  { readonly topic: string; readonly amopCode: number }
> {
  constructor(topic: string, amopCode: number, reason: string) {
    super('SDK_AMOP_FAILED', `no answer on topic ${topic}: ${reason} (${amopCode})`, {
      details: { topic, amopCode },
    })
  }
}

/** A message of a private topic cannot be encrypted, or its answer cannot be decrypted. */
export class PrivateTopicError extends SdkError<'SDK_PRIVATE_TOPIC', { readonly topic: string }> {
  constructor(topic: string, reason: string) {
    super(
      'SDK_PRIVATE_TOPIC',
      `private topic ${topic}: ${reason}. Subscribers of the official SDKs need the option isEncrypted: false`,
      { details: { topic } },
    )
  }
}

/** An AMOP topic is longer than 254 bytes. */
export class InvalidTopicError extends SdkError<'SDK_INVALID_TOPIC', { readonly topic: string }> {
  constructor(topic: string) {
    super('SDK_INVALID_TOPIC', `a topic has at most 254 bytes, not ${topic.length} characters`, {
      details: { topic: topic.slice(0, 80) },
    })
  }
}

/** A feature needs messages from the node, which HTTP cannot carry. Use WebSocket or Channel. */
export class NoPushError extends SdkError<'SDK_NO_PUSH', { readonly what: string }> {
  constructor(what: string) {
    super(
      'SDK_NO_PUSH',
      `${what} needs a connection on which nodes speak first: use webSocketTransport or channelTransport`,
      { details: { what } },
    )
  }
}

/** The contract has refused to read or write a table, and nothing has changed. */
export class TableError extends SdkError<
  'SDK_TABLE_ERROR',
  { readonly table: string; readonly nativeCode: number }
> {
  /** The receipt of the refused transaction; `undefined` for a read. */
  readonly receipt: TransactionReceipt | undefined

  constructor(table: string, nativeCode: number, receipt?: TransactionReceipt) {
    const failure = receipt === undefined ? 'cannot be read' : 'was not changed'
    const advice = receipt && adviceOnTable(table, nativeCode, receipt)
    const text = withCode(`table ${table} ${failure}`, nativeCode)
    super('SDK_TABLE_ERROR', advice === undefined ? text : `${text}: ${advice}`, {
      details: { table, nativeCode },
    })
    this.receipt = receipt
  }
}

/** An address `chain.group.contract` leads nowhere. The reason lists what exists. */
export class UnknownAddressError extends SdkError<
  'SDK_UNKNOWN_ADDRESS',
  { readonly address: string }
> {
  constructor(address: string, reason: string) {
    super('SDK_UNKNOWN_ADDRESS', `${address}: ${reason}`, { details: { address } })
  }
}

/** The settings name no `RemoteAccount` from one chain to the other: they are not connected. */
export class NoRemoteAccountError extends SdkError<
  'SDK_NO_REMOTE_ACCOUNT',
  { readonly from: string; readonly to: string }
> {
  constructor(from: string, to: string) {
    super(
      'SDK_NO_REMOTE_ACCOUNT',
      `${from} has no RemoteAccount for ${to}; connect the chains with bcos-ts relay connect`,
      { details: { from, to } },
    )
  }
}

/** The other chain has refused a call that arrived in a message. */
export class RemoteCallFailedError extends SdkError<
  'SDK_REMOTE_CALL_FAILED',
  { readonly chain: string; readonly function: string; readonly reason: string }
> {
  constructor(chain: string, name: string, reason: string) {
    super('SDK_REMOTE_CALL_FAILED', `${chain} has not done ${name}: ${reason}`, {
      details: { chain, function: name, reason },
    })
  }
}

/** No answer to a message has returned in time. The other chain may still handle the message, or may have handled it. */
export class NoAnswerError extends SdkError<'SDK_NO_ANSWER', { readonly message: string }> {
  constructor(message: string) {
    super(
      'SDK_NO_ANSWER',
      `message ${message} has no answer yet; bcos-ts relay why ${message} explains where it is`,
      { details: { message } },
    )
  }
}

/** A payment is refused, because nobody could use what is paid to the receiving account. */
export class UnusableAccountError extends SdkError<
  'SDK_UNUSABLE_ACCOUNT',
  { readonly account: string; readonly isRetired: boolean; readonly successor: string | null }
> {
  constructor(account: string, isRetired: boolean, successor?: string) {
    const reason = isRetired ? 'is retired' : 'has been replaced or unregistered'
    const remedy =
      successor === undefined ? 'ask its owner for another one' : `pay its successor ${successor}`
    super('SDK_UNUSABLE_ACCOUNT', `nothing was sent: the account ${account} ${reason}; ${remedy}`, {
      details: { account, isRetired, successor: successor ?? null },
    })
  }
}

/** A successor has tried to deploy a contract. It can only call in the name of a retired account. */
export class SuccessorDeploysError extends SdkError<
  'SDK_SUCCESSOR_DEPLOYS',
  { readonly account: string }
> {
  constructor(account: string) {
    super(
      'SDK_SUCCESSOR_DEPLOYS',
      `the retired account ${account} cannot deploy; deploy with the account of its successor`,
      { details: { account } },
    )
  }
}
