/**
 * Replaces the key of an auditor (protocol/hidden-settlement §5).
 * @module
 */
import { concatBytes, copyOfArgument, EMPTY_BYTES, equalBytes } from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { POINT_BYTES, SCALAR_BYTES } from '../curve/points.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import {
  type HiddenAssetContract,
  type HiddenAssetReader,
  readAuditor,
} from '../hidden/contract.ts'
import { publicViewingKey, secretOf } from '../hidden/keys.ts'
import { changeContext, linked } from './key-ring.ts'
import { KEYS, prove } from './proofs.ts'
import { assertSettlement, readSettlementAccount, refuse } from './settlement-account.ts'

/**
 * As the auditor, agrees to the new key `viewingKey`. It sends nothing, and the result is no secret. With `oldKey`, the
 * new key also reads earlier payments. Throws `PRIVACY_REFUSED`.
 */
export async function createAuditorChange(
  contract: HiddenAssetReader,
  {
    asset,
    viewingKey,
    oldKey,
  }: {
    readonly asset: string
    readonly viewingKey: Uint8Array
    readonly oldKey?: Uint8Array | undefined
  },
): Promise<Uint8Array> {
  viewingKey = copyOfArgument(viewingKey, 'viewingKey')
  if (oldKey !== undefined) oldKey = copyOfArgument(oldKey, 'oldKey')
  const { keyChanges } = await readSettlementAccount(contract, asset, ZERO_ADDRESS)
  const auditor = await readAuditor(contract, asset)
  if (oldKey !== undefined && !equalBytes(publicViewingKey(oldKey), auditor))
    refuse('the old key is not the present key of the auditor')
  const keys = oldKey === undefined ? [viewingKey] : [viewingKey, oldKey]
  const link = linked(oldKey ?? EMPTY_BYTES, viewingKey, auditor)
  const context = changeContext({ asset, owner: ZERO_ADDRESS }, keyChanges, link)
  const statement = concatBytes(...keys.map(publicViewingKey))
  const proof = prove(KEYS, { context, statement }, keys.map(secretOf))
  return concatBytes(publicViewingKey(viewingKey), link, proof)
}

/**
 * Sends the result of `createAuditorChange`. The chain asks for two of three: the creator of the asset as sender, the old
 * key, and `allowHiddenAuditor`. Without the old key, all open offers of the asset become void.
 */
export async function replaceHiddenAuditor<TResult>(
  contract: HiddenAssetContract<TResult>,
  asset: string,
  change: Uint8Array,
): Promise<TResult> {
  change = copyOfArgument(change, 'change')
  const scalars = (change.length - POINT_BYTES) / SCALAR_BYTES
  if (scalars !== 2 && scalars !== 4)
    throw new InvalidPrivacyInputError('change of the auditor', 'it has a wrong length')
  await assertSettlement(contract)
  const proofAt = POINT_BYTES + (scalars === 4 ? SCALAR_BYTES : 0)
  return contract.write({
    signature: 'replaceAuditor(string,bytes,bytes,bytes)',
    values: [
      asset,
      change.slice(0, POINT_BYTES),
      change.slice(POINT_BYTES, proofAt),
      change.slice(proofAt),
    ],
  })
}

/** Votes for a new public key of an auditor, as a member of the committee or as a sealer of a closed group. */
export async function allowHiddenAuditor<TResult>(
  contract: HiddenAssetContract<TResult>,
  asset: string,
  auditor: Uint8Array,
): Promise<TResult> {
  if (typeof auditor !== 'string') auditor = copyOfArgument(auditor, 'auditor')
  await assertSettlement(contract)
  return contract.write({ signature: 'allowAuditor(string,bytes)', values: [asset, auditor] })
}
