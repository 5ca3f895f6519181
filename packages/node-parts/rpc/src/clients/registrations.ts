const MEBIBYTE = 1_048_576
const CLIENT_BYTES_MAX = 16 * MEBIBYTE
const BYTES_MAX = 48 * MEBIBYTE
/** The memory of a filter, a subscription or a list of topics, without its values. */
const ENTRY_BYTES = 1024
/** The memory of one address or topic in a set. */
export const VALUE_BYTES = 160
/** Matches the name of an anonymous client: a client without a token or a certificate is named by its address. */
const ANONYMOUS = /^[\da-f.:/]*$/i

const WHAT = 'filters and subscriptions'
const REMEDY = 'remove some, or name fewer values'
const CLIENT_IS_FULL = `the ${WHAT} of a client have a budget of ${CLIENT_BYTES_MAX / MEBIBYTE} MiB: ${REMEDY}`
const NODE_IS_FULL = `the ${WHAT} of all clients have a budget of ${BYTES_MAX / MEBIBYTE} MiB: ${REMEDY}`

/** Something that a client keeps in the node: a filter, a subscription or a list of topics. */
export interface Registration {
  /** The memory that the addresses and topics of the registration take. */
  readonly bytes: number
  /** Removes the registration to make room, and tells its client if that is possible. */
  readonly evict: (reason: string) => void
  readonly isExpired?: () => boolean
}

/** Gives the memory of a registration back. Further calls have no effect. */
export type Release = () => void

interface Account {
  readonly isAnonymous: boolean
  /** The registrations of the client, in the order of their creation. */
  readonly all: Map<Registration, Release>
  bytes: number
}

/** Limits the memory of what clients register on one thread, for each client and in total. */
export class Registrations {
  readonly #accounts = new Map<string, Account>()
  #bytes = 0

  /** Charges a registration to its client. Returns the function that releases it, or the reason when there is no room. */
  add(client: string, registration: Registration): Release | string {
    const bytes = ENTRY_BYTES + registration.bytes
    const wanted = (): number => (this.#accounts.get(client)?.bytes ?? 0) + bytes
    if (wanted() > CLIENT_BYTES_MAX || this.#bytes + bytes > BYTES_MAX) this.#removeExpired()
    if (wanted() > CLIENT_BYTES_MAX) return CLIENT_IS_FULL
    const isAnonymous = ANONYMOUS.test(client)
    while (this.#bytes + bytes > BYTES_MAX) {
      const [oldest] = this.#loserTo(isAnonymous, wanted())?.all ?? []
      if (oldest === undefined) return NODE_IS_FULL
      evict(...oldest)
    }
    const account = this.#accounts.get(client) ?? { isAnonymous, all: new Map(), bytes: 0 }
    const release = (): void => {
      if (!account.all.delete(registration)) return
      account.bytes -= bytes
      this.#bytes -= bytes
      if (account.all.size === 0) this.#accounts.delete(client)
    }
    this.#accounts.set(client, account)
    account.all.set(registration, release)
    account.bytes += bytes
    this.#bytes += bytes
    return release
  }

  /**
   * The client that must give up a registration to make room for the asking client, which would then use `wanted` bytes. It is the
   * anonymous client that uses the most memory or, if there is none, the named one that does. An anonymous client never displaces a named
   * one, and a client displaces one of its own kind only if that one uses more than `wanted`.
   */
  #loserTo(isAnonymous: boolean, wanted: number): Account | undefined {
    const all = [...this.#accounts.values()]
    const anonymous = all.filter((one) => one.isAnonymous)
    const candidates = isAnonymous || anonymous.length > 0 ? anonymous : all
    let largest: Account | undefined
    for (const one of candidates) if (one.bytes > (largest?.bytes ?? 0)) largest = one
    if (largest === undefined) return undefined
    return largest.isAnonymous !== isAnonymous || largest.bytes > wanted ? largest : undefined
  }

  #removeExpired(): void {
    for (const { all } of this.#accounts.values()) {
      for (const [one, release] of all) if (one.isExpired?.() === true) evict(one, release)
    }
  }
}

function evict(registration: Registration, release: Release): void {
  release()
  registration.evict(`the budget for ${WHAT} is used up, and this client had the most`)
}
