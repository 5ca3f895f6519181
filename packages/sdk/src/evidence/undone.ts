/**
 * A refused CREATE undoes the earlier writes of its transaction and keeps their events (protocol/contracts-on-2x §1). A
 * receipt does not show that, so the export asks the node, and the verifier looks for the gas that it burns.
 * @module
 */
import { isBcosError, recordOf } from '@bcos-ts/common'
import { TX_GAS_LIMIT_DEFAULT } from '@bcos-ts/protocol'
import { INDEX_METHODS } from '@bcos-ts/protocol/ports'
import type { Client } from '../client/client.ts'
import type { TracedCall } from '../json/trace.ts'
import { NATIVE } from './contents.ts'
import type { EvidenceSummary } from './format.ts'

/** Errors of a traced frame that the permissions of its origin cause. */
const REFUSALS: ReadonlySet<string | undefined> = new Set(['permission denied', 'account frozen'])

/**
 * Whether a refused CREATE can have happened. A failed transaction is undone completely. The sender of a successful
 * creation may create. Native contracts run no code, and the extension `ethereum` undoes nothing.
 */
export function canHaveUndoneWrites(summary: EvidenceSummary, hasEthereum: boolean): boolean {
  const { status, isCreation, contract, group } = summary
  return status === 0 && !isCreation && !NATIVE.test(contract) && group !== null && !hasEthereum
}

/**
 * A refused CREATE burns 63/64 of the gas of its call. Less gas proves nothing: a caller can give that call little gas,
 * and gets all of it back when the call runs out.
 */
export function hasBurntItsGas(gasUsed: bigint, genesisLimit: bigint | undefined): boolean {
  return [genesisLimit, BigInt(TX_GAS_LIMIT_DEFAULT)].some(
    (limit) => limit !== undefined && gasUsed <= limit && 32n * gasUsed >= 31n * limit,
  )
}

/** What the node knows; `undefined` when it cannot execute the transaction again and its index has no mark. */
export async function findUndoneWrites(client: Client, hash: string): Promise<boolean | undefined> {
  const listed = await client
    .request(INDEX_METHODS.transactions, { transaction: hash })
    .catch(unlessRefused)
  const { items } = recordOf(listed)
  if (Array.isArray(items) && items.some((one) => recordOf(one)['hasUndoneWrites'] === true)) {
    return true
  }
  const trace = await client.getTransactionTrace(hash).catch(unlessRefused)
  if (trace === undefined || !('call' in trace)) return undefined
  const refused = refusedCreations(trace.call)
  if (refused.length === 0) return false
  // With the extension, a refused creation uses no gas and has a reason. A group may have switched it on after this block.
  const isOf2x = refused.some(({ gasUsed, output }) => gasUsed > 0n || output.length === 0)
  return isOf2x || (await client.getEthereumChainId()) === undefined
}

function refusedCreations({ calls }: TracedCall): readonly TracedCall[] {
  return calls.flatMap((call) =>
    call.type.startsWith('CREATE') && REFUSALS.has(call.error) ? [call] : refusedCreations(call),
  )
}

/** C++ nodes have neither an index nor traces. */
function unlessRefused(error: unknown): undefined {
  if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
  return undefined
}
