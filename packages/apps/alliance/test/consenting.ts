/** An alliance on a log in memory, in which members replace their root keys. */
import { checkConsent } from '@bcos-ts/doctor/internal'
import { controlOf } from '@bcos-ts/fixtures/alliance/inboxes'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { encodeMandate, encodeMandates } from '@bcos-ts/protocol/internal/groups'
import { decodeInvitation, keysOfSecret } from '../src/invitation.ts'
import { agreedGroups } from '../src/log/agreed-group.ts'
import { consentOf, mandateOfNewKey } from '../src/log/consent.ts'
import type { Approvals } from '../src/log/content.ts'
import { REVISION } from '../src/log/notes.ts'
import type { ActualRoles } from '../src/log/plan.ts'
import { phraseOf } from '../src/phrase.ts'

export const named = (name: string) => new TestOrganisation(name)
export const REGULATOR = { memberKind: 'regulator' } as const
/** They stand for the keys in recovery files. */
export const file: TestOrganisation = named('file')
export const nextFile: TestOrganisation = named('next-file')

/** Three banks, of which `c` has a recovery file, and has chosen the regulator as its trustee. */
export class Alliance {
  readonly log = new TestLog()
  readonly a = named('a')
  readonly b = named('b')
  readonly c: TestOrganisation = Object.assign(named('bank-c'), { recoveryKey: file.id })
  readonly regulator = named('regulator')
  hasExtension = true

  constructor({
    approvals = 'majority',
    revision = REVISION,
    hasRegulator = true,
  }: { approvals?: Approvals; revision?: number; hasRegulator?: boolean } = {}) {
    const { log, a, b, c } = this
    log.release = { revision }
    log.found(a, approvals, { protection: 'closed' })
    log.post(a, { kind: 'revision', revision })
    for (const one of [b, c]) log.admit(one, [a, b])
    if (hasRegulator) log.admit(this.regulator, [a, b], REGULATOR)
    if (hasRegulator) c.trustee = { name: 'regulator', key: this.regulator.id }
  }

  /** Group 1, when it has all that the log says. */
  chain(): ActualRoles {
    const closed = agreedGroups(this.log.state)[0]!
    const nodes = (role: string) =>
      closed.members.flatMap((one) => (one.role === role ? one.nodeId : []))
    const all = new Set(closed.members.map(({ nodeId }) => nodeId))
    const mandates = this.hasExtension
      ? encodeMandates(consentOf(this.log.state).mandates)
      : undefined
    return {
      sealers: nodes('sealer'),
      observers: nodes('observer'),
      current: all,
      connected: all,
      closed,
      mandates,
    }
  }

  at(one: TestOrganisation, actual = this.chain()) {
    return controlOf(this.log, one, {
      statuses: new Map([[1, { actual, isStalled: false, refusal: undefined }]]),
    })
  }

  async runAgents(): Promise<this> {
    for (const one of [this.a, this.b, this.c, this.regulator]) await this.at(one).keepMandate()
    return this
  }

  /** A new key asks for the place of a member, and the two other banks vote for it. */
  async voteForNewKey({ name, id: former }: TestOrganisation) {
    const { log, a, b } = this
    const next = named(name)
    const invitation = decodeInvitation((await this.at(a).inviteNewKey({ name, hours: 1 })).text)
    const mandate = mandateOfNewKey(log.state, {
      member: next.id,
      former,
      recoveryKey: nextFile.id,
    })
    const text = mandate ? encodeMandate(mandate) : ''
    log.release = { revision: REVISION, ...(mandate && { mandate: next.signText(text) }) }
    const refusal = log.ask(next, keysOfSecret(invitation))
    if (refusal !== undefined) throw new Error(refusal)
    const request = log.lastId
    for (const one of [a, b]) log.post(one, { kind: 'vote', request, isFor: true })
    const consent = (by: TestOrganisation, signed = text) =>
      log.post(next, { kind: 'consent', ...by.signText(signed), text })
    return {
      next,
      text,
      consent,
      words: phraseOf(request),
      isDone: () => log.state.members.has(next.id),
    }
  }

  /** Resolves with the text of the item. */
  async approve(by: TestOrganisation, words?: string): Promise<string | undefined> {
    const control = this.at(by)
    const [item] = (await control.inbox()).items
    if (item) await control.decide({ id: item.id, isApproved: true, words })
    return item?.text
  }

  remove({ id: member }: TestOrganisation): void {
    for (const one of [this.a, this.b]) this.log.post(one, { kind: 'remove', member })
  }

  async shown() {
    return (await this.at(this.c).view()).consent
  }

  async doctor(actual?: ActualRoles, one = this.c): Promise<string> {
    const { consent } = await this.at(one, actual).view()
    const { state, detail } = checkConsent('alliance', consent, one.recoveryKey)
    return `${state}: ${detail}`
  }
}

export const started = (init?: ConstructorParameters<typeof Alliance>[0]) =>
  new Alliance(init).runAgents()
