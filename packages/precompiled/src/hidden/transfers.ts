/**
 * HiddenTransfers 0x4001 (protocol/hidden-transfers §7): pure functions for tokens and votes in Solidity. Only groups that
 * switch it on in their genesis have it.
 * @module
 */
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { builtIn } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import type { NativeHiddenTransfers } from '../native-hidden-transfers.ts'
import { groupUpgrade } from './asset-versions.ts'

const GAS = { transfer: 100_000, sum: 3000, member: 10_000 } as const
/** The work of each operation, in milliseconds on a slow processor. It counts for the limit of a transaction. */
const WORK = { transfer: 15, sum: 1, member: 1 } as const
const KEY_BYTES = 33
const CREDIT_BYTES = 4 * KEY_BYTES
/** Bytes that a transcript hashes in a millisecond. */
const HASHED_BYTES = 4096
const EMPTY = new Uint8Array(0)

/** Counts work, and fails when the transaction has done too much. Unlike gas, work also counts when the call fails. */
export function chargeWork({ mayWork }: Pick<NativeFrame, 'mayWork'>, ms: number): void {
  if (!mayWork(ms)) refuse('too many proofs in one transaction')
}

export function chargeTransfer(call: NativeFrame): void {
  chargeWork(call, WORK.transfer)
  call.gas.add(GAS.transfer)
}

function chargeSum(call: NativeFrame): void {
  chargeWork(call, WORK.sum)
  call.gas.add(GAS.sum)
}

/** Charges the work of hashing so many bytes. Version 1 hashes any length for free. */
function chargeHashing(call: NativeFrame, bytes: number): void {
  if (bytes < HASHED_BYTES) return
  const ms = Math.floor(bytes / HASHED_BYTES)
  if (groupUpgrade(call) === undefined) call.noteWork?.(ms)
  else chargeWork(call, ms)
}

export function hiddenTransfers(proofs: NativeHiddenTransfers): NativeContract {
  return {
    name: 'HiddenTransfers',
    address: NativeNumber.hiddenTransfers,
    extension: 'hidden_transfers',
    summary: 'Verifies transfers with hidden amounts, and signatures of hidden members of a ring.',
    memory: 'calldata',
    unknown: 'empty',
    functions: [
      builtIn(
        'verifyTransfer(bytes context, bytes statement, bytes proof) view returns (bool isValid, bytes balance, bytes credit)',
        {
          criticalFields: () => [],
          run(call, context, statement, proof) {
            chargeTransfer(call)
            chargeHashing(call, context.length)
            if (!proofs.verifyTransfer({ context, statement, proof }))
              return [false, EMPTY, EMPTY] as const
            return [true, proofs.balanceAfter(statement), proofs.creditOf(statement)] as const
          },
        },
      ),
      builtIn('addEncrypted(bytes first, bytes second) view returns (bytes)', {
        criticalFields: () => [],
        run(call, first, second) {
          chargeSum(call)
          // Version 1 of the hidden assets adds any number of points for the price of four, so later versions refuse longer input.
          const isTooLong = first.length > CREDIT_BYTES && groupUpgrade(call) !== undefined
          if (!isTooLong) call.noteWork?.(WORK.sum * Math.floor(first.length / CREDIT_BYTES))
          const sum = isTooLong ? undefined : proofs.addEncrypted(first, second)
          return sum ?? refuse('not two balances or two credits')
        },
      }),
      builtIn('addCredit(bytes balance, bytes credit) view returns (bytes)', {
        criticalFields: () => [],
        run(call, balance, credit) {
          chargeSum(call)
          return proofs.addCredit(balance, credit) ?? refuse('not a balance and a credit')
        },
      }),
      builtIn('publicCredit(uint256 amount) view returns (bytes)', {
        criticalFields: () => [],
        run(call, amount) {
          chargeSum(call)
          if (amount >= 2n ** 64n) refuse('amounts are below 2^64')
          return proofs.publicCredit(amount)
        },
      }),
      builtIn(
        'verifyRingSignature(bytes scope, bytes ring, bytes message, bytes tag, bytes signature) view returns (bool)',
        {
          criticalFields: () => [],
          run(call, ...[scope, keys, message, tag, signature]) {
            const members = Math.ceil(keys.length / KEY_BYTES)
            chargeWork(call, WORK.sum + WORK.member * members)
            // The scope is hashed twice.
            chargeHashing(call, 2 * scope.length + message.length)
            call.gas.add(GAS.member * members)
            if (keys.length % KEY_BYTES !== 0) return false
            const ring = Array.from({ length: members }, (_, i) =>
              keys.subarray(KEY_BYTES * i, KEY_BYTES * (i + 1)),
            )
            return proofs.verifyRingSignature({ scope, ring, message, tag, signature })
          },
        },
      ),
    ],
  }
}
