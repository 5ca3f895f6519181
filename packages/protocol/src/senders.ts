import { toHex } from '@bcos-ts/common'
import type {
  CryptoSuite,
  SignatureBatch,
  SignatureBatches,
  SignedBatch,
} from '@bcos-ts/common/crypto'
import { AddressMemo } from './address-memo.ts'
import { Transaction } from './transaction.ts'

const PUBLIC_KEY_BYTES = 64

/** Finds missing senders of transactions, on all available cores. */
export async function recoverSenders(
  transactions: readonly Transaction[],
  batches: SignatureBatches,
): Promise<void> {
  const open = transactions.filter(({ isSenderKnown }) => !isSenderKnown)
  if (open.length === 0) return
  const signers = await batches.recover(batchOf(open))
  for (const [i, transaction] of open.entries()) transaction.adoptSender(signers, i)
}

/** A transaction and the public key of its claimed signer: X || Y, 64 bytes. */
export interface SignerClaim {
  readonly transaction: Transaction
  readonly signer: Uint8Array
}

/** The claims as a batch. To verify a signature with a known key is cheaper than to recover the key. */
export function batchOfClaims(claims: readonly SignerClaim[]): SignedBatch {
  const publicKeys = new Uint8Array(PUBLIC_KEY_BYTES * claims.length)
  for (const [i, { signer }] of claims.entries()) publicKeys.set(signer, PUBLIC_KEY_BYTES * i)
  return { ...batchOf(claims.map(({ transaction }) => transaction)), publicKeys }
}

/**
 * Sets the senders of transactions with a true claim, for which `valid` of {@link batchOfClaims} is 1. Transactions
 * with a false claim stay unchanged and are returned.
 */
export function adoptClaims<T extends SignerClaim>(
  claims: readonly T[],
  { publicKeys, valid }: { readonly publicKeys: Uint8Array; readonly valid: Uint8Array },
  suite: CryptoSuite,
): readonly T[] {
  const addresses = addressesOfKeys(suite)
  return claims.filter(({ transaction }, i) => {
    if (valid[i] !== 1) return true
    transaction.adoptVerifiedSender(addresses.at(publicKeys, PUBLIC_KEY_BYTES * i))
    return false
  })
}

const memos = new WeakMap<CryptoSuite, AddressMemo>()

function addressesOfKeys(suite: CryptoSuite): AddressMemo {
  const memo =
    memos.get(suite) ?? new AddressMemo(PUBLIC_KEY_BYTES, (key) => toHex(suite.address(key)))
  memos.set(suite, memo)
  return memo
}

function batchOf(transactions: readonly Transaction[]): SignatureBatch {
  const signatureBytes = transactions[0]?.signature.length ?? 0
  const digests = Transaction.signingHashes(transactions)
  const signatures = new Uint8Array(signatureBytes * transactions.length)
  for (const [i, transaction] of transactions.entries()) {
    transaction.writeSignature(signatures, signatureBytes * i)
  }
  return { count: transactions.length, digests, signatures }
}
