import { BcosError, type ErrorDetails, listenAdvice } from '@bcos-ts/common/internal'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'

/** Number and message of each error in JSON-RPC (protocol/json-rpc §3, §4). */
const FAILURES = {
  RPC_PARSE_ERROR: [-32_700, 'JSON_PARSE_ERROR: The JSON-Object is not JSON-Valid'],
  RPC_INVALID_REQUEST: [
    -32_600,
    'INVALID_JSON_REQUEST: The JSON sent is not a valid JSON-RPC Request object',
  ],
  RPC_METHOD_NOT_FOUND: [
    -32_601,
    'METHOD_NOT_FOUND: The method being requested is not available on this server',
  ],
  RPC_INVALID_PARAMS: [
    -32_602,
    'INVALID_PARAMS: Invalid method parameters (invalid name and/or type) recognised',
  ],
  RPC_NOTIFICATION: [
    -32_604,
    'PROCEDURE_IS_METHOD: The requested notification is declared as a method',
  ],
  // SDKs search only the text after this prefix, which C++ nodes write twice.
  RPC_INTERNAL: [-32_603, 'INTERNAL_ERROR: '],
  RPC_GROUP_NOT_FOUND: [-40_001, 'GroupID does not exist'],
  RPC_BLOCK_HASH_NOT_FOUND: [-40_003, 'BlockHash does not exist'],
  RPC_BLOCK_NUMBER_NOT_FOUND: [-40_004, 'BlockNumber does not exist'],
  RPC_TRANSACTION_INDEX_RANGE: [-40_005, 'TransactionIndex is out of range'],
  RPC_CALL_WITHOUT_FROM: [-40_006, "Call needs a 'from' field"],
  RPC_NO_VIEW: [-40_007, 'Only pbft consensus supports the view property'],
  RPC_INVALID_SYSTEM_CONFIG: [-40_008, 'Invalid System Config'],
  RPC_NOT_A_MEMBER: [-40_009, "Don't send request to this node who doesn't belong to the group"],
  RPC_WRONG_CONSENSUS: [-40_009, ''],
  RPC_VERSION_TOO_LOW: [-40_009, ''],
  RPC_OVER_LIMIT: [-40_011, ''],
  RPC_SDK_NOT_ALLOWED: [-40_012, ''],
  RPC_RECEIPT_INDEX_RANGE: [-40_099, ''],
  RPC_MANAGEMENT_DISABLED: [-100_001, 'Dynamic group related interfaces are forbidden to access'],
  RPC_NOT_HELD: [-100_003, 'The transaction waits in this node alone, as far as it knows'],
  RPC_MANAGEMENT_TOKEN: [-100_002, 'Groups and peers are changed with the token of this node'],
  RPC_NOT_FORWARDED: [-100_004, 'The node that executes group '],
  RPC_TIME_UNIT: [-100_005, 'The contract is not deployed'],
  RPC_NO_INDEX: [
    -100_010,
    'This server has no index of the group: a node needs index.enable=true; query servers and dev --ethereum have none',
  ],
  RPC_INVALID_FILTER: [-100_011, ''],
  RPC_DOCUMENT: [-100_030, ''],
  RPC_TOKEN_REFUSED: [-100_020, 'Unauthorized: '],
  RPC_ACCESS_DENIED: [-100_021, 'Forbidden: '],
  // Ethereum's methods (protocol/ethereum-rpc §5).
  RPC_ETH_REVERTED: [3, 'execution reverted'],
  RPC_ETH_REFUSED: [-32_000, ''],
  RPC_ETH_LIMIT: [-32_005, ''],
  RPC_ETH_UNAVAILABLE: [-32_601, ''],
  RPC_ETH_INVALID_PARAMS: [-32_602, ''],
} as const

/** Failures that a client receives as a JSON-RPC error. */
export type RpcErrorCode = keyof typeof FAILURES

/** The number of an error in JSON-RPC. */
export function rpcErrorNumber(code: RpcErrorCode): number {
  return FAILURES[code][0]
}

/** An error that clients receive through JSON-RPC. */
export class RpcError extends BcosError<RpcErrorCode> {
  override readonly name = 'RpcError'
  /** The number of the error in JSON-RPC. */
  readonly number: number

  /** `text` is the variable part of the message. */
  constructor(code: RpcErrorCode, text = '') {
    const [number, message] = FAILURES[code]
    super(code, message + text, { details: { number } })
    this.number = number
  }
}

/** An exception of an own method that has a code. */
export class OwnMethodError extends RpcError {
  /** The member `error` of the answer. */
  readonly answer: JsonObject

  /** `answer` goes to the client. The node also logs `cause`, because an error with a code can be that of a database driver. */
  constructor(answer: JsonObject, cause: unknown) {
    super('RPC_INTERNAL')
    this.answer = answer
    this.cause = cause
  }
}

/** Failures of the servers themselves, which the operator sees and clients do not. */
export type RpcServerErrorCode = 'RPC_LISTEN_FAILED' | 'RPC_INVALID_CERTIFICATE' | 'RPC_ACCESS_FILE'

/** Base class of the errors that keep a server from starting. */
class RpcServerError<
  TCode extends RpcServerErrorCode = RpcServerErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'RpcServerError'
}

/** A port for clients cannot be opened. */
export class RpcListenFailedError extends RpcServerError<
  'RPC_LISTEN_FAILED',
  { readonly endpoint: string; readonly reason: string }
> {
  constructor(endpoint: string, reason: string, cause?: unknown) {
    super('RPC_LISTEN_FAILED', `cannot listen on ${endpoint}: ${listenAdvice(cause)} (${reason})`, {
      details: { endpoint, reason },
      cause,
    })
  }
}

/** Key and certificates cannot be used for the channel. */
export class InvalidChannelCertificateError extends RpcServerError<
  'RPC_INVALID_CERTIFICATE',
  { readonly reason: string }
> {
  constructor(reason: string, cause?: unknown) {
    super(
      'RPC_INVALID_CERTIFICATE',
      `key and certificates of the channel cannot be used: ${reason}`,
      { details: { reason }, cause },
    )
  }
}

/** A file of a token, of TLS or with the keys of an issuer cannot be used. */
export class AccessFileError extends RpcServerError<
  'RPC_ACCESS_FILE',
  { readonly file: string; readonly reason: string }
> {
  constructor(file: string, reason: string, cause?: unknown) {
    super('RPC_ACCESS_FILE', `${file}: ${reason}`, { details: { file, reason }, cause })
  }
}
