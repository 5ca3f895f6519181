/**
 * The numbers that Raft can really have. Messages carry 32 bits of a number, so a group at the end of that range could
 * elect no further leader.
 * @module
 */

/** The highest term that a message may have. One election a second reaches it after 68 years. */
export const TERM_MAX: number = 2 ** 31 - 1
/** The highest stored term that a node keeps at its start. A restart so also frees a group that has come close to `TERM_MAX`. */
export const STORED_TERM_MAX: number = 2 ** 30 - 1
/** One message raises the term of a node by at most this much. A node that is further behind needs several. */
export const TERM_STEP_MAX: number = 2 ** 20
/** The limit for the heartbeats of one term. A leader starts a new term before their number overflows. */
export const BEAT_MAX: number = 2 ** 31
