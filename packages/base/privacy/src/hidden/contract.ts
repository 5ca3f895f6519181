/**
 * Calls of the native contract `HiddenAsset` (protocol/hidden-transfers §6) that need no viewing key.
 * @module
 */
import { fromHex, isBcosError } from '@bcos-ts/common'
import { copyOfArgument, hasReason } from '@bcos-ts/common/internal'
import type { AbiItem, AbiValue, DecodedAbiValue } from '@bcos-ts/protocol/abi'
import { HIDDEN_ASSET_ADDRESS as ADDRESS, HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { InvalidPrivacyInputError, OldHiddenRulesError } from '../errors.ts'

/** Address of the contract, 40 digits. Only groups that switch it on in their genesis have it. */
export const HIDDEN_ASSET_ADDRESS: string = ADDRESS

/**
 * The event of each payment, issue and withdrawal. It is a reason to read the records, and no proof: a refused creation
 * undoes a payment but keeps its log.
 */
export const HIDDEN_ASSET_EVENTS: readonly AbiItem[] = [
  {
    type: 'event',
    name: 'HiddenTransfer',
    inputs: [
      { name: 'from', type: 'address', indexed: true },
      { name: 'to', type: 'address', indexed: true },
      { name: 'asset', type: 'string' },
      { name: 'memo', type: 'bytes32' },
      { name: 'amount', type: 'uint256' },
    ],
  },
]

/** A client of the contract for one account: `new NativeContract(user, HIDDEN_ASSET_ADDRESS)` of `@bcos-ts/sdk`. */
export interface HiddenAssetContract<TResult = unknown> {
  /** Its address has 40 digits. */
  readonly account: { readonly address: string }
  /** Sends a transaction. Throws when the contract refuses it. */
  write(call: ContractCall): Promise<TResult>
  read(
    call: ContractCall & { readonly outputs: readonly string[] },
  ): Promise<readonly DecodedAbiValue[]>
  /** The same for another contract. Vaults and deliveries need it. */
  at?(address: string): HiddenAssetContract<TResult>
  /** Deploys the code for the name of the chain's suite. `createBackedAsset` needs it. */
  deploy?(codeFor: (suite: string) => Uint8Array): Promise<TResult>
  /** With it, a wallet refuses an offer whose contract is missing or frozen, or lacks the function. */
  whyNotCallable?(call: ContractCall): Promise<string | undefined>
  /** With it, a wallet refuses to pay an account of a closed group that may no longer write. */
  hasCode?(): Promise<boolean>
  /** The transactions of a block that have a log of this contract. With it, a disclosure needs no new transaction. */
  transactionsIn?(
    block: number,
  ): Promise<readonly (LoggedTransaction & { readonly result: TResult })[]>
}

/** A successful transaction, and the logs of its receipt. */
export interface LoggedTransaction {
  readonly to: string
  readonly input: Uint8Array
  /** With its signer and its `extraData`, a disclosure also has the reference of the payment. */
  readonly from?: string
  readonly extraData?: Uint8Array | undefined
  readonly logs: readonly {
    readonly address: string
    readonly topics: readonly Uint8Array[]
    readonly data: Uint8Array
  }[]
}

/** A client that only reads. */
export interface HiddenAssetReader extends Pick<HiddenAssetContract, 'read'> {
  at?(address: string): HiddenAssetReader
}

export interface ContractCall {
  readonly signature: string
  readonly values: readonly AbiValue[]
  /** Coins to pay. */
  readonly value?: bigint
}

/** The rules of an asset. */
export interface HiddenAssetVersion {
  /** Version 1 is unsafe, and keeps no records. */
  readonly version: 1 | 2
  /** The block in which the asset was upgraded. 0 if it never was. */
  readonly since: number
}

/**
 * Creates an asset of version 2, whose issuer is the account of the contract. The auditor can read all of its payments.
 * Throws `PRIVACY_OLD_RULES` when the node has no version 2.
 */
export async function createHiddenAsset<TResult>(
  contract: HiddenAssetContract<TResult>,
  asset: string,
  auditor: Uint8Array = new Uint8Array(0),
): Promise<TResult> {
  if (typeof auditor !== 'string') auditor = copyOfArgument(auditor, 'auditor')
  return writeV2(contract, { signature: HiddenSignature.createAsset, values: [asset, auditor] })
}

/** Gives new units to an account. Everyone can see the amount. Only for the issuer. */
export async function issueHiddenAsset<TResult>(
  contract: HiddenAssetContract<TResult>,
  asset: string,
  { to, amount }: { readonly to: string; readonly amount: bigint },
): Promise<TResult> {
  const values = [asset, to, amount]
  return contract.write({ signature: HiddenSignature.issue, values })
}

/** Moves an asset to version 2, with its accounts and balances. Only for the issuer, and after all nodes were updated. */
export async function upgradeHiddenAsset<TResult>(
  contract: HiddenAssetContract<TResult>,
  asset: string,
): Promise<TResult> {
  return writeV2(contract, { signature: 'upgradeAsset(string)', values: [asset] })
}

/** The same for all present and future assets of the group. Only for accounts that may change the system configuration. */
export async function upgradeHiddenGroup<TResult>(
  contract: HiddenAssetContract<TResult>,
): Promise<TResult> {
  return writeV2(contract, { signature: 'upgradeGroup()', values: [] })
}

/** The version of an asset. For a name without an asset, such as `''`, that of the group. */
export async function hiddenAssetVersion(
  contract: HiddenAssetReader,
  asset: string,
): Promise<HiddenAssetVersion> {
  return (await findVersion(contract, asset)) ?? { version: 1, since: 0 }
}

/** Throws `PRIVACY_OLD_RULES`. */
export async function assertVersion2(contract: HiddenAssetReader, asset: string): Promise<void> {
  if ((await hiddenAssetVersion(contract, asset)).version === 2) return
  throw new OldHiddenRulesError(`${asset} has version 1`)
}

/** An older node would report success for a function that it does not have. */
async function writeV2<TResult>(
  contract: HiddenAssetContract<TResult>,
  call: ContractCall,
): Promise<TResult> {
  if ((await findVersion(contract, '')) !== undefined) return contract.write(call)
  throw new OldHiddenRulesError('the node is of an older release')
}

/** `undefined` for an older node. */
async function findVersion(
  contract: HiddenAssetReader,
  asset: string,
): Promise<HiddenAssetVersion | undefined> {
  const found = await readIfKnown(contract, {
    signature: HiddenSignature.versionOf,
    values: [asset],
    outputs: ['uint256', 'uint256'],
  })
  return found && { version: integerOf(found[0]) === 1n ? 1 : 2, since: Number(found[1]) }
}

/** `undefined` for a function that the group does not have, which answers with no output. */
export async function readIfKnown(
  contract: HiddenAssetReader,
  call: Parameters<HiddenAssetReader['read']>[0],
): Promise<readonly DecodedAbiValue[] | undefined> {
  try {
    return await contract.read(call)
  } catch (error) {
    if (isBcosError(error, 'PROTOCOL_INVALID_ABI')) return undefined
    throw error
  }
}

/** The public viewing key of the auditor. */
export async function readAuditor(contract: HiddenAssetReader, asset: string): Promise<Uint8Array> {
  const [, auditor] = await contract.read({
    signature: HiddenSignature.assetOf,
    values: [asset],
    outputs: ['address', 'bytes', 'uint256'],
  })
  return bytesOf(auditor)
}

export interface AccountView {
  readonly viewingKey: Uint8Array
  readonly balance: Uint8Array
  readonly pending: Uint8Array
  readonly payments: bigint
  readonly counter: bigint
  readonly note: Uint8Array
}

/** The viewing key and the encrypted balances of an account. Throws if it is not open. */
export async function readAccount(
  contract: HiddenAssetReader,
  asset: string,
  owner: string,
): Promise<AccountView> {
  const [viewingKey, balance, pending, payments, counter, note] = await contract
    .read({
      signature: 'accountOf(string,address)',
      values: [asset, owner],
      outputs: ['bytes', 'bytes', 'bytes', 'uint256', 'uint256', 'bytes'],
    })
    .catch((error: unknown) => {
      if (isBcosError(error) && hasReason(error, 'unknownAccount'))
        error.message += `: 0x${bareAddress(owner)} has opened none in "${asset}", or there is no such asset`
      throw error
    })
  return {
    viewingKey: bytesOf(viewingKey),
    balance: bytesOf(balance),
    pending: bytesOf(pending),
    payments: integerOf(payments),
    counter: integerOf(counter),
    note: bytesOf(note),
  }
}

export function bytesOf(value: DecodedAbiValue | undefined): Uint8Array {
  return fromHex(String(value))
}

export function integerOf(value: DecodedAbiValue | undefined): bigint {
  return BigInt(String(value))
}

export function bareAddress(address: string): string {
  if (typeof address !== 'string') throw new InvalidPrivacyInputError('address', 'it is no text')
  return address.replace(/^0x/, '').toLowerCase()
}

export function contractAt<T>(contract: { at?(address: string): T }, address: string): T {
  if (contract.at !== undefined) return contract.at(address)
  throw new InvalidPrivacyInputError('contract', 'it lacks the method "at" of NativeContract')
}
