import { toHex } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type {
  CryptoSuite,
  SignatureBatch,
  SignatureBatches,
  SignedBatch,
  Signers,
} from '@bcos-ts/common/internal/crypto'
import { AddressMemo } from './address-memo.ts'
import { ADDRESS_BYTES, PUBLIC_KEY_BYTES } from './codec/transaction-items.ts'
import { Transaction } from './transaction.ts'

const senderTexts = new AddressMemo(ADDRESS_BYTES, toHex)

/** Finds missing senders of transactions, on all available cores. */
export async function recoverSenders(
  transactions: readonly Transaction[],
  batches: SignatureBatches,
): Promise<void> {
  const open = transactions.filter(lacksSender)
  if (open.length > 0) adoptRecovered(open, await batches.recover(signatureBatchOf(open)))
}

/** The same on this thread. One by one, each signature would cost at least twice as much. */
export function recoverSendersNow(transactions: readonly Transaction[], suite: CryptoSuite): void {
  const open = transactions.filter(lacksSender)
  if (open.length > 1 && suite.recoverMany !== undefined)
    adoptRecovered(open, suite.recoverMany(signatureBatchOf(open)))
  else for (const transaction of open) transaction.sender(suite)
}

const lacksSender = ({ isSenderKnown }: Transaction): boolean => !isSenderKnown

function adoptRecovered(open: readonly Transaction[], signers: Signers): void {
  const senderOf = senderTexts.inBatch(signers.addresses)
  const keys = new Uint8Array(signers.publicKeys)
  open.forEach((transaction, i) => {
    if (signers.valid[i] !== 1) return transaction.adoptSender(signers, i)
    transaction.adoptVerifiedSender(senderOf(i))
    transaction.keepSigner(keys, PUBLIC_KEY_BYTES * i)
  })
}

/** A transaction and the public key of its claimed signer: X || Y, 64 bytes. */
export interface SignerClaim {
  readonly transaction: Transaction
  readonly signer: Uint8Array
}

/** The claims as a batch. To verify a signature with a known key is cheaper than to recover the key. */
export function batchOfClaims(claims: readonly SignerClaim[]): SignedBatch {
  const publicKeys = new Uint8Array(PUBLIC_KEY_BYTES * claims.length)
  for (const [i, { signer }] of claims.entries())
    publicKeys.set(bytesArgument(signer, 'signer', PUBLIC_KEY_BYTES), PUBLIC_KEY_BYTES * i)
  return { ...signatureBatchOf(claims.map(({ transaction }) => transaction)), publicKeys }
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
  publicKeys = bytesArgument(publicKeys, 'publicKeys')
  valid = bytesArgument(valid, 'valid')
  adoptSigners(
    claims.map(({ transaction }) => transaction),
    { publicKeys, valid },
    suite,
  )
  return claims.filter((_, i) => valid[i] !== 1)
}

/** Sets the senders of those transactions whose signatures were verified with these keys. */
export function adoptSigners(
  transactions: readonly Transaction[],
  { publicKeys, valid }: { readonly publicKeys: Uint8Array; readonly valid: Uint8Array },
  suite: CryptoSuite,
): void {
  const senderOf = addressesOfKeys(suite).inBatch(publicKeys)
  transactions.forEach((transaction, i) => {
    if (valid[i] === 1) transaction.adoptVerifiedSender(senderOf(i))
  })
}

const memos = new WeakMap<CryptoSuite, AddressMemo>()

function addressesOfKeys(suite: CryptoSuite): AddressMemo {
  const memo =
    memos.get(suite) ?? new AddressMemo(PUBLIC_KEY_BYTES, (key) => toHex(suite.address(key)))
  memos.set(suite, memo)
  return memo
}

/** The signatures of transactions, and what they sign. */
export function signatureBatchOf(transactions: readonly Transaction[]): SignatureBatch {
  const digests = Transaction.signingHashes(transactions)
  return { count: transactions.length, digests, signatures: Transaction.signatures(transactions) }
}
