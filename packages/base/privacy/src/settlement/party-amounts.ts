/**
 * Reads listed payments as their payer or receiver. The index has only the points of the auditor, so this needs the receipts.
 * @module
 */
import { AT, pointsOf } from '@bcos-ts/protocol/internal/hidden'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { readAmount } from '../hidden/audit.ts'
import { type HiddenAssetReader, type LoggedTransaction, readAccount } from '../hidden/contract.ts'
import { type KeyRing, readKeyRing } from './key-ring.ts'
import { isLogOf, type LoggedPayment, paymentsIn } from './logged-payments.ts'

const RECEIPTS_AT_ONCE = 16

interface Access {
  readonly viewingKey: Uint8Array
  readonly receiptOf: (hash: string) => Promise<LoggedTransaction | undefined>
}

/** The amounts that the key reads, also through the keys that it has replaced. */
export async function partyAmounts(
  contract: HiddenAssetReader,
  transfers: readonly IndexedTransfer[],
  { viewingKey, receiptOf }: Access,
): Promise<ReadonlyMap<IndexedTransfer, bigint | undefined>> {
  const rings = new Map<string, KeyRing>()
  const read = async ({ payment, keys, amounts }: LoggedPayment, reader: 'sender' | 'receiver') => {
    const { asset } = payment
    const owner = reader === 'sender' ? payment.from : payment.to
    const ring =
      rings.get(owner + asset) ?? (await readKeyRing(contract, { asset, owner, viewingKey }))
    rings.set(owner + asset, ring)
    const key =
      keys === undefined
        ? (await readAccount(contract, asset, owner)).viewingKey
        : pointsOf(keys, AT[reader])
    const secret = ring.secretFor(key)
    return secret && readAmount(amounts, secret, reader)
  }
  const found = new Map<IndexedTransfer, bigint | undefined>()
  let receipts: readonly (LoggedTransaction | undefined)[] = []
  for (const [at, transfer] of transfers.entries()) {
    if (at % RECEIPTS_AT_ONCE === 0)
      receipts = await Promise.all(
        transfers.slice(at, at + RECEIPTS_AT_ONCE).map((one) => receiptOf(one.transactionHash)),
      )
    const receipt = receipts[at % RECEIPTS_AT_ONCE]
    const logged =
      receipt &&
      paymentsIn(receipt).find((one) => isLogOf(one, { encryptedAmount: '', ...transfer }))
    found.set(
      transfer,
      logged && ((await read(logged, 'sender')) ?? (await read(logged, 'receiver'))),
    )
  }
  return found
}
