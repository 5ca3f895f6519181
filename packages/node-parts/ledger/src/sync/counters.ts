import { type Metrics, type Recorder, recorderOf } from '@bcos-ts/common'

export type SyncCounters = Readonly<Record<'bytesIn' | 'bytesOut' | 'refused', Recorder>>

/** Creates the metrics of a group's synchronisation: bytes received, bytes sent, and refused packets. */
export function syncCounters(metrics: Metrics, group: number): SyncCounters {
  const counter = (name: string, key: string, labels = {}): Recorder =>
    recorderOf(metrics, { name, type: 'counter', labels: { ...labels, group }, keys: [key] })
  return {
    bytesIn: counter('bcos_sync_bytes_total', 'sync_bytes_in', { direction: 'in' }),
    bytesOut: counter('bcos_sync_bytes_total', 'sync_bytes_out', { direction: 'out' }),
    refused: counter('bcos_sync_packets_refused_total', 'sync_packets_refused'),
  }
}
