/**
 * What operators can observe of a node: log files, metrics, health and traces.
 * @module
 */
export { type Health, healthOf } from './health.ts'
export { FileSink, type FileSinkInit } from './log/file-sink.ts'
export { Statistics, type StatisticsParts } from './log/statistics.ts'
export { type BlockMetricsParts, recordBlocks } from './metrics/block-metrics.ts'
export { applyMetricChanges, type MetricChanges, MetricsBuffer } from './metrics/metrics-buffer.ts'
export { TraceExporter, type TraceExporterInit } from './trace-exporter.ts'
export { TransactionTimes } from './transaction-times.ts'
