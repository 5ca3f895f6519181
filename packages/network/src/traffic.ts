import { type Metrics, type Recorder, recorderOf, type Series } from '@bcos-ts/common'
import { P2pModule } from '@bcos-ts/protocol/ports'

const MODULES: ReadonlyMap<number, string> = new Map(
  Object.entries(P2pModule).map(([name, id]) => [id, name]),
)
/** Maximum number of protocol ids that are counted separately, because peers choose them. Further unknown ids are counted as id 0. */
const IDS_MAX = 1024

export type TrafficCounter = (protocolId: number, bytes: number) => void

/** Counts bytes per group and module (protocol/files §14). */
export function trafficCounter(
  metrics: Metrics,
  direction: 'in' | 'out',
  isKnown: (protocolId: number) => boolean,
): TrafficCounter {
  const recorders = new Map<number, Recorder>()
  const add = (protocolId: number): Recorder => {
    const id = recorders.size < IDS_MAX || isKnown(protocolId) ? protocolId : 0
    const record = recorders.get(id) ?? recorderOf(metrics, seriesOf(id, direction))
    recorders.set(id, record)
    return record
  }
  return (protocolId, bytes) => (recorders.get(protocolId) ?? add(protocolId))(bytes)
}

function seriesOf(protocolId: number, direction: string): Series {
  const [group, module] = [protocolId >>> 16, protocolId & 0xffff]
  return {
    name: 'bcos_p2p_bytes_total',
    type: 'counter',
    labels: { direction, group, module: MODULES.get(module) ?? module },
    keys: [`p2p_bytes_${direction}`, `p2p_bytes_${direction}_g${group}_m${module}`],
  }
}
