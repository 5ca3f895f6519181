/**
 * Limits that all nodes of a network must share, or that protect a node from its peers.
 * @module
 */

/** Maximum distance of the block limit: `height < blockLimit <= height + 1000` (protocol/transactions §3). */
export const BLOCK_LIMIT_WINDOW = 1000

/** Maximum frame length from a peer or client, bytes (protocol/p2p §5, protocol/channel §8). */
export const FRAME_BYTES_MAX = 104_857_600

/**
 * Maximum length of a transaction in a pool or a proposal, bytes. Its hexadecimal form fits into one request. Committed
 * blocks may contain longer ones.
 */
export const TRANSACTION_BYTES_MAX = 8_000_000

/** Maximum size of all transactions in a block that this node seals. A single longer transaction gets its own block. */
export const SEALED_BYTES_MAX = 8_388_608

/**
 * Maximum size of the data of all transactions in a proposal. With its receipts, the block must fit into one frame, or no
 * node could download it.
 */
export const PROPOSED_BYTES_MAX = 33_554_432

/** Maximum length of contract code, bytes (protocol/contract-creation §2). */
export const CODE_BYTES_MAX = 0x40000

/** Default gas limit of a transaction (protocol/permissions §1). */
export const TX_GAS_LIMIT_DEFAULT = 300_000_000

/** Default limit of transactions per block (protocol/permissions §1). */
export const TX_COUNT_LIMIT_DEFAULT = 1000

/** Largest group id; the smallest is 1 (protocol/p2p §8). */
export const GROUP_ID_MAX = 32_767
