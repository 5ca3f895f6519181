import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { HiddenRefusalError } from '../errors.ts'
import { bytesOf, type HiddenAssetReader, readIfKnown } from '../hidden/contract.ts'

/** What the extension `hidden_settlement` knows of an account. The zero address stands for the auditor. */
export interface SettlementAccount {
  /** The number of offers that the account has made or received. */
  readonly offers: number
  readonly openOffers: readonly string[]
  readonly keyChanges: number
  /** The viewing key that the account has announced. The account is paused while this is not empty. */
  readonly nextKey: Uint8Array
  /** The number of records that `tally` covers. */
  readonly tallied: number
  /** The sum of the auditor's handles for each key of the auditor, with which the auditor proves the balance after a lost key. */
  readonly tally: Uint8Array
}

/** Resolves with `undefined` in a group without the extension. */
export async function findSettlementAccount(
  contract: HiddenAssetReader,
  asset: string,
  owner: string,
): Promise<SettlementAccount | undefined> {
  const found = await readIfKnown(contract, {
    signature: 'standingOf(string,address)',
    values: [asset, owner],
    outputs: ['uint256', 'bytes', 'uint256', 'bytes', 'uint256', 'bytes'],
  })
  if (found === undefined) return undefined
  const [offers, open, keyChanges, nextKey, tallied, tally] = found
  return {
    offers: Number(offers),
    openOffers: (String(open).match(/[\da-f]{64}/g) ?? []).map((id) => `0x${id}`),
    keyChanges: Number(keyChanges),
    nextKey: bytesOf(nextKey),
    tallied: Number(tallied),
    tally: bytesOf(tally),
  }
}

export async function readSettlementAccount(
  contract: HiddenAssetReader,
  asset: string,
  owner: string,
): Promise<SettlementAccount> {
  const settlement = await findSettlementAccount(contract, asset, owner)
  return settlement ?? refuse('the group does not have the extension hidden_settlement')
}

/** Throws in a group without the extension. There, a call of one of its functions would report success and do nothing. */
export async function assertSettlement(contract: HiddenAssetReader): Promise<void> {
  await readSettlementAccount(contract, '', ZERO_ADDRESS)
}

export function refuse(reason: string): never {
  throw new HiddenRefusalError(reason)
}
