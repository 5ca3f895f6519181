/**
 * All that an auditor can learn of an asset.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { HiddenAssetReader } from '../hidden/contract.ts'
import {
  auditHiddenAsset,
  type HiddenAudit,
  type HiddenRecord,
  readHolders,
  type RecordMemory,
} from '../hidden/records.ts'
import { type KeyRing, readKeyChanges, readKeyRing } from './key-ring.ts'
import { amountOf, type HiddenOffer, offerIds, readOffer } from './read-offers.ts'
import { hiddenAssetBacking, type HiddenBacking } from './vault.ts'

const NOBODY = `0x${ZERO_ADDRESS}`
const NO_MEMO = `0x${'0'.repeat(64)}`

/** A record, or something that has moved no money between accounts. */
export interface HiddenEvent extends Omit<HiddenRecord, 'kind'> {
  /** `key`, `recovery` and `auditor` are changes of a viewing key. */
  readonly kind:
    | HiddenRecord['kind']
    | 'deposit'
    | 'settlement'
    | 'offer'
    | 'release'
    | 'key'
    | 'recovery'
    | 'auditor'
  /** Whether `amount` has changed its owner. Add up only these. */
  readonly isMovement: boolean
  /** The delivery of an offer, or the new public key. */
  readonly detail?: string
}

/** The result of `reportHiddenAsset`. */
export interface HiddenReport {
  /** By block. */
  readonly events: readonly HiddenEvent[]
  /** At present. `undefined` when no token backs the asset. */
  readonly backing: HiddenBacking | undefined
  /** Whether the group has the extension `hidden_settlement`. */
  readonly hasSettlement: boolean
  /** False for a replaced key too, which still reads the payments of its time. */
  readonly isAuditor: boolean
}

/** The records of `auditHiddenAsset` with deposits and settlements told apart, offers, changes of keys, and the reserve. */
export async function reportHiddenAsset(
  contract: HiddenAssetReader,
  audit: HiddenAudit & { readonly hasOnlyMovements?: boolean; readonly memory?: RecordMemory },
): Promise<HiddenReport> {
  const { asset, fromBlock = 0 } = audit
  const keys = await readKeyRing(contract, { ...audit, owner: ZERO_ADDRESS })
  const { hasSettlement } = keys
  const { holders = [], lastBlock = Infinity } = hasSettlement
    ? await readHolders(contract, asset)
    : {}
  const toBlock = Math.min(audit.toBlock ?? Infinity, lastBlock)
  const backing = await hiddenAssetBacking(contract, asset)
  const isWanted = (block: number): boolean => fromBlock <= block && block <= toBlock
  const events: HiddenEvent[] = []
  for (const owner of [NOBODY, ...holders])
    if (hasSettlement && audit.hasOnlyMovements !== true)
      for await (const one of eventsOf(contract, { asset, owner, keys, isWanted })) events.push(one)
  for (const record of await auditHiddenAsset(contract, { ...audit, toBlock }))
    events.push(await eventOf(contract, record, backing !== undefined))
  return {
    events: events.toSorted((a, b) => a.blockNumber - b.blockNumber),
    backing,
    hasSettlement,
    isAuditor: keys.secretFor() !== undefined,
  }
}

async function eventOf(
  contract: HiddenAssetReader,
  record: HiddenRecord,
  isBacked: boolean,
): Promise<HiddenEvent> {
  const event = { ...record, isMovement: true }
  if (isBacked && record.kind === 'issue') return { ...event, kind: 'deposit' }
  if (record.offer === undefined) return event
  const { offer } = await readOffer(contract, record.offer)
  return { ...event, kind: 'settlement', detail: deliveryOf(offer) }
}

interface Search {
  readonly asset: string
  readonly owner: string
  readonly keys: KeyRing
  readonly isWanted: (block: number) => boolean
}

/** The changes of an account's key, and the offers that it has made. */
async function* eventsOf(
  contract: HiddenAssetReader,
  { asset, owner, keys, isWanted }: Search,
): AsyncGenerator<HiddenEvent> {
  const own = { asset, from: owner, to: NOBODY, memo: NO_MEMO, amount: 0n, isMovement: false }
  for (const { blockNumber, newKey, link } of (await readKeyChanges(contract, { asset, owner })) ??
    []) {
    const kind = owner === NOBODY ? 'auditor' : link.length === 0 ? 'recovery' : 'key'
    if (isWanted(blockNumber)) yield { ...own, kind, blockNumber, detail: to0x(newKey) }
  }
  for await (const id of offerIds(contract, asset, owner)) {
    if (!id.startsWith(owner)) continue
    const stored = await readOffer(contract, id)
    const { to, state, blockNumber, endBlock } = stored.offer
    const event = () => ({
      ...own,
      to,
      offer: id,
      amount: amountOf(stored, keys, 'auditor'),
      detail: deliveryOf(stored.offer),
    })
    if (isWanted(blockNumber)) yield { ...event(), kind: 'offer', blockNumber }
    if (state === 'released' && isWanted(endBlock))
      yield { ...event(), kind: 'release', blockNumber: endBlock }
  }
}

function deliveryOf({ contract, call }: Pick<HiddenOffer, 'contract' | 'call'>): string {
  return `${contract}.${call}`
}
