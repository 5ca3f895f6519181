import type { AllianceControl } from '@bcos-ts/alliance'
import { askServer, memberOf } from './server.ts'

const OK = 200

type Calls = Pick<
  Required<AllianceControl>,
  | 'view'
  | 'inbox'
  | 'decide'
  | 'signVote'
  | 'inviteAs'
  | 'history'
  | 'holdings'
  | 'rename'
  | 'withdraw'
  | 'invite'
  | 'inviteObserver'
  | 'vote'
  | 'revoke'
  | 'proposeGroup'
  | 'answer'
  | 'changeRole'
> & {
  /** Lets a key of this browser write in a group, unless a member has set its right before. It may name the owner that the key should accept. */
  registerKey(input: {
    readonly account: string
    readonly group: number
  }): Promise<{ readonly owner?: string }>
}

/** The agent of the organisation, through the server of the console. Throws an error with the reason of a refusal. */
export const alliance: Calls = {
  view: () => call('view', {}),
  inbox: () => call('inbox', {}),
  decide: (input) => call('decide', input),
  signVote: (input) => call('signVote', input),
  inviteAs: (input) => call('inviteAs', input),
  history: () => call('history', {}),
  holdings: () => call('holdings', {}),
  rename: (input) => call('rename', input),
  withdraw: (input) => call('withdraw', input),
  invite: (input) => call('invite', input),
  inviteObserver: (input) => call('inviteObserver', input),
  registerKey: (input) => call('registerKey', input),
  vote: (input) => call('vote', input),
  revoke: (input) => call('revoke', input),
  proposeGroup: (input) => call('proposeGroup', input),
  answer: (input) => call('answer', input),
  changeRole: (input) => call('changeRole', input),
}

async function call<T>(method: keyof Calls, input: object): Promise<T> {
  const { status, body } = await askServer('alliance', { method, input })
  if (status === OK && typeof body === 'object' && body !== null && 'result' in body) {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the server of this page answers
    return body.result as T
  }
  throw new Error(memberOf(body, 'reason') || `status ${status}`)
}
