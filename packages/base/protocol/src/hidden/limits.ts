/**
 * How long an offer of hidden money can last (protocol/hidden-settlement).
 * @module
 */

/** The chain refuses a later expiry. */
export const OFFER_LIFE_MS_MAX: number = 30 * 86_400_000

/** What a user can ask for. It is a day less, because the clock of the user can be ahead of the chain. */
export const OFFER_MINUTES_MAX: number = 29 * 24 * 60
