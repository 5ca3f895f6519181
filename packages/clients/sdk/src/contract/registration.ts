/**
 * Publishes the name, the ABI and the source of a contract for all members of its group.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { resultCodeMessage } from '@bcos-ts/protocol/internal'
import {
  type AnyAbi,
  type ContractDescription,
  decodeDescription,
  encodeAbi,
  encodeDescription,
  selectorOf,
} from '@bcos-ts/protocol/internal/abi'
import type { ContractRegistration } from '@bcos-ts/protocol/ports'
import { addressOf } from '../address.ts'
import { codeOf } from '../client/failure.ts'
import type { GroupQueries } from '../client/group-queries.ts'
import { InvalidArtifactError } from '../errors.ts'
import { NativeAddress, type NativeResult, type NativeUser } from '../services/native-contract.ts'
import { unlessRefused } from '../services/system-contract.ts'

/** What the group learns about a contract besides its ABI. It stays in the chain for ever. */
export interface Publication {
  /** The contract's name, 1 to 64 characters. Names are not unique. */
  readonly name: string
  /** `source` of a compiled contract of `@bcos-ts/solidity`. Without it, no source is published. */
  readonly source?: unknown
}

/** Options of a deployment. */
export interface DeployOptions {
  /** Publishes name and ABI in the same transaction. Default: nothing is published. */
  readonly publish?: Publication | undefined
  /** Whether the contract expects `block.timestamp` in milliseconds, so that its durations are not checked. */
  readonly countsMilliseconds?: boolean | undefined
}

/** A deployed contract to publish. */
export interface RegistrationInit extends Publication {
  readonly address: string
  readonly abi: AnyAbi
  /** The version of the CNS entry. Default: the address and the height of the chain. */
  readonly version?: string | undefined
}

const INSERT = 'insert(string,string,string,string)'

/** The `extraData` of a transaction that publishes a contract. Throws `PROTOCOL_INVALID_ABI`. */
export function publishedData({ name, source }: Publication, abi: AnyAbi): Uint8Array {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- errors are published too
  return encodeDescription({ name, abi: abi as ContractDescription['abi'], source })
}

/**
 * Publishes a contract that exists, as an entry of the CNS. The latest registration of its deployer is valid, or else the
 * first of anybody. Throws `SDK_INVALID_ARTIFACT` for an address without code, `PROTOCOL_INVALID_ABI`,
 * `SDK_SYSTEM_CONTRACT_ERROR`, and the errors of `Client.send`.
 */
export async function registerContract(
  { client, account }: NativeUser,
  init: RegistrationInit,
): Promise<NativeResult> {
  const { name, abi } = init
  const address = addressOf(init.address)
  const extraData = publishedData(init, abi)
  if ((await client.getCode(address)).length === 0) {
    throw new InvalidArtifactError(name, `group ${client.groupId} has no contract at ${address}`)
  }
  const version = init.version ?? `${address}-${await client.getBlockNumber()}`
  const data = concatBytes(
    selectorOf(INSERT, account.suite),
    encodeAbi(
      ['string', 'string', 'string', 'string'],
      [name, version, address, JSON.stringify(abi)],
    ),
  )
  const receipt = await client.send(account, { to: NativeAddress.cns, data, extraData })
  const code = codeOf(receipt.output) ?? 0
  return unlessRefused('registerContract', { receipt, code, message: resultCodeMessage(code) })
}

/**
 * What the transaction of a registration has published, with the source; `undefined` for a plain entry of the CNS. It is
 * a claim of the sender: `verifyContract` of `@bcos-ts/solidity` checks it.
 */
export async function publishedDescription(
  client: GroupQueries,
  { transactionHash }: Pick<ContractRegistration, 'transactionHash'>,
): Promise<ContractDescription | undefined> {
  const transaction = await client.getTransactionByHash(transactionHash)
  return transaction && decodeDescription(transaction.extraData)
}
