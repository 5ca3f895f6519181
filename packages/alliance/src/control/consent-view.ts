/**
 * What the people of an organisation see of its mandate.
 * @module
 */
import {
  decodeMandates,
  type Mandates,
  nodeListOf,
  trusteeOf,
} from '@bcos-ts/protocol/internal/groups'
import { agreedGroups } from '../log/agreed-group.ts'
import { consentOf } from '../log/consent.ts'
import { nameOf, SINCE } from '../log/notes.ts'
import type { ActualRoles } from '../log/plan.ts'
import { obstacleIn } from '../log/revision.ts'
import type { AllianceState, SignedMandate } from '../log/state.ts'
import { dismissalDueMs, hasChosen } from '../log/trustees.ts'
import type { GroupStatus } from './chain-view.ts'
import type { OwnState } from './find-by-name.ts'

/** Who can consent to a new root key of this organisation. A candidate sees those of the member whose place it asks for. */
export interface ConsentView {
  /** The address of the key in a recovery file, 40 digits. */
  readonly recoveryKey: string | undefined
  /** One that is no member has no inbox. */
  readonly trustee:
    | {
        readonly name: string
        readonly isMember: boolean
        /** The address of the root key with which it signs at present, 40 digits. */
        readonly key?: string
        /** Whether this organisation has chosen or confirmed that key. */
        readonly isChosen?: boolean
      }
    | undefined
  /** The mandate of this organisation that is not in force yet. */
  readonly waiting:
    | {
        readonly text: string
        readonly hasConsent: boolean
        /** The name of the next trustee, if that is another one. Empty for none. */
        readonly newTrustee?: string
        /** If it only removes the trustee, and has its consent: from when it needs no approval. 0: already. */
        readonly dueMs?: number
      }
    | undefined
  /** Whether this root key replaces an earlier one. */
  readonly isNewKey: boolean
  /** Whether another key asks to replace this one. */
  readonly isBeingReplaced?: boolean
  /** The recovery key of that earlier root key. */
  readonly formerRecoveryKey: string | undefined
  /** Why the log takes no mandates. */
  readonly obstacle: string | undefined
  /** The numbers of its groups that lack the extension `consent`. */
  readonly groupsWithoutRule: readonly number[]
  /** The numbers of its other groups whose chains do not have what the log says, or do not answer. */
  readonly groupsBehind: readonly number[]
  /** The numbers of its groups in which its list of nodes lacks its present first node. That node neither sends nor gets documents there. */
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

/** A chain without a list of the member is about to get the one in the log, which can be outdated too. */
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
  return lacksNodes || keysIn(decodeMandates(actual.mandates)) !== keysIn(mandates)
}
