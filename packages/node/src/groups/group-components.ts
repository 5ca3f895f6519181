import type { Clock, Logger, Metrics, RandomSource, Timers } from '@bcos-ts/common'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import type { NodeId, SignatureBatches } from '@bcos-ts/protocol'
import type { P2pNetwork } from '@bcos-ts/protocol/ports'
import type { TraceExporter } from '@bcos-ts/telemetry'
import type { ChainContracts } from '../chain-crypto.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import type { GroupParts } from '../parts/group-parts.ts'
import type { LoadedParts } from '../parts/load-parts.ts'
import type { ReplaceableParts } from '../parts/replaceable-parts.ts'

/** The components that all groups of a node share. */
export interface GroupComponents extends ReplaceableParts {
  /** Custom parts, from `loadParts`. `contracts` must then be those of `contractsOfParts`. */
  readonly parts?: LoadedParts | undefined
  readonly suite: CryptoSuite
  /** Verifies signatures on other cores, if available. */
  readonly signatures?: SignatureBatches | undefined
  /** The cores for which the node plans its threads. @default `BCOS_TS_CORES`, or all */
  readonly cores?: number | undefined
  /** Whether the storage writes, and the index runs, on threads of their own. @default false */
  readonly hasStages?: boolean
  readonly keys: KeyPair
  readonly self: NodeId
  readonly chainId: number
  readonly contracts: ChainContracts
  readonly network: P2pNetwork
  readonly clock: Clock
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
  readonly metrics?: Metrics
  /** Receives the times of all transactions. */
  readonly traces?: Pick<TraceExporter, 'watch'> | undefined
  /** Takes permits for outgoing bytes of blocks. */
  readonly mayServe: (bytes: number) => boolean
  /** Called once when the group has failed: its disk failed, or an invariant is broken. */
  readonly onFailure: (error: Error) => void
  /** Closes the group, calls `replace`, and opens the group again. */
  readonly reopen?: ((replace: () => void | Promise<void>) => Promise<void>) | undefined
}

/** What every part of a group may use, apart from the other parts of the group. */
export interface GroupContext {
  readonly settings: GroupSettings
  /** The node's components, with a logger that names the group. */
  readonly components: GroupComponents
  /** The storage engine, consensus engine and virtual machine that the settings choose. */
  readonly parts: GroupParts
}
