/**
 * Hidden assets that a token or the coin backs (protocol/hidden-settlement §2).
 * @module
 */
import {
  concatBytes,
  copyOfArgument,
  EMPTY_BYTES,
  hasReason,
  isBcosError,
  textToBytes,
} from '@bcos-ts/common/internal'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import { InvalidPrivacyInputError } from '../errors.ts'
import {
  bareAddress,
  contractAt,
  type HiddenAssetContract,
  type HiddenAssetReader,
  integerOf,
  readIfKnown,
} from '../hidden/contract.ts'
import { assertAmount } from '../hidden/invoice.ts'
import type { OwnAccount } from '../hidden/own-account.ts'
import { readBase64 } from '../texts.ts'
import { preparing } from './preparing.ts'
import { assertSettlement, refuse } from './settlement-account.ts'
import { VAULT_CODE } from './vault-data.ts'

const COIN = addressOfNative('balances')

/** What a new asset hides. */
export interface BackedAssetInit {
  /** The address of an ERC-20 token, or `coin`. */
  readonly token: string
  /** The smallest units of the token in one hidden unit. An asset has fewer than 2^64 hidden units. @default 1n */
  readonly unit?: bigint | undefined
  /** The public viewing key of the auditor. Without one, a lost key cannot be recovered. */
  readonly auditor?: Uint8Array | undefined
}

/** What stands behind an asset. Amounts are in the smallest units of the token. */
export interface HiddenBacking {
  readonly vault: string
  /** Its address, or `coin`. Anybody can make a token of any name, so compare the address. */
  readonly token: string
  readonly unit: bigint
  /** What the vault has, and what the hidden supply is worth. `undefined` when token or vault do not answer. */
  readonly reserve: bigint | undefined
  readonly owed: bigint | undefined
  readonly isCovered: boolean
  /** What keeps holders from withdrawing. Absent when neither vault nor token is frozen or has an access list. */
  readonly restrictions?: readonly Restriction[]
}

interface Restriction {
  readonly of: 'vault' | 'token'
  readonly isFrozen: boolean
  /** The accounts on its access list. If there are any, no other account can use it. */
  readonly writers: readonly string[]
}

/** The compiled code of the vault, or of the contract that creates vaults, for a suite. */
export function codeOf(contract: 'HiddenVault' | 'HiddenVaultMaker', suite: string): Uint8Array {
  return textToBytes(readBase64(VAULT_CODE[`${contract} ${suite}`] ?? '') ?? '')
}

/** Creates an asset whose units exist only for deposits, and its vault. The account needs the right to deploy. In an open group, found the committee first: afterwards that needs the node key of a sealer. */
export async function createBackedAsset<TResult>(
  contract: HiddenAssetContract<TResult>,
  asset: string,
  { token, unit = 1n, auditor = EMPTY_BYTES }: BackedAssetInit,
): Promise<TResult> {
  if (typeof auditor !== 'string') auditor = copyOfArgument(auditor, 'auditor')
  if (contract.deploy === undefined)
    throw new InvalidPrivacyInputError('contract', 'it lacks the method "deploy" of NativeContract')
  const values = [asset, auditor, addressOf(token), unit]
  await assertSettlement(contract)
  return contract.deploy((suite) =>
    concatBytes(
      codeOf('HiddenVaultMaker', suite),
      encodeAbi(
        ['bytes', 'string', 'bytes', 'address', 'uint256'],
        [codeOf('HiddenVault', suite), ...values],
      ),
    ),
  )
}

/** `undefined` for an asset that only its issuer's promise backs. The chain has checked the code of the vault. */
export async function hiddenAssetBacking(
  contract: HiddenAssetReader,
  asset: string,
): Promise<HiddenBacking | undefined> {
  const stored = await findVault(contract, asset)
  if (stored === undefined) return undefined
  const restrictions = await restrictionsOf(contract, stored)
  const found = { ...stored, ...(restrictions.length > 0 && { restrictions }) }
  try {
    const call = { signature: 'reserve()', values: [], outputs: ['uint256', 'uint256'] }
    const [reserve = 0n, owed = 0n] = (await contractAt(contract, found.vault).read(call)).map(
      integerOf,
    )
    return { ...found, reserve, owed, isCovered: reserve >= owed }
  } catch (error) {
    if (!isBcosError(error, 'SDK_CALL_FAILED') && !isCancelled(error)) throw error
    return { ...found, reserve: undefined, owed: undefined, isCovered: false }
  }
}

async function restrictionsOf(
  contract: HiddenAssetReader,
  addresses: Pick<HiddenBacking, 'vault' | 'token'>,
): Promise<readonly Restriction[]> {
  const found: Restriction[] = []
  for (const of of addresses.token === 'coin'
    ? (['vault'] as const)
    : (['vault', 'token'] as const)) {
    const values = [addresses[of]]
    const [list] = await contractAt(contract, addressOfNative('permission')).read({
      signature: 'queryPermission(address)',
      values,
      outputs: ['string'],
    })
    const [, status] = await contractAt(contract, addressOfNative('contractLifeCycle')).read({
      signature: 'getStatus(address)',
      values,
      outputs: ['int256', 'string'],
    })
    const [writers, isFrozen] = [
      String(list).match(/0x[\da-f]{40}/g) ?? [],
      String(status).includes('frozen'),
    ]
    if (isFrozen || writers.length > 0) found.push({ of, isFrozen, writers })
  }
  return found
}

/** The code of a token can exceed the time or memory that a node gives to a call. That must not stop an audit. */
export function isCancelled(error: unknown): boolean {
  return isBcosError(error, 'SDK_RPC_ERROR') && hasReason(error, 'callCancelled')
}

/** `undefined` unless a token or the coin backs the asset. */
export async function findVault(
  contract: HiddenAssetReader,
  asset: string,
): Promise<Pick<HiddenBacking, 'vault' | 'token' | 'unit'> | undefined> {
  const call = {
    signature: 'backingOf(string)',
    values: [asset],
    outputs: ['address', 'address', 'uint256'],
  }
  const [vault, token = '', unit = '0'] = (await readIfKnown(contract, call))?.map(String) ?? []
  if (vault === undefined || BigInt(unit) === 0n) return undefined
  return { vault, token: bareAddress(token) === COIN ? 'coin' : token, unit: BigInt(unit) }
}

export async function deposit<TResult>(
  own: OwnAccount<TResult>,
  token: string,
  amount: bigint,
): Promise<TResult> {
  const { contract, asset, owner } = own
  assertAmount(amount)
  await assertSettlement(contract)
  await own.read()
  const backing = (await findVault(contract, asset)) ?? refuse('no token backs this asset')
  const { vault, unit } = backing
  if (addressOf(backing.token) !== addressOf(token))
    refuse(`the asset is backed by ${backing.token}, not by this token`)
  const [call, value] = [{ signature: 'deposit(uint256)', values: [amount] }, amount * unit]
  if (backing.token === 'coin') return contractAt(contract, vault).write({ ...call, value })
  const erc20 = contractAt(contract, token)
  const approve = (most: bigint) =>
    preparing(
      'deposit',
      erc20.write({ signature: 'approve(address,uint256)', values: [vault, most] }),
    )
  const [allowed] = await erc20.read({
    signature: 'allowance(address,address)',
    values: [owner, vault],
    outputs: ['uint256'],
  })
  if (integerOf(allowed) < value) {
    // Some tokens change an allowance only from or to 0.
    if (integerOf(allowed) > 0n) await approve(0n)
    await approve(value)
  }
  return contractAt(contract, vault).write(call)
}

function addressOf(token: string): string {
  const address = token === 'coin' ? COIN : bareAddress(token)
  if (/^[\da-f]{40}$/.test(address)) return address
  throw new InvalidPrivacyInputError('token', 'it is neither an address nor "coin"')
}
