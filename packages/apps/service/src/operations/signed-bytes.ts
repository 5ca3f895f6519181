/**
 * Helpers for the signed transaction that the journal stores with an operation.
 * @module
 */
import { Buffer } from 'node:buffer'
import { randomInt } from 'node:crypto'
import { to0x } from '@bcos-ts/common'
import { Transaction } from '@bcos-ts/protocol'
import type { Group } from '../chain/group.ts'
import type { SignedBytes } from './step.ts'

/** The gas limit and the gas price of the service's transactions. */
export const GAS = 300_000_000n

/** Returns the fields that an operation stores for its signed transaction. */
export function bytesOf(
  { raw, hash }: Transaction,
  { taken, result, validUntilMs, journal }: Omit<SignedBytes, 'raw' | 'transaction'>,
): SignedBytes {
  return {
    raw: Buffer.from(raw).toString('base64'),
    transaction: to0x(hash),
    taken,
    result,
    validUntilMs,
    journal,
  }
}

/**
 * Signs a transaction, given in Base64, again with another gas price. That changes its hash but not its nonce or block
 * limit, so at most one of the two executes. The price is not charged. Returns `undefined` if the member no longer has
 * the signing key.
 */
export async function withOtherGasPrice(
  group: Group,
  raw: string,
): Promise<Transaction | undefined> {
  const old = new Transaction(Buffer.from(raw, 'base64'), group.suite)
  const account = await group.keys.accountAt(`0x${old.sender(group.suite)}`, group.suite)
  const { nonce, gas, blockLimit, value, chainId, groupId, to, data, extraData } = old
  const gasPrice = GAS + BigInt(randomInt(2 ** 32))
  return account?.sign({
    nonce,
    gasPrice,
    gas,
    blockLimit,
    value,
    chainId,
    groupId,
    to,
    data,
    extraData,
  })
}
