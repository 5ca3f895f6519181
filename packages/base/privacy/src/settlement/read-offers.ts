import { isHex } from '@bcos-ts/common/internal'
import { AT, pointsOf, recordedAmountsOf } from '@bcos-ts/protocol/internal/hidden'
import { InvalidPrivacyInputError } from '../errors.ts'
import { type PaymentReader, readAmount } from '../hidden/audit.ts'
import { bareAddress, bytesOf, type HiddenAssetReader } from '../hidden/contract.ts'
import { type BlockRange, roleOf } from '../hidden/records.ts'
import { type KeyHolder, type KeyRing, readKeyRing } from './key-ring.ts'
import { readSettlementAccount, refuse } from './settlement-account.ts'
import { describeTerms } from './terms.ts'

const STATES = ['open', 'expired', 'void', 'settled', 'released'] as const

/** A hidden payment that waits, or has waited, for a delivery. */
export interface HiddenOffer {
  readonly id: string
  /**
   * At the time of the latest block. `void`: the receiver or the auditor has replaced a key. An offer that is expired or
   * void keeps its money until somebody calls `releaseHiddenOffer`.
   */
  readonly state: 'open' | 'expired' | 'void' | 'settled' | 'released'
  readonly from: string
  readonly to: string
  /** `undefined` when the offer is not for this key. */
  readonly amount: bigint | undefined
  /** Milliseconds since 1970. */
  readonly expiresAt: number
  readonly contract: string
  /** The delivery for people, without the id: `sell(0x…, 7)`. */
  readonly call: string
  readonly blockNumber: number
  /** The block that has settled or released it, or 0. */
  readonly endBlock: number
}

/** An offer as the chain stores it, with its amount still encrypted. */
export interface StoredOffer {
  readonly offer: Omit<HiddenOffer, 'amount'>
  /** As bytes, because different ones can give the same text. */
  readonly asset: Uint8Array
  readonly terms: Uint8Array
  readonly statement: Uint8Array
  readonly amounts: Uint8Array
}

/** Throws if no offer has this id. */
export async function readOffer(contract: HiddenAssetReader, given: string): Promise<StoredOffer> {
  if (!isHex(bareAddress(given), 32))
    throw new InvalidPrivacyInputError('id of an offer', 'it does not have 64 hexadecimal digits')
  const id = `0x${bareAddress(given)}`
  const [state, asset, to, , points, bytes, block, endBlock] = await contract.read({
    signature: 'offerOf(bytes32)',
    values: [id],
    outputs: ['string', 'bytes', 'address', 'bytes32', 'bytes', 'bytes', 'uint256', 'uint256'],
  })
  const [statement, terms] = [bytesOf(points), bytesOf(bytes)]
  const offer = {
    id,
    state: STATES.find((one) => one === state) ?? refuse('no offer has this id'),
    from: id.slice(0, 42),
    to: String(to),
    ...describeTerms(terms),
    blockNumber: Number(block),
    endBlock: Number(endBlock),
  }
  return {
    offer,
    asset: bytesOf(asset),
    terms,
    statement,
    amounts: recordedAmountsOf(statement),
  }
}

/** The ids of the offers that an account has made or got, newest first. */
export async function* offerIds(
  contract: HiddenAssetReader,
  asset: string,
  owner: string,
): AsyncGenerator<string> {
  const { offers } = await readSettlementAccount(contract, asset, owner)
  for (let index = offers - 1; index >= 0; index--) {
    const call = { signature: 'offerAt(string,address,uint256)', values: [asset, owner, index] }
    yield String((await contract.read({ ...call, outputs: ['bytes32'] }))[0])
  }
}

/** `undefined` if the ring lacks the key of this reader. */
export function amountOf(
  { statement, amounts }: StoredOffer,
  keys: KeyRing,
  reader: PaymentReader,
): bigint | undefined {
  const key = keys.secretFor(pointsOf(statement, AT[reader]))
  return key && readAmount(amounts, key, reader)
}

export async function ownOffers(
  contract: HiddenAssetReader,
  holder: KeyHolder,
  { fromBlock = 0, toBlock = Infinity }: BlockRange,
): Promise<readonly HiddenOffer[]> {
  const keys = await readKeyRing(contract, holder)
  const offers: HiddenOffer[] = []
  for await (const id of offerIds(contract, holder.asset, holder.owner)) {
    const stored = await readOffer(contract, id)
    const { offer } = stored
    if (offer.blockNumber < fromBlock) break
    if (offer.blockNumber <= toBlock)
      offers.push({ ...offer, amount: amountOf(stored, keys, roleOf(offer, holder.owner)) })
  }
  return offers.toReversed()
}
