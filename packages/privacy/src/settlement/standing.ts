import { ZERO_ADDRESS } from '@bcos-ts/protocol'
import { HiddenRefusalError } from '../errors.ts'
import { bytesOf, type HiddenAssetReader, readIfKnown } from '../hidden/contract.ts'

/** What the extension `hidden_settlement` knows of an account. The zero address stands for the auditor. */
export interface Standing {
  readonly offers: number
  readonly openOffers: readonly string[]
  readonly keyChanges: number
  /** Empty unless the account is paused. */
  readonly nextKey: Uint8Array
  readonly tallied: number
  readonly tally: Uint8Array
}

/** `undefined` in a group without the extension. */
export async function findStanding(
  contract: HiddenAssetReader,
  asset: string,
  owner: string,
): Promise<Standing | undefined> {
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

export async function readStanding(
  contract: HiddenAssetReader,
  asset: string,
  owner: string,
): Promise<Standing> {
  const standing = await findStanding(contract, asset, owner)
  return standing ?? refuse('the group does not have the extension hidden_settlement')
}

/** Without the extension, its functions report success and do nothing. */
export async function assertSettlement(contract: HiddenAssetReader): Promise<void> {
  await readStanding(contract, '', ZERO_ADDRESS)
}

export function refuse(reason: string): never {
  throw new HiddenRefusalError(reason)
}
