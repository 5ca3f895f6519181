/**
 * Moves the hidden money of a retired account to its successor.
 * @module
 */
import { hasReason } from '@bcos-ts/common/internal'
import type { HiddenWalletInit } from '../hidden/own-account.ts'
import { HiddenWallet } from '../hidden/wallet.ts'
import { releaseHiddenOffer } from './offers.ts'

type Side<TResult> = Pick<HiddenWalletInit<TResult>, 'contract' | 'viewingKey' | 'auditor'>

/** The contract of `retired` sends in its name. It can be repeated. `locked` stays behind in open offers. */
export async function takeOverHidden<TResult>(
  asset: string,
  retired: Side<TResult>,
  successor: Side<TResult>,
): Promise<{ readonly moved: bigint; readonly locked: bigint | undefined }> {
  const old = new HiddenWallet({ ...retired, asset })
  const next = new HiddenWallet({ ...successor, asset })
  const before = await old.balance()
  // This also fails for a wrong key of the successor, before any money moves.
  await next.balance().catch((error: unknown) => {
    if (!hasReason(error, 'unknownAccount')) throw error
    return next.open()
  })
  if (before.isPaused === true) await old.cancelKeyChange()
  for (const { id, from, state } of before.locked === undefined ? [] : await old.offers())
    if (
      from === `0x${retired.contract.account.address}` &&
      (state === 'expired' || state === 'void')
    )
      await releaseHiddenOffer(successor.contract, id)
  if ((await old.balance()).pending > 0n) await old.collect()
  const { available, locked } = await old.balance()
  if (available > 0n) await old.pay(successor.contract.account.address, available)
  if ((await next.balance()).pending > 0n) await next.collect()
  return { moved: available, locked }
}
