import { BcosError, messageOf, recordOf } from '@bcos-ts/common'
import { Fields } from '../log/fields.ts'
import type { AllianceControl } from './control.ts'

declare function fetch(
  url: string,
  init: { method: string; headers: Record<string, string>; body: string },
): Promise<{ readonly status: number; json(): Promise<unknown> }>

/** How programs reach an agent. */
export interface ControlTarget {
  /** `http://127.0.0.1:PORT` */
  readonly url: string
  readonly token: string
  /** Creates the error for an agent that does not answer. */
  readonly noAnswer: (cause: unknown) => Error
}

/** The control interface of a running agent. Throws the errors of the agent. */
export function controlClient({ url, token, noAnswer }: ControlTarget): AllianceControl {
  return agentClient({ url, token, noAnswer })
}

/** The same, with a type in which no method is optional. */
export function agentClient({ url, token, noAnswer }: ControlTarget): Required<AllianceControl> {
  const call = async (method: string, init: unknown = {}): Promise<unknown> => {
    const response = await fetch(`${url}/${method}`, {
      method: 'POST',
      headers: {
        Authorization: `Bearer ${token}`,
        'Content-Type': 'application/json',
        // A busy machine could send the next request just when the agent closes an idle connection.
        Connection: 'close',
      },
      body: JSON.stringify(init),
    }).catch((error: unknown) => {
      throw noAnswer(error)
    })
    const answer = await response.json().catch((error: unknown) => {
      throw noAnswer(messageOf(error))
    })
    if (response.status === 200) return recordOf(answer)['result']
    const error = new Fields(answer).inner('error')
    const [code, message] = [error.text('code', /./), error.text('message', /./)]
    throw response.status === 401
      ? noAnswer(message)
      : new BcosError(code, message, { details: {} })
  }
  const ask = async <T>(method: string, init?: unknown): Promise<T> =>
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the agent is the same program
    (await call(method, init)) as T
  const act =
    <T>(method: string) =>
    async (init: T): Promise<void> =>
      void (await call(method, init))
  return {
    view: () => ask('view'),
    inbox: () => ask('inbox'),
    decide: (init) => ask('decide', init),
    signVote: (init) => ask('signVote', init),
    countVotes: (init) => ask('countVotes', init),
    proposeExtensions: (init) => ask('proposeExtensions', init),
    invite: (init) => ask('invite', init),
    inviteObserver: (init) => ask('inviteObserver', init),
    inviteAs: (init) => ask('inviteAs', init),
    assignGroup: act('assignGroup'),
    register: (init) => ask('register', init),
    accounts: () => ask('accounts'),
    directory: () => ask('directory'),
    history: () => ask('history'),
    inviteNewKey: (init) => ask('inviteNewKey', init),
    replaceAccount: (init) => ask('replaceAccount', init),
    ownerToAccept: (init) => ask('ownerToAccept', init),
    setRetired: (init) => ask('setRetired', init),
    holdings: () => ask('holdings'),
    handOver: act('handOver'),
    rename: act('rename'),
    withdraw: act('withdraw'),
    addNode: act('addNode'),
    removeNode: act('removeNode'),
    closeGroup: act('closeGroup'),
    vote: act('vote'),
    remove: act('remove'),
    revoke: act('revoke'),
    leave: () => act('leave')({}),
    move: act('move'),
    proposeGroup: act('proposeGroup'),
    answer: act('answer'),
    changeRole: act('changeRole'),
  }
}
