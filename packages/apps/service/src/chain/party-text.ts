import type { Party } from '../api/types.ts'

/** Formats a party for a sentence or a table. */
export const partyText = ({ name, registeredBy }: Party): string =>
  registeredBy === undefined ? name : `${name} (an unnamed key, registered by ${registeredBy})`
