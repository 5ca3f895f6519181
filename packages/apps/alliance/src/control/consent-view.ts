/**
 * Shows an organisation its mandate: the recovery key and the trustee that can consent to replacing its root key.
 * @module
 */
import {
  decodeMandates,
  type Mandates,
  nodeListOf,
  trusteeOf,
} from '@bcos-ts/protocol/internal/groups'
import { agreedGroups } from '../log/agreed-group.ts'
import { consentOf, isProtectedMember, staleKeyOf } from '../log/consent.ts'
import { nameOf, SINCE } from '../log/notes.ts'
import type { ActualRoles } from '../log/plan.ts'
import { obstacleIn } from '../log/revision.ts'
import type { AllianceState, SignedMandate } from '../log/state.ts'
import { dismissalDueMs, hasChosen } from '../log/trustees.ts'
import type { GroupStatus } from './chain-view.ts'
import type { OwnState } from './find-by-name.ts'

/**
 * Who can consent to a new root key of this organisation. A candidate that asks to replace a member's root key sees
 * that member's recovery key and trustee.
 */
export interface ConsentView {
  /** The address of the recovery file's key, as 40 hexadecimal digits. */
  readonly recoveryKey: string | undefined
  /** The organisation's trustee, if any. A trustee that is no longer a member has no inbox in which it could be asked. */
  readonly trustee:
    | {
        readonly name: string
        readonly isMember: boolean
        /** The address of the trustee's current root key, as 40 hexadecimal digits. */
        readonly key?: string
        /** Whether this organisation has itself chosen or confirmed that key as its trustee. */
        readonly isChosen?: boolean
      }
    | undefined
  /** The organisation's pending change of recovery key or trustee, if any. */
  readonly waiting:
    | {
        readonly text: string
        readonly hasConsent: boolean
        /** The name of the new trustee if the trustee changes, or an empty string if it is removed. */
        readonly newTrustee?: string
        /**
         * For a change that only removes the trustee and has its consent: the time from which it needs no approval. 0
         * means at once.
         */
        readonly dueMs?: number
      }
    | undefined
  /** Whether this root key replaces an earlier one. */
  readonly isNewKey: boolean
  /** Whether a request to replace this organisation's root key is pending. */
  readonly isBeingReplaced?: boolean
  /** The recovery key of the root key that this one replaces. */
  readonly formerRecoveryKey: string | undefined
  /** Why the log cannot accept mandates yet, such as members with a lower revision. `undefined` if it can. */
  readonly obstacle: string | undefined
  /** The numbers of the organisation's groups that lack the extension `consent`. */
  readonly groupsWithoutRule: readonly number[]
  /**
   * The numbers of the organisation's other groups whose chains do not have its latest mandate or node list yet, or do
   * not answer.
   */
  readonly groupsBehind: readonly number[]
  /**
   * The numbers of the groups in which the organisation's signed node list lacks its current first node. That node
   * neither sends nor receives documents there.
   */
  readonly groupsWithoutNode?: readonly number[]
}

export function consentView(
  { state, self }: OwnState,
  statuses: ReadonlyMap<number, GroupStatus>,
): ConsentView {
  const { mandates, waiting } = consentOf(state)
  const request = [...state.requests.values()].find(({ candidate }) => candidate.id === self)
  const { replaces = '' } = request?.candidate ?? state.members.get(self) ?? {}
  const [member, signed] = request ? [replaces, request.signed] : [self, waiting.get(self)]
  const groupsWhere = (holds: (actual: ActualRoles | undefined) => boolean): readonly number[] =>
    agreedGroups(state).flatMap(({ number, members }) => {
      const actual = statuses.get(number)?.actual
      return members.some((one) => one.member === self) && holds(actual) ? number : []
    })
  return {
    ...mandateView(state, member, signed),
    isNewKey: replaces !== '',
    isBeingReplaced: [...state.requests.values()].some(
      ({ candidate }) => candidate.replaces === self,
    ),
    formerRecoveryKey: mandates.get(replaces)?.recoveryKey,
    obstacle: obstacleIn(state, SINCE.consent),
    groupsWithoutRule: groupsWhere(
      (actual) => actual !== undefined && actual.mandates === undefined,
    ),
    groupsBehind: groupsWhere(
      (actual) => actual === undefined || isBehind({ state, self }, actual),
    ),
    groupsWithoutNode: groupsWhere((actual) => lacksOwnNode({ state, self }, actual?.nodeLists)),
  }
}

function mandateView(
  state: AllianceState,
  member: string,
  signed: SignedMandate | undefined,
): Pick<ConsentView, 'recoveryKey' | 'trustee' | 'waiting'> {
  const { mandates } = consentOf(state)
  const [id, next] = [trusteeOf(mandates, member), signed?.mandate.trustee]
  const dueMs = signed && dismissalDueMs(state, { votes: [], ...signed })
  return {
    recoveryKey: mandates.get(member)?.recoveryKey,
    trustee:
      id === undefined
        ? undefined
        : {
            name: nameOf(state, id),
            isMember: state.members.has(id),
            key: id,
            isChosen: hasChosen(state, member, id),
          },
    waiting: signed && {
      text: signed.text,
      hasConsent: signed.consent !== undefined,
      ...(dueMs !== undefined && { dueMs }),
      ...(next !== mandates.get(member)?.trustee && {
        newTrustee: next === undefined ? '' : nameOf(state, next),
      }),
    },
  }
}

/**
 * Whether the member's signed node list lacks its current first node. `row` has the lists on a chain. If the member has
 * none there, the list in the log is checked, because the chain is about to get that one.
 */
function lacksOwnNode({ state, self }: OwnState, row: string | undefined): boolean {
  const nodeId = state.members.get(self)?.place.nodeId
  if (row === undefined || nodeId === undefined) return false
  const list = nodeListOf(row, self) ?? consentOf(state).nodeLists.get(self)
  return list?.nodes.includes(nodeId) === false
}

function isBehind({ state, self }: OwnState, actual: ActualRoles): boolean {
  if (actual.mandates === undefined) return false
  const { mandates, nodeLists } = consentOf(state)
  const keysIn = (all: Mandates) => [all.get(self)?.recoveryKey, trusteeOf(all, self)].join()
  const lacksNodes = actual.nodeLists?.includes(nodeLists.get(self)?.text ?? `:${self}:`) === false
  const onChain = decodeMandates(actual.mandates)
  const isStale =
    isProtectedMember(state, self) && staleKeyOf(consentOf(state), onChain, self) !== undefined
  return lacksNodes || isStale || keysIn(onChain) !== keysIn(mandates)
}
