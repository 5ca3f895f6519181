import type { Series } from '@bcos-ts/common'

/** A metric with all its series. */
export interface Family {
  readonly type: Series['type']
  readonly help: string
}

/** Every metric of a node, by name. Prometheus expects the suffix `_total` for counters. */
export const FAMILIES: Readonly<Record<string, Family>> = {
  bcos_block_number: { type: 'gauge', help: 'Last committed block.' },
  bcos_blocks_behind: { type: 'gauge', help: 'Blocks that other nodes have and this one has not.' },
  bcos_transactions_total: { type: 'counter', help: 'Transactions in committed blocks.' },
  bcos_transactions_failed_total: { type: 'counter', help: 'Those that failed.' },
  bcos_pending_transactions: { type: 'gauge', help: 'Transactions in the pool.' },
  bcos_leader_blocks_total: { type: 'counter', help: 'Committed blocks of each leader.' },
  bcos_leader_omissions_total: {
    type: 'counter',
    help: 'Those that left out or displaced an old transaction of this pool.',
  },
  bcos_view: { type: 'gauge', help: 'PBFT: changes of the leader since the last block.' },
  bcos_halted: { type: 'gauge', help: '1 when execution on this node differs from its group.' },
  bcos_group_stopped: {
    type: 'gauge',
    help: '1 while a group lacks sealers, has stalled, or cannot write.',
  },
  bcos_stall_seconds: {
    type: 'gauge',
    help: 'In a stall: how long transactions have waited without a block.',
  },
  bcos_sealer_silent_seconds: { type: 'gauge', help: 'Time since the last vote of a sealer.' },
  bcos_sealer_slow: { type: 'gauge', help: '1 for a sealer that is passed over as leader.' },
  bcos_defective_transaction_age_seconds: {
    type: 'gauge',
    help: 'Time since a transaction on which the sealers cannot agree has failed or was dropped.',
  },
  bcos_token_up: {
    type: 'gauge',
    help: '0 while the token with the key of the node does not sign.',
  },
  bcos_token_failures_total: { type: 'counter', help: 'Signatures that the token has not made.' },
  bcos_token_signatures_total: { type: 'counter', help: 'Signatures that the token has made.' },
  bcos_token_signing_seconds_total: { type: 'counter', help: 'Time that those signatures took.' },
  bcos_bucket_failures_total: {
    type: 'counter',
    help: 'Failed requests to the bucket of an archive.',
  },
  bcos_collector_failures_total: {
    type: 'counter',
    help: 'Failed requests to the collector of traces.',
  },
  bcos_lost_spans_total: {
    type: 'counter',
    help: 'Spans of traces that no collector has accepted.',
  },
  bcos_key_manager_failures_total: { type: 'counter', help: 'Failed requests to the key manager.' },
  bcos_damaged_files: {
    type: 'gauge',
    help: 'Files of the database, the archive or the votes that were found damaged, and are not repaired.',
  },
  bcos_disk_free_bytes: { type: 'gauge', help: 'Free space on the disk of a folder.' },
  bcos_disk_size_bytes: { type: 'gauge', help: 'Size of the disk of a folder.' },
  bcos_certificate_expiry_timestamp_seconds: {
    type: 'gauge',
    help: 'When the first certificate of a kind expires, since 1970.',
  },
  bcos_jwt_issuer_up: { type: 'gauge', help: '0 while the keys of the issuer cannot be read.' },
  bcos_agent_up: { type: 'gauge', help: '1 while the agent of the node runs.' },
  bcos_agent_failing: { type: 'gauge', help: '1 while the agent reports a problem.' },
  bcos_production_ready: { type: 'gauge', help: '1 while a condition of production holds.' },
  bcos_production_timestamp_seconds: {
    type: 'gauge',
    help: 'When the conditions of production were last checked.',
  },
  bcos_backup_failing: {
    type: 'gauge',
    help: '1 while the last backup of the organisation has failed.',
  },
  bcos_backup_timestamp_seconds: {
    type: 'gauge',
    help: 'When the last complete backup was read back.',
  },
  bcos_transfers_overdue: {
    type: 'gauge',
    help: 'Transfers between groups that this issuer has not ended in time.',
  },
  bcos_transfers_half_lost: {
    type: 'gauge',
    help: 'Transfers whose order or delivery a group has lost. They stop their link.',
  },
  bcos_links_low_stock: {
    type: 'gauge',
    help: 'Links of this issuer whose stock is less than the limit of a day.',
  },
  bcos_clock_offset_seconds: {
    type: 'gauge',
    help: 'How far the clocks of the other members are ahead of this one.',
  },
  bcos_commit_seconds: {
    type: 'gauge',
    help: 'From the creation of the last block to its commit on this node.',
  },
  bcos_block_latency_seconds: {
    type: 'histogram',
    help: 'From the creation of a block to its commit on this node.',
  },
  bcos_block_execution_seconds: { type: 'histogram', help: 'Execution of a block.' },
  bcos_block_commit_seconds: {
    type: 'histogram',
    help: 'From the end of the execution of a block to its commit: votes and storage.',
  },
  bcos_block_transactions: { type: 'histogram', help: 'Transactions of a block.' },
  bcos_rpc_request_seconds: {
    type: 'histogram',
    help: 'From a JSON-RPC request or batch for a group to its result.',
  },
  bcos_connected_nodes: { type: 'gauge', help: 'Connected nodes.' },
  bcos_p2p_bytes_total: { type: 'counter', help: 'Traffic with other nodes.' },
  bcos_sync_bytes_total: {
    type: 'counter',
    help: 'Payload of synchronisation and transaction gossip, before compression.',
  },
  bcos_sync_packets_refused_total: { type: 'counter', help: 'Invalid synchronisation packets.' },
  bcos_sdk_bytes_total: { type: 'counter', help: 'Traffic with clients.' },
  bcos_event_loop_busy_seconds_total: { type: 'counter', help: 'Busy time of the main thread.' },
  bcos_storage_reads_total: {
    type: 'counter',
    help: 'Reads of a group with a database server, from its cache or from the server.',
  },
  process_cpu_seconds_total: { type: 'counter', help: 'CPU time of all threads.' },
  process_resident_memory_bytes: { type: 'gauge', help: 'Memory of the process.' },
  process_start_time_seconds: { type: 'gauge', help: 'Start of the process since 1970.' },
}
