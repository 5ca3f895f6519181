/**
 * A refused CREATE undoes the earlier writes of its transaction and keeps their events (protocol/contracts-on-2x §1). A
 * receipt does not show that, so the export asks the node, and the verifier looks for the gas that it burns.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { TX_GAS_LIMIT_DEFAULT } from '@bcos-ts/protocol/internal'
import { firstInstruction } from '@bcos-ts/protocol/internal/abi'
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type { Client } from '../client/client.ts'
import type { TracedCall } from '../json/trace.ts'
import { NATIVE } from './contents.ts'
import type { EvidenceSummary } from './format.ts'

export const REBUILD =
  'Run "bcos-ts index rebuild" on the exporting node, with its index switched on, and export the file again'

/** Errors of a traced frame that the permissions of its origin cause. */
const REFUSALS: ReadonlySet<string | undefined> = new Set(['permission denied', 'account frozen'])

/**
 * Whether a refused CREATE can have undone writes of this transaction. It cannot in a failed transaction, which is undone completely; in a
 * successful creation, whose sender may create; in a call of a native contract, which runs no code unless it acts for a successor; or with
 * the extension `ethereum`, where a refusal undoes nothing. Nor can it if there is a log `HiddenPayment`, the only log of its contract with
 * one topic: a refused CREATE would have emptied or prevented that log.
 */
export function canHaveUndoneWrites(summary: EvidenceSummary, hasEthereum: boolean): boolean {
  const { status, isCreation, contract, group, events } = summary
  if (events.some((one) => one.contract === `0x${HIDDEN_ASSET_ADDRESS}` && one.topics.length === 1))
    return false
  const runsCode = !NATIVE.test(contract) || contract === `0x${SUCCESSORS_ADDRESS}`
  return status === 0 && !isCreation && runsCode && group !== null && !hasEthereum
}

/**
 * Whether a transaction has used nearly all its gas, as after a refused CREATE, which burns 63/64 of the gas of its call. Less gas proves
 * nothing: a caller can give that call little gas, and gets all of it back when the call runs out.
 */
export function hasBurntItsGas(gasUsed: bigint, genesisLimit: bigint | undefined): boolean {
  return [genesisLimit, BigInt(TX_GAS_LIMIT_DEFAULT)].some(
    (limit) => limit !== undefined && gasUsed <= limit && 32n * gasUsed >= 31n * limit,
  )
}

/**
 * What the node knows about writes that a refused CREATE has undone. `possible`: it has not seen the execution, the group could refuse a
 * CREATE, and the events depend on code that can run one. `unknown`: it says that it cannot tell. `undefined`: it has no such methods, as a
 * C++ node.
 */
export type UndoneWrites = 'found' | 'none' | 'possible' | 'unknown' | undefined

export async function findUndoneWrites(
  client: Client,
  { transactionHash: transaction, contract, events }: EvidenceSummary,
): Promise<UndoneWrites> {
  const listed = await client.index.transactions({ transaction }).catch(unlessRefused)
  const [item] = listed?.items ?? []
  if (item?.hasUndoneWrites === true) return 'found'
  const trace = await client.getTransactionTrace(transaction).catch(unlessRefused)
  if (trace !== undefined && 'call' in trace)
    return (await hasRefusalOf2x(client, trace.call)) ? 'found' : 'none'
  if (item === undefined) return trace === undefined ? undefined : 'unknown'
  if (listed?.gaps?.some(({ kind }) => kind === 'undone') !== true) return 'none'
  const isDirect = events.every((event) => event.contract === contract)
  return isDirect && !hasCreate(await client.getCode(contract)) ? 'unknown' : 'possible'
}

const [CREATE, CREATE2] = [0xf0, 0xf5]

const hasCreate = (code: Uint8Array): boolean =>
  firstInstruction(code, [CREATE, CREATE2]) !== undefined

async function hasRefusalOf2x(client: Client, call: TracedCall): Promise<boolean> {
  const refused = refusedCreations(call)
  if (refused.length === 0) return false
  // With the extension `ethereum`, a refused creation uses no gas and has a reason. A group may have switched it on after this block.
  const isOf2x = refused.some(({ gasUsed, output }) => gasUsed > 0n || output.length === 0)
  return isOf2x || (await client.getEthereumChainId()) === undefined
}

function refusedCreations({ calls }: TracedCall): readonly TracedCall[] {
  return calls.flatMap((call) =>
    call.type.startsWith('CREATE') && REFUSALS.has(call.error) ? [call] : refusedCreations(call),
  )
}

/** Turns a refusal of the node into `undefined`, because C++ nodes have neither an index nor traces. */
function unlessRefused(error: unknown): undefined {
  if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
  return undefined
}
