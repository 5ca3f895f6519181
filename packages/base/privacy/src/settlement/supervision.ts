/**
 * Who audits an asset, and which auditor its group requires (protocol/hidden-settlement §5).
 * @module
 */
import { concatBytes, equalBytes, to0x } from '@bcos-ts/common'
import { copyOfArgument } from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { POINT_BYTES, pointsOf } from '@bcos-ts/protocol/internal/hidden'
import { InvalidPrivacyInputError } from '../errors.ts'
import {
  bytesOf,
  type HiddenAssetContract,
  type HiddenAssetReader,
  readAuditor,
  readIfKnown,
} from '../hidden/contract.ts'
import { readKeyChanges } from './key-ring.ts'
import { refuse } from './settlement-account.ts'

/** The auditor of an asset. */
export interface HiddenAuditor {
  /** Its public viewing key. */
  readonly key: Uint8Array
  /** The latest block in which the auditor was replaced without the agreement of its old key. */
  readonly replacedIn: number | undefined
  /** The key that the group requires instead. Until the asset has it, its units can only be withdrawn. */
  readonly requiredInstead: Uint8Array | undefined
}

/** Tells who reads the payments of an asset, and whether its holders should check that. */
export async function hiddenAssetAuditor(
  contract: HiddenAssetReader,
  asset: string,
): Promise<HiddenAuditor> {
  const key = await readAuditor(contract, asset)
  const changes = await readKeyChanges(contract, { asset, owner: ZERO_ADDRESS })
  const accepted = (await requiredHiddenAuditors(contract)) ?? []
  return {
    key,
    replacedIn: changes?.find(({ link }) => link.length === 0)?.blockNumber,
    requiredInstead: accepted.some((one) => equalBytes(one, key)) ? undefined : accepted[0],
  }
}

/**
 * The key that the group requires as auditor, and then the earlier ones that an asset may keep. The list is empty if it
 * requires none, and `undefined` in a group without the extension `ownership`.
 */
export async function requiredHiddenAuditors(
  contract: HiddenAssetReader,
): Promise<readonly Uint8Array[] | undefined> {
  const found = await readIfKnown(contract, {
    signature: 'requiredAuditors()',
    values: [],
    outputs: ['bytes'],
  })
  const keys = found && bytesOf(found[0])
  return keys && Array.from({ length: keys.length / POINT_BYTES }, (_, at) => pointsOf(keys, at))
}

/**
 * Votes that every asset of the group must have this public key as its auditor. An empty key ends that. Assets may keep
 * the keys that the group has required before, unless `endsEarlierKeys` is set. Throws `PRIVACY_REFUSED`.
 */
export async function requireHiddenAuditor<TResult>(
  contract: HiddenAssetContract<TResult>,
  auditor: Uint8Array,
  { endsEarlierKeys = false }: { readonly endsEarlierKeys?: boolean } = {},
): Promise<TResult> {
  const key = copyOfArgument(auditor, 'auditor')
  if (key.length !== 0 && key.length !== POINT_BYTES)
    throw new InvalidPrivacyInputError('auditor', 'a public viewing key has 33 bytes')
  const earlier =
    (await requiredHiddenAuditors(contract)) ??
    refuse('the group does not have the extension ownership')
  const kept =
    endsEarlierKeys || key.length === 0 ? [] : earlier.filter((one) => !equalBytes(one, key))
  return contract.write({ signature: 'requireAuditor(bytes)', values: [concatBytes(key, ...kept)] })
}

/** Throws `PRIVACY_REFUSED` unless each key from the trusted one to the present one has agreed to the next. */
export async function assertLinked(
  contract: HiddenAssetReader,
  asset: string,
  { trusted, present }: Readonly<Record<'trusted' | 'present', Uint8Array>>,
): Promise<void> {
  let key = present
  for (const { oldKey, newKey, link } of (await readKeyChanges(contract, {
    asset,
    owner: ZERO_ADDRESS,
  })) ?? []) {
    if (!equalBytes(newKey, key)) continue
    if (link.length === 0) break
    if (equalBytes(oldKey, trusted)) return
    key = oldKey
  }
  refuseAuditor(asset, present)
}

/** Throws `PRIVACY_REFUSED` if the auditor of the asset was ever replaced without the agreement of its old key. */
export async function assertAlwaysLinked(
  contract: HiddenAssetReader,
  asset: string,
  present: Uint8Array,
): Promise<void> {
  const changes = await readKeyChanges(contract, { asset, owner: ZERO_ADDRESS })
  if (changes?.some(({ link }) => link.length === 0) === true) refuseAuditor(asset, present)
}

function refuseAuditor(asset: string, present: Uint8Array): never {
  return refuse(
    `the auditor of ${asset} is ${to0x(present)}, to which the auditor of this wallet has not agreed; check that key and pass it to acceptAuditor, or withdraw`,
  )
}
