/**
 * The assets in which an account is open, so that its owner finds them all (protocol/hidden-settlement §9). Only accounts
 * that were opened with the extension `ownership` are listed.
 * @module
 */
import { type ByteText, bytesToText, fromHex } from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { hasOwnership } from '../ownership.ts'
import { keyOf } from './asset-records.ts'
import type { AccountId, Tables } from './asset-rows.ts'
import { ACCOUNT_ASSETS } from './settlement-rows.ts'

export function listAsset(call: NativeFrame, [asset, owner]: AccountId): void {
  if (!hasOwnership(call.tables)) return
  const count = assetCount(call, owner)
  ACCOUNT_ASSETS.put(call, `${owner}/${count}`, { value: keyOf(asset) })
  ACCOUNT_ASSETS.put(call, owner, { value: String(count + 1n) })
}

export function assetCount(call: Tables, owner: Address): bigint {
  return BigInt(ACCOUNT_ASSETS.find(call, owner)?.('value') ?? 0)
}

export function assetAt(call: Tables, owner: Address, index: bigint): ByteText {
  const row = ACCOUNT_ASSETS.find(call, `${owner}/${index}`) ?? refuse('unknown asset')
  return bytesToText(fromHex(row('value')))
}
