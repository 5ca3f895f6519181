/**
 * The rows of the extension `ownership` (protocol/ownership): who owns an account, which keys are retired, and who has succeeded them.
 * @module
 */
import { addressOfNative } from './addresses.ts'
import { type Address, ZERO_ADDRESS } from './primitives.ts'

/** The native contract `Successors`, through which a successor calls in the name of a retired account. */
export const SUCCESSORS_ADDRESS: Address = /* @__PURE__ */ addressOfNative('successors')
/** The function of that contract that the executor carries out. */
export const SUCCESSOR_CALL = 'callAs(address,address,uint256,bytes)'
/** The last log of such a call. Its topics are the retired account and the signer. */
export const SUCCESSOR_EVENT = 'CalledAs(address,address)'

/** A longer line of successors is not followed, so that no lookup is expensive. The owner can name the latest one directly. */
const SUCCESSORS_MAX = 256

/** Reads a value of the system configuration. A missing row is `undefined` or empty. */
export type ReadConfig = (key: string) => string | undefined

/** What a group knows about an account beyond its registrations. */
export interface Ownership {
  /** The member that the account has accepted as its owner, by the key that it had then. */
  readonly owner?: Address | undefined
  readonly isRetired: boolean
  /** Only a retired account has one. */
  readonly successor?: Address | undefined
}

/** Key in `_sys_config_` of {@link encodeOwnership}. */
export function ownershipKey(account: Address): string {
  return `owner_${account}`
}

/** Key in `_sys_config_` of the root keys that members have replaced: `FORMER:NEXT,…`. */
export const REPLACED_MEMBERS_KEY = 'replaced_members'

/** `OWNER`, or `OWNER:SUCCESSOR` for a retired account. The zero address stands for none. */
export function encodeOwnership({ owner, isRetired, successor }: Ownership): string {
  return isRetired ? `${owner ?? ZERO_ADDRESS}:${successor ?? ZERO_ADDRESS}` : (owner ?? '')
}

/** An account without a row has no owner, and is not retired. */
export function ownershipOf(account: Address, config: ReadConfig): Ownership {
  const [owner, successor] = (config(ownershipKey(account)) ?? '').split(':')
  return { owner: named(owner), isRetired: successor !== undefined, successor: named(successor) }
}

function named(text: string | undefined): Address | undefined {
  return text === '' || text === ZERO_ADDRESS ? undefined : text
}

/** The present key of a member, given any of its root keys. `replaced` is the value of {@link REPLACED_MEMBERS_KEY}. */
export function presentMember(member: Address, replaced = ''): Address {
  return lastOf(member, (one) => {
    const at = replaced.indexOf(`${one}:`)
    return at < 0 ? undefined : replaced.slice(at + one.length + 1).split(',', 1)[0]
  })
}

/** The account that can act for this one: itself, or the last of its successors. `undefined` if that one is retired too. */
export function actingAccount(account: Address, config: ReadConfig): Address | undefined {
  const last = lastOf(account, (one) => ownershipOf(one, config).successor)
  return ownershipOf(last, config).isRetired ? undefined : last
}

function lastOf(first: Address, nextOf: (one: Address) => Address | undefined): Address {
  let last = first
  for (let step = 0; step < SUCCESSORS_MAX; step++) {
    const next = nextOf(last)
    if (next === undefined) break
    last = next
  }
  return last
}

/** Says that an account is retired, and names its successor. `undefined` for another account. The text is part of receipts. */
export function retirementOf(account: Address, config: ReadConfig): string | undefined {
  const acting = actingAccount(account, config)
  if (acting === account) return undefined
  const successor = acting === undefined ? 'It has no successor.' : `Its successor is 0x${acting}.`
  return `The account 0x${account} is retired. ${successor}`
}
