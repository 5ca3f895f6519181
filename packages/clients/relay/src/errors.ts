import { BcosError, type ErrorDetails } from '@bcos-ts/common'
import type { RelayErrorCode } from './error-guide.ts'

export type { RelayErrorCode }

/** Base of all errors of this package. */
export class RelayError<
  TCode extends RelayErrorCode = RelayErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'RelayError'
}

/** A chain's format version is older than 2.8.0, which is required if either chain uses national cryptography. */
export class UnsupportedSuiteError extends RelayError<
  'RELAY_UNSUPPORTED_SUITE',
  { readonly chain: string; readonly version: string }
> {
  constructor(chain: string, version: string) {
    super(
      'RELAY_UNSUPPORTED_SUITE',
      `chain ${chain} has the format version ${version}; national cryptography between chains needs 2.8.0`,
      { details: { chain, version } },
    )
  }
}

/** The contracts or the invitation of a partner, a member of another alliance, are not what the command expects. */
export class PartnerDiffersError extends RelayError<
  'RELAY_PARTNER_DIFFERS',
  { readonly partner: string }
> {
  constructor(partner: string, reason: string) {
    super('RELAY_PARTNER_DIFFERS', `the check of ${partner} has failed: ${reason}`, {
      details: { partner },
    })
  }
}

/** The channel to a partner in another alliance cannot carry a token transfer now. */
export class PartnerStoppedError extends RelayError<
  'RELAY_PARTNER_STOPPED',
  { readonly partner: string }
> {
  constructor(partner: string, reason: string) {
    super('RELAY_PARTNER_STOPPED', `the channel to ${partner} carries nothing now: ${reason}`, {
      details: { partner },
    })
  }
}

/** The relay tried to send a transaction to a partner's chain, which it may only read. */
export class ReadOnlyChainError extends RelayError<'RELAY_READ_ONLY', { readonly chain: string }> {
  constructor(chain: string) {
    super('RELAY_READ_ONLY', `you only read the chain ${chain}; its own members send to it`, {
      details: { chain },
    })
  }
}

/** The partner's chain refused a transfer, and the tokens were refunded to the payer. */
export class TransferReturnedError extends RelayError<
  'RELAY_TRANSFER_RETURNED',
  { readonly partner: string }
> {
  constructor(partner: string, amount: string) {
    super(
      'RELAY_TRANSFER_RETURNED',
      `the chain of ${partner} has refused ${amount}, and you have them again`,
      { details: { partner } },
    )
  }
}

/** The file `relay.json` cannot be read, or lacks what the command needs. */
export class InvalidSettingsError extends RelayError<
  'RELAY_INVALID_SETTINGS',
  { readonly file: string }
> {
  constructor(file: string, reason: string, cause?: unknown) {
    super('RELAY_INVALID_SETTINGS', `the settings in ${file} cannot be used: ${reason}`, {
      details: { file },
      cause,
    })
  }
}

/** The node of the source chain has no event of a sent message, as when it lacks old blocks. */
export class MissingEventError extends RelayError<
  'RELAY_MISSING_EVENT',
  { readonly chain: string; readonly message: string }
> {
  constructor(chain: string, message: string) {
    super(
      'RELAY_MISSING_EVENT',
      `the node of ${chain} has no event of message ${message}; use a node with all blocks`,
      { details: { chain, message } },
    )
  }
}

/** A chain has version 1 of the messenger contract, which is unsafe and cannot be paused or repaired. */
export class OldContractsError extends RelayError<
  'RELAY_OLD_CONTRACTS',
  { readonly chain: string; readonly messenger: string }
> {
  constructor(chain: string, messenger: string) {
    super(
      'RELAY_OLD_CONTRACTS',
      `the messenger of ${chain} has version 1: where deployment is restricted, users can create tokens and messages can take effect twice, and it cannot be paused or repaired`,
      { details: { chain, messenger } },
    )
  }
}

/**
 * A chain with Ethereum's rules has version 2 of the messenger contract, which an account with code (EIP-7702) can
 * re-enter during a delivery.
 */
export class ReentrantContractsError extends RelayError<
  'RELAY_REENTRANT_CONTRACTS',
  { readonly chain: string; readonly messenger: string }
> {
  constructor(chain: string, messenger: string) {
    super(
      'RELAY_REENTRANT_CONTRACTS',
      `the messenger of ${chain} has version 2, and accounts there can run code: a relay can create tokens and stop the channel`,
      { details: { chain, messenger } },
    )
  }
}

/** A messenger contract of version 1 did not record a delivery that took effect. Retrying would repeat the effects. */
export class DeliveryUndoneError extends RelayError<
  'RELAY_DELIVERY_UNDONE',
  { readonly chain: string; readonly channel: number }
> {
  constructor(chain: string, channel: number) {
    super(
      'RELAY_DELIVERY_UNDONE',
      `the messenger of version 1 on ${chain} has not counted a delivery on channel ${channel}; another try would repeat its effects`,
      { details: { chain, channel } },
    )
  }
}

/**
 * The relay's account has permissions on a chain. Every contract that receives a message runs with them, and could
 * misuse them.
 */
export class AccountHasRightsError extends RelayError<
  'RELAY_ACCOUNT_HAS_RIGHTS',
  { readonly chain: string; readonly account: string }
> {
  constructor(chain: string, account: string, rights: readonly string[]) {
    super(
      'RELAY_ACCOUNT_HAS_RIGHTS',
      `the relay's account 0x${account} may ${rights.join(', ')} on ${chain}, and so could every receiver of a message; relay with an account without permissions`,
      { details: { chain, account } },
    )
  }
}

/** A command that administers or repairs a channel was refused, and the channel is unchanged. */
export class NotRepairableError extends RelayError<
  'RELAY_NOT_REPAIRABLE',
  { readonly channel: string }
> {
  constructor(channel: string, reason: string) {
    super('RELAY_NOT_REPAIRABLE', `nothing was changed on channel ${channel}: ${reason}`, {
      details: { channel },
    })
  }
}

/**
 * One end of a channel has received blocks, messages or answers that the other chain does not have, as after a restore.
 */
export class ContradictionError extends RelayError<
  'RELAY_CONTRADICTION',
  { readonly channel: string }
> {
  constructor(channel: string, reason: string) {
    super('RELAY_CONTRADICTION', `the chains of ${channel} contradict each other: ${reason}`, {
      details: { channel },
    })
  }
}

/** A channel's light client has received no header for half of its trust period (expires soon), or for all of it (expired). */
export class ClientExpiresError extends RelayError<
  'RELAY_CLIENT_EXPIRES' | 'RELAY_CLIENT_EXPIRED',
  { readonly channel: string; readonly date: string }
> {
  constructor(channel: string, date: string, hasExpired: boolean) {
    super(
      hasExpired ? 'RELAY_CLIENT_EXPIRED' : 'RELAY_CLIENT_EXPIRES',
      `the light client of ${channel} ${hasExpired ? 'has expired' : 'gets no headers, and expires'} at ${date}`,
      { details: { channel, date } },
    )
  }
}

/** A channel's light client cannot follow a change of the other chain's sealers. */
export class ClientStoppedError extends RelayError<
  'RELAY_CLIENT_STOPPED',
  { readonly channel: string; readonly block: number }
> {
  constructor(channel: string, source: string, block: number) {
    super(
      'RELAY_CLIENT_STOPPED',
      `the light client of ${channel} refuses block ${block} of ${source}, which has replaced too many sealers at once (LIGHT_SEALERS_REPLACED)`,
      { details: { channel, block } },
    )
  }
}

/** This end of a channel was paused by one of its administrators (guardians), or the other end is closed or missing. */
export class EndNotOpenError extends RelayError<
  'RELAY_END_PAUSED' | 'RELAY_END_ALONE',
  { readonly channel: string }
> {
  /**
   * `other` is the state of the other end, such as `closed` or `missing`. Without it, the error says that this end is
   * paused.
   */
  constructor(channel: string, other?: string) {
    super(
      other === undefined ? 'RELAY_END_PAUSED' : 'RELAY_END_ALONE',
      other === undefined ? `${channel} is paused` : `the other end of ${channel} is ${other}`,
      { details: { channel } },
    )
  }
}

/** A chain is unreachable, or the contracts of one of its channels cannot be read. */
export class ChainAwayError extends RelayError<'RELAY_CHAIN_AWAY', { readonly name: string }> {
  constructor(name: string, reason: string) {
    super('RELAY_CHAIN_AWAY', `${name} cannot be read: ${reason}`, { details: { name } })
  }
}

/** A chain is reachable, but has no contract at the configured address of its messenger. */
export class NoMessengerError extends RelayError<
  'RELAY_NO_MESSENGER',
  { readonly chain: string; readonly messenger: string }
> {
  constructor(chain: string, messenger: string) {
    super('RELAY_NO_MESSENGER', `${chain} has no messenger at 0x${messenger}`, {
      details: { chain, messenger },
    })
  }
}

/** The SM2 signatures of a chain's sealers are too many to verify in one Ethereum transaction. */
export class NotVerifiableError extends RelayError<
  'RELAY_NOT_VERIFIABLE',
  { readonly source: string; readonly target: string }
> {
  constructor(source: string, target: string) {
    super(
      'RELAY_NOT_VERIFIABLE',
      `the Ethereum chain ${target} cannot verify the SM2 signatures of all sealers of ${source} in one transaction`,
      { details: { source, target } },
    )
  }
}

/** A transaction that the relay sent to an Ethereum chain did not succeed. */
export class EthereumTransactionError extends RelayError<
  'RELAY_ETHEREUM_TRANSACTION',
  { readonly chain: string; readonly hash: string }
> {
  constructor(chain: string, hash: string, outcome: string) {
    super('RELAY_ETHEREUM_TRANSACTION', `transaction ${hash} on ${chain} ${outcome}`, {
      details: { chain, hash },
    })
  }
}

/** The requested contract name is not one of this package's compiled contracts. */
export class UnknownContractError extends RelayError<
  'RELAY_UNKNOWN_CONTRACT',
  { readonly contract: string }
> {
  constructor(contract: string, known: readonly string[]) {
    super('RELAY_UNKNOWN_CONTRACT', `there is no contract ${contract}, only ${known.join(', ')}`, {
      details: { contract },
    })
  }
}
