/**
 * The parts that a program brings to a node. They are the default export of a module, which every thread of the node
 * imports.
 *
 * @example
 * ```ts
 * import { defineParts } from '@bcos-ts/node/parts'
 *
 * export default defineParts({ rpcMethods: { getAnswer: { params: [], run: () => 42 } } })
 * ```
 * @module
 */
import type { RandomSource } from '@bcos-ts/common'
import type { PbftHost } from '@bcos-ts/consensus'
import type { InterpreterInit } from '@bcos-ts/evm-adapter'
import type { NativeContract } from '@bcos-ts/precompiled'
import type { ConsensusEngine, StorageEngine, VirtualMachine } from '@bcos-ts/protocol/ports'
import type { GroupMethod, NodeMethod, OwnMethods, ParamNames } from '@bcos-ts/rpc/internal'
import type { GroupSettings } from '../config/group-settings.ts'

/** What an engine needs from the node. */
export interface EngineHost extends PbftHost {
  readonly chainId: number
  readonly random: RandomSource
  /** Whether the operator has given up the votes that this node has lost, so that the engine must not wait because of them. */
  readonly abandonsLostVotes?: boolean
}

/** A kind of consensus. */
export interface EnginePart {
  /**
   * The name of the engine: small letters, digits and hyphens. The engine runs the groups whose genesis file has this name as
   * `consensus.engine`. With the name `pbft`, `rpbft` or `raft` it replaces that built-in engine.
   */
  readonly name: string
  /**
   * Whether each block has the signatures of more than two thirds of its sealers. New nodes then join by snapshot.
   * @default false
   */
  readonly signsBlocks?: boolean
  /** Creates the engine for each group that opens. `checkSyncedBlock` of the result judges every downloaded block. */
  create(host: EngineHost, settings: GroupSettings): Omit<ConsensusEngine, 'type' | 'name'>
}

/** The parts that a module brings to a node. Every part is optional. */
export interface Parts {
  /** Replaces the embedded database. Groups with `storage.type=mysql` or `postgres` keep their server. */
  readonly storage?: StorageEngine | undefined
  readonly engine?: EnginePart | undefined
  /** Executes contract code. Called on each thread that executes. */
  readonly virtualMachine?: ((chain: InterpreterInit) => VirtualMachine) | undefined
  /** Further native contracts, at 0x5001 to 0xffff. */
  readonly contracts?: readonly NativeContract[] | undefined
  /** Further JSON-RPC methods, by name. */
  readonly rpcMethods?: OwnMethods | undefined
}

/** Methods whose `run` gets the parameters that their `params` name. */
type TypedMethods<TParams extends Readonly<Record<string, ParamNames>>> = {
  readonly [Name in keyof TParams]: NodeMethod<TParams[Name]> | GroupMethod<TParams[Name]>
}

/**
 * Gives the parts their types. The node checks them when it loads the module. A client gets the types of the methods from
 * that of the result: `client.methods<typeof parts>()`.
 */
export function defineParts<
  const TParams extends Readonly<Record<string, ParamNames>>,
  const TMethods,
>(
  parts: Omit<Parts, 'rpcMethods'> & {
    readonly rpcMethods?: (TMethods & TypedMethods<TParams>) | undefined
  },
): Omit<Parts, 'rpcMethods'> & {
  readonly rpcMethods?: (unknown extends TMethods ? never : TMethods) | undefined
}
export function defineParts(parts: Parts): Parts {
  return parts
}
