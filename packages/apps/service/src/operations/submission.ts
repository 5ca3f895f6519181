/**
 * Validates a write request, and turns it into the stored fields (*terms*) of an operation.
 * @module
 */
import { recordOf } from '@bcos-ts/common/internal'
import type { Kind, Requests, Terms } from '../api/types.ts'
import type { ActionScope, Payload } from '../chain/action.ts'
import { assertAuditorIsAccepted } from '../chain/money.ts'
import type { KnownAsset } from '../chain/names.ts'
import { refuse } from '../errors.ts'
import type { Actor } from '../host.ts'
import type { StoredRule } from '../store/settings.ts'
import { renewedPeople, shownRule, storedRuleOf } from './approval.ts'
import { ACTIONS, type OperationRecord } from './record.ts'

/** A write request as its caller has sent it, before validation. */
export interface Submission {
  readonly kind: Kind
  readonly key: string
  readonly request: Requests[Kind]
  readonly actor: Actor
  readonly isRetry: boolean
  readonly isReset?: true | undefined
  /** For a row of a payment list: the auditor with which the list was allowed. */
  readonly auditor?: string | undefined
  readonly list?: Terms['list']
  readonly upload?: { readonly file: string; readonly digest: string } | undefined
  readonly knownActors?: readonly Actor[] | undefined
}

export type Resolved = Pick<OperationRecord, 'terms' | 'payload' | 'rule'> & {
  readonly asset: KnownAsset | undefined
}

/**
 * Validates a request, and resolves its names. `present` is the current approval rule of the group. Throws the error of an invalid
 * request.
 */
export async function resolveSubmission(
  {
    kind,
    request,
    upload,
    knownActors = [],
    isReset,
    auditor,
    list,
  }: Omit<Submission, 'actor' | 'isRetry'>,
  scope: ActionScope,
  present: StoredRule | undefined,
): Promise<Resolved> {
  const { account, reference, arguments: values, artifact } = recordOf(request)
  const checked: Terms = await ACTIONS[kind].check(request, scope)
  if (auditor !== undefined && checked.notice !== undefined && checked.auditor !== auditor)
    refuse('otherAuditor', { notice: checked.notice })
  assertAuditorIsAccepted(scope, checked)
  const rule = checked.rule && (await storedRuleOf(checked.rule, scope, knownActors))
  const terms = {
    account:
      checked.account ??
      scope.group.accountNamed(typeof account === 'string' ? account : undefined),
    ...(typeof reference === 'string' && { reference }),
    ...checked,
    ...(rule && { rule: shownRule(rule), renewed: renewedPeople(present, rule), isReset }),
    ...(list && { list }),
  }
  const payload: Payload = {
    arguments: Array.isArray(values) ? values : undefined,
    artifact,
    upload: upload?.file,
  }
  return {
    terms,
    rule,
    payload,
    asset: terms.asset === undefined ? undefined : await scope.names.asset(terms.asset),
  }
}
