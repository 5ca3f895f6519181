import { type Metrics, noMetrics, recorderById } from '@bcos-ts/common/internal'

type GroupRecorder = (groupId: number, value: number) => void

export type ClientMetrics = Readonly<
  Record<
    | 'requestBytes'
    | 'answerBytes'
    | 'requestSeconds'
    | 'receiptBytes'
    | 'eventBytes'
    | 'registerBytes'
    | 'unregisterBytes'
    | 'amopBytes',
    GroupRecorder
  >
>

/** What is measured of clients, by group. AMOP has group 0. Pass only groups that exist. */
export function clientMetrics(metrics: Metrics = noMetrics): ClientMetrics {
  const bytes = (direction: 'in' | 'out', kind: string): GroupRecorder =>
    recorderById(metrics, (group) => ({
      name: 'bcos_sdk_bytes_total',
      type: 'counter',
      labels: { direction, group, kind },
      keys: [`sdk_bytes_${direction}${kind === 'amop' ? '' : `_g${group}`}_${kind}`],
    }))
  return {
    requestBytes: bytes('in', 'rpc'),
    answerBytes: bytes('out', 'rpc'),
    requestSeconds: recorderById(metrics, (group) => ({
      name: 'bcos_rpc_request_seconds',
      type: 'histogram',
      labels: { group },
    })),
    receiptBytes: bytes('out', 'receipt'),
    eventBytes: bytes('out', 'event'),
    registerBytes: bytes('in', 'register'),
    unregisterBytes: bytes('in', 'unregister'),
    amopBytes: bytes('in', 'amop'),
  }
}
