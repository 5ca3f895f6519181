/**
 * The settings file of the service: what it must not forget, and cannot read from the chain. Backups include this file.
 * @module
 */
import { existsSync } from 'node:fs'
import { messageOf } from '@bcos-ts/common/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import { isLocked, readSecretText } from '@bcos-ts/shell/internal/secrets'
import { z } from 'zod'
import { fail } from '../errors.ts'
import type { Actor } from '../host.ts'
import { stampOf, writeDurably } from './files.ts'

/** An approval rule. The `id` of a limit is the name of a hidden asset or the address of a token. */
export interface StoredRule {
  readonly people: readonly Actor[]
  readonly limits: readonly {
    readonly id: string
    readonly asset: string
    readonly amount: string
    readonly perDay?: string | undefined
  }[]
  readonly exemptAccounts: readonly string[]
}

/** What the name of an asset or contract meant when the member first used it. The name keeps that meaning. */
export interface Pin {
  /** The exact name of a hidden asset, if it differs from the name that was used. */
  readonly id?: string | undefined
  readonly address?: string | undefined
  readonly decimals?: number | undefined
  /**
   * If this service has deployed the contract: the block number and transaction index of the deployment, as one
   * sortable text.
   */
  readonly deployedAt?: string | undefined
}

/** What the service knows about the member's earlier services, from before its root key was replaced. */
export interface FormerService {
  readonly rootKeys: readonly string[]
  /** The secrets from which the member's earlier services derived their operation ids and nonces, in hexadecimal. */
  readonly secrets: readonly string[]
  readonly senders: readonly string[]
  /**
   * For each group, a block by which the accounts of the earlier services (`senders`) had been retired. `null` until
   * they are.
   */
  readonly heights: Readonly<Record<string, number | null>>
  /**
   * Set if the folder's owner has accepted that idempotency keys from before a change of the root key may be unknown,
   * because a backup is lost.
   */
  readonly hasGaps?: true | undefined
}

/**
 * The last version of the access policy (users, API tokens and approval rules) that this folder has made or accepted
 * (protocol/service §9).
 */
export interface StoredVersion {
  readonly number: number
  /**
   * The digests under which the alliance's log may have this version number of the access policy. There can be several,
   * because the policy can change again before the log has recorded the number.
   */
  readonly tags: readonly string[]
  /** The fingerprints of the users and API tokens, by the file or folder that stores them. */
  readonly logins: Readonly<Record<string, readonly string[]>>
  /** The last seen revision number of each file of users that has one. */
  readonly revisions: Readonly<Record<string, number>>
  /** The fingerprints of users and API tokens that were removed or changed. If one reappears, its file is an old copy. */
  readonly ended: readonly string[]
}

export interface SettingsContent {
  /** All accounts that have ever signed for the service. */
  readonly senders: readonly string[]
  /** What each asset or contract name meant when this member first used it, by `GROUP/asset/NAME` and `GROUP/contract/NAME`. */
  readonly pins: Readonly<Record<string, Pin>>
  /** The approval rule of each group, by group number. */
  readonly approvalRules: Readonly<Record<string, StoredRule>>
  /** Groups without an approval rule of their own inherit that of the group `from`, unless they are in `except`. */
  readonly inheritance?: { readonly from: number; readonly except: readonly number[] } | undefined
  /**
   * The fingerprints of service secrets that the operator has declared lost for good. Transactions that were made with
   * them are ignored.
   */
  readonly lostSecrets: readonly string[]
  /**
   * Set in a new folder until it is certain that no earlier folder of the member has idempotency keys or approval rules
   * that this one lacks.
   */
  readonly isNew?: true | undefined
  /** What this folder has inherited from the member's services before a change of the root key. */
  readonly former?: FormerService | undefined
  readonly version?: StoredVersion | undefined
}

const amount = z.string().regex(/^\d+(?:\.\d+)?$/)
const senders = z.array(z.string().regex(/^0x[0-9a-f]{40}$/))
const texts = z.array(z.string())
const SECRET = /^(?:0x)?[0-9a-f]{64}$/i
const FORM: z.ZodType<SettingsContent> = z.object({
  senders,
  pins: z.record(
    z.string(),
    z.object({
      id: z.string().optional(),
      address: z.string().optional(),
      decimals: z.int().optional(),
      deployedAt: z.string().optional(),
    }),
  ),
  approvalRules: z.record(
    z.string().regex(/^\d+$/),
    z.object({
      people: z.array(
        z.object({ name: z.string(), credential: z.string(), isPerson: z.boolean() }),
      ),
      limits: z.array(
        z.strictObject({ id: z.string(), asset: z.string(), amount, perDay: amount.optional() }),
      ),
      exemptAccounts: z.array(z.string()),
    }),
  ),
  inheritance: z.object({ from: z.int(), except: z.array(z.int()) }).optional(),
  lostSecrets: z.array(z.string()),
  isNew: z.literal(true).optional(),
  former: z
    .object({
      rootKeys: senders,
      secrets: z.array(z.string().regex(SECRET)),
      senders,
      heights: z.record(z.string(), z.int().nullable()),
      hasGaps: z.literal(true).optional(),
    })
    .optional(),
  version: z
    .object({
      number: z.int().min(1),
      tags: texts,
      logins: z.record(z.string(), texts),
      revisions: z.record(z.string(), z.int()),
      ended: texts,
    })
    .optional(),
})

/**
 * Parses the settings file, and throws if the service cannot run with it. Backups and recovery validate the file with this function
 * too.
 */
export function parseSettings(text: string): SettingsContent {
  const { data, error } = FORM.safeParse(JSON.parse(text))
  if (error !== undefined) throw new Error(z.prettifyError(error).replaceAll(/\s+/g, ' '))
  return data
}

/** Returns the digits in the text of `keys/service.secret`, or `undefined` for a damaged file. */
export const parseSecret = (text: string): string | undefined => SECRET.exec(text.trim())?.[0]

export const NO_SETTINGS: SettingsContent = {
  senders: [],
  pins: {},
  approvalRules: {},
  lostSecrets: [],
}

export class Settings {
  readonly file: string
  #content: SettingsContent = NO_SETTINGS
  #stamp: string

  /**
   * Reads the settings. A missing file throws `SERVICE_DAMAGED` unless the service has never run, because the file may have had an
   * approval rule.
   */
  constructor(folder: string, hasRun: boolean) {
    this.file = memberPath(folder, 'serviceSettings')
    this.#stamp = stampOf(this.file)
    if (!hasRun && !existsSync(this.file)) return
    try {
      this.#content = parseSettings(readSecretText(this.file))
    } catch (error) {
      if (isLocked(error)) throw error
      fail(
        'SERVICE_DAMAGED',
        `${this.file} cannot be read: ${messageOf(error)}. If you have edited it, correct it`,
      )
    }
  }

  get content(): SettingsContent {
    return this.#content
  }

  /** False after another program has changed or removed the file. */
  get isInPlace(): boolean {
    return stampOf(this.file) === this.#stamp
  }

  /**
   * Returns the approval rule of a group. A group that was created later inherits the people of the member's first rule
   * until it gets its own. It inherits no limits, because those refer to the assets of one group.
   */
  ruleOf(group: number): StoredRule | undefined {
    const { approvalRules, inheritance } = this.#content
    const own = approvalRules[group]
    if (own !== undefined || inheritance?.except.includes(group) !== false) return own
    const first = approvalRules[inheritance.from]
    return first && { ...first, limits: [] }
  }

  /**
   * Sets the approval rule of a group, or removes it if the rule has no people. The member's other groups (`hosted`)
   * keep their present rule or lack of one, even if they had inherited it.
   */
  setRule(group: number, rule: StoredRule | undefined, hosted: readonly number[]): void {
    const { from: before = group, except = [] } = this.#content.inheritance ?? {}
    const { [group]: _, ...approvalRules }: Record<string, StoredRule> = this.#content.approvalRules
    if (rule?.people.length) approvalRules[group] = rule
    const free = new Set([...except, group])
    for (const number of hosted.filter((one) => one !== group)) {
      const present = this.ruleOf(number)
      if (present === undefined) free.add(number)
      else if (!(before in approvalRules)) approvalRules[number] = present
    }
    // Keep the group whose approval rule new groups inherit, as long as it has one. One administrator alone can set a
    // group's first rule, so that rule must not spread to other groups.
    const from = before in approvalRules ? before : Number(Object.keys(approvalRules)[0] ?? group)
    const inheritance = { from, except: [...free].filter((one) => !(one in approvalRules)) }
    this.change({ approvalRules, inheritance })
  }

  /**
   * Updates the credentials of these people in every approval rule that names them, after the folder's owner has given
   * them a new password or API token.
   */
  renewPeople(renewed: readonly Actor[]): void {
    const present = (person: Actor): Actor =>
      renewed.find(({ name }) => name === person.name) ?? person
    const rules = Object.entries(this.#content.approvalRules).map(
      ([group, rule]) => [group, { ...rule, people: rule.people.map(present) }] as const,
    )
    this.change({ approvalRules: Object.fromEntries(rules) })
  }

  /**
   * Adds `inheritance` to settings that do not record which groups existed when the approval rules
   * were set. The present groups without a rule stay without one, and only later groups inherit.
   */
  async noteGroups(hosted: () => Promise<readonly number[]>): Promise<void> {
    const [first] = Object.keys(this.#content.approvalRules)
    if (first === undefined || this.#content.inheritance !== undefined) return
    const except = (await hosted()).filter((one) => this.ruleOf(one) === undefined)
    this.change({ inheritance: this.#content.inheritance ?? { from: Number(first), except } })
  }

  change(changes: Partial<SettingsContent>): void {
    const next = { ...this.#content, ...changes }
    writeDurably(this.file, `${JSON.stringify(next, undefined, 2)}\n`)
    this.#content = next
    this.#stamp = stampOf(this.file)
  }
}
