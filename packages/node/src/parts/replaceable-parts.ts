/**
 * Parts of a group as functions. Functions cannot enter another thread: see `defineParts` for parts that can.
 * @module
 */
import type { DataEncryption } from '@bcos-ts/chain-data/internal'
import type { Startable } from '@bcos-ts/common'
import type { VoteStore } from '@bcos-ts/consensus'
import type { InterpreterInit } from '@bcos-ts/evm-adapter'
import type { ConsensusEngine, TableStorage, VirtualMachine } from '@bcos-ts/protocol/ports'
import type { GroupSettings } from '../config/group-settings.ts'
import type { EngineHost } from './define-parts.ts'

/** Functions that replace parts of a group. Each is called once per opened group. By default the parts of `bcos-ts start` are used. */
export interface ReplaceableParts {
  /**
   * Storage of the group's rows, without lanes, snapshots, archive or encryption.
   * @default LevelDB in the data folder of the group, with a cache
   */
  readonly storage?: ((settings: GroupSettings) => TableStorage) | undefined
  /** @default PBFT, rPBFT or Raft, according to the genesis file */
  readonly engine?: ((host: EngineHost, settings: GroupSettings) => ConsensusEngine) | undefined
  /**
   * Executes contract code, without lanes.
   * @default `createInterpreter` of `@bcos-ts/evm-adapter`
   */
  readonly virtualMachine?: ((chain: InterpreterInit) => VirtualMachine) | undefined
  /** Persists the votes of the engine. @default files in the data folder of the group */
  readonly voteStore?: ((settings: GroupSettings) => VoteStore & Startable) | undefined
  /** Encrypts the default storage and the default votes. @default no encryption */
  readonly encryption?: DataEncryption | undefined
}
