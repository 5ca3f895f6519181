/**
 * How the sealers of an open group name those who govern it (protocol/safe-rules).
 * @module
 */
import { utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { type Address, ZERO_ADDRESS } from '../primitives.ts'
import { decodePeriod, encodePeriod, type Period } from './period.ts'

/** Key in `_sys_config_` of the accounts that have governed the group and were replaced, separated by commas. */
export const REPLACED_KEY = 'replaced_governors'

/** Each refusal of `safe_rules_2` that has a remedy contains these words. They are part of receipts. */
export const WAY_ON = 'To go on, '

/** Those who administer an open group: its owner, or the members of its committee. */
export interface Governors {
  /** The weight of each account. An owner is the only account, and has the weight 1. */
  readonly weights: ReadonlyMap<Address, number>
  /** The percentage of the weights that a vote of the committee must exceed; `undefined` for an owner. */
  readonly threshold: number | undefined
}

/** What all sealers sign. */
export interface GovernorsProposal extends Period {
  readonly governors: Governors
  /** Further accounts that count as replaced, because another group has replaced them. @default none */
  readonly without?: readonly Address[]
}

const PROPOSAL = /^(?:owner=(\w+)|committee=(\d\d?);(\S+)) ([^,]+)(?:, without (\S+))?$/
const ACCOUNT = /^[0-9a-f]{40}$/
const MEMBER = /^([0-9a-f]{40}):([1-9]\d{0,14})$/

/** A single owner. */
export function ownerAsGovernors(owner: Address): Governors {
  return { weights: new Map([[owner, 1]]), threshold: undefined }
}

/** `owner=ACCOUNT`, or `committee=THRESHOLD;ACCOUNT:WEIGHT,…`. */
function encodeGovernors({ weights, threshold }: Governors): string {
  if (threshold === undefined) return `owner=${[...weights.keys()].join()}`
  return `committee=${threshold};${Array.from(weights, (member) => member.join(':')).join()}`
}

/** As one line that people can read. */
export function encodeGovernorsProposal(proposal: GovernorsProposal): string {
  const { governors, without = [] } = proposal
  const end = without.length === 0 ? '' : `, without ${without.join()}`
  return `${encodeGovernors(governors)} ${encodePeriod(proposal)}${end}`
}

/** `undefined` for another text. */
export function decodeGovernorsProposal(text: string): GovernorsProposal | undefined {
  const [, owner, threshold, members = `${owner}:1`, when = '', others] = PROPOSAL.exec(text) ?? []
  const period = decodePeriod(when)
  const weights = new Map<Address, number>()
  for (const member of members.split(',')) {
    const [, account = ZERO_ADDRESS, weight] = MEMBER.exec(member) ?? []
    if (account === ZERO_ADDRESS) return undefined
    weights.set(account, Number(weight))
  }
  const governors = { weights, threshold: threshold === undefined ? undefined : Number(threshold) }
  const without = others?.split(',') ?? []
  if (without.some((account) => !ACCOUNT.test(account) || weights.has(account))) return undefined
  const proposal = period && { ...period, governors, without }
  // A proposal has one text. This refuses a repeated account.
  return proposal && encodeGovernorsProposal(proposal) === text ? proposal : undefined
}

/** The signed hash. `genesis` is the hash of the group's block 0, 64 digits. */
export function governorsDigest(
  genesis: string,
  proposal: GovernorsProposal,
  suite: CryptoSuite,
): Uint8Array {
  return suite.hash(utf8(`switch the group ${genesis} to ${encodeGovernorsProposal(proposal)}`))
}
