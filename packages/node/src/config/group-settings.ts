import type { GenesisParameters } from '@bcos-ts/protocol'
import type { EventLimits } from '@bcos-ts/rpc/internal/channel'
import type { GroupConfig } from './group-config.ts'

/** Settings of a group before it opens. */
export interface GroupSettings {
  readonly genesis: GenesisParameters
  readonly config: GroupConfig
  /** Event subscriptions are configured in the genesis file (protocol/channel §1). */
  readonly events: EventLimits
  /** Content of `group.N.ini`, which is optional. */
  readonly settingsFile: string
  /** `data/groupN`. */
  readonly dataFolder: string
}
