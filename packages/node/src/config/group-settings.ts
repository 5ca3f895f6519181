import type { GenesisParameters } from '@bcos-ts/protocol'
import type { EventLimits } from '@bcos-ts/rpc/internal/channel'
import type { GroupConfig } from './group-config.ts'

/** Settings of a group before it opens. */
export interface GroupSettings {
  readonly genesis: GenesisParameters
  readonly config: GroupConfig
  /** The limits of event subscriptions, which are configured in the genesis file (protocol/channel §1). */
  readonly events: EventLimits
  /** The path of `group.N.ini`. The file is optional. */
  readonly settingsFile: string
  /** The path of the group's data, `data/groupN`. */
  readonly dataFolder: string
}
