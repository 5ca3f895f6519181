/** Where a group keeps its data: inside the node, or in a database server. */
export type StorageType = 'rocksdb' | 'mysql' | 'postgres' | 'mongodb'

const PORTS = { rocksdb: 3306, mysql: 3306, postgres: 5432, mongodb: 27_017 } as const

/** Creates `group.N.ini`, the settings of one node for a group. */
export function settingsText(
  storage: StorageType = 'rocksdb',
  databaseName = '',
  hasCppMembers = false,
): string {
  return `[consensus]
    ; over how many hops votes are passed on
    ttl=2
    ; how long a leader waits for a fuller block, in milliseconds; empty: up to 150, by the load
    min_block_generation_time=
    enable_dynamic_block_size=true
    ; these two must be alike on all sealers of the group
    enable_ttl_optimization=true
    enable_prepare_with_txsHash=true
    ; rpbft: proposals go down a tree of nodes
    broadcast_prepare_by_tree=true
    ; rpbft: percent of nodes that are told of a proposal, 25 to 100
    prepare_status_broadcast_percent=33
    ; rpbft: milliseconds before transactions (5 to 1000) and proposals (10 to 1000) are asked for
    max_request_missedTxs_waitTime=100
    max_request_prepare_waitTime=100

${storageText(storage, databaseName)}
[tx_pool]
    ; most transactions that wait
    limit=150000
    ; most memory for them, in MB
    memory_limit=512
    notify_worker_num=2
    ; seconds after which a waiting transaction is given up
    txs_expiration_time=600

[sync]
    ; most memory for downloaded blocks, in MB, at least 32
    max_block_sync_memory_size=512
    idle_wait_ms=200
    ; true if C++ nodes seal: a block is then accepted after 20 seconds without proof of its commit
    cpp_members=${hasCppMembers}
    ; pbft: states of nodes and transactions go down a tree; must be alike on all nodes of the group
    sync_block_by_tree=true
    send_txs_by_tree=true
    ; milliseconds between states sent at random, 1000 to 3000, and to how many nodes
    gossip_interval_ms=1000
    gossip_peers_number=3
    ; to how many nodes hashes of new transactions are sent
    txs_max_gossip_peers_num=5

[flow_control]
    ; requests a second for this group
    ;limit_req=1000
    ; Mb a second that the node may send for this group; blocks are not served above it
    ;outgoing_bandwidth_limit=2

[sdk_allowlist]
    ; with at least one entry, no other SDKs may use this group; an entry is the
    ; node id or SDK key that "bcos-ts cert show sdk.crt" prints
    ;public_key.0=
`
}

function storageText(storage: StorageType, databaseName: string): string {
  return `[storage]
    ; rocksdb stands for a database inside the node; mysql, postgres and mongodb for a server
    type=${storage}
    binary_log=false
    scroll_threshold_multiple=2
    cached_storage=true
    ; of the cache, in MB
    max_capacity=32
    max_forward_block=10
    ; seconds to wait for a server at the start
    max_retry=60
    topic=DB
    db_ip=127.0.0.1
    db_port=${PORTS[storage]}
    db_username=
    ; encoded as in an URI: %25 for %
    db_passwd=
    ; or the password from a file, or from an environment variable
    ;db_passwd_file=db.password
    ;db_passwd_env=BCOS_DB_PASSWORD
    ; a server on another host needs db_tls=true, or db_tls=false to send everything unencrypted
    ; TLS: the authority of the server's certificate, and a client certificate if the server demands one
    ;db_tls=true
    ;db_ca=db-ca.crt
    ;db_cert=db-client.crt
    ;db_key=db-client.key
    ; one database for each group of each node
    db_name=${databaseName}
`
}
