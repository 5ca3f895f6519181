import type { AllianceControl } from '@bcos-ts/alliance'
import { privateExtensionsIn } from '@bcos-ts/protocol/internal/groups'
import type { Caller } from './caller.ts'
import { type Exchange, sendJson } from './exchange.ts'
import { answerInput, type Input } from './input.ts'
import { mayDo } from './roles.ts'

type Call = (control: AllianceControl, input: Input) => Promise<unknown>

/** What users can do. Changes that end a membership or move the node need the command line. */
const CALLS: ReadonlyMap<string, Call> = new Map<string, Call>([
  ['view', (control) => control.view()],
  [
    'inbox',
    async (control) => (await control.inbox?.()) ?? { items: [], moreFrom: [], unread: [] },
  ],
  [
    'decide',
    async (control, input) =>
      control.decide?.({
        id: input.text('id'),
        isApproved: input.boolean('isApproved'),
        ...(input.has('words') && { words: input.text('words') }),
      }),
  ],
  [
    'signVote',
    async (control, input) => {
      const [to, data, account] = [input.text('to'), input.text('data'), input.text('account')]
      return (await control.signVote?.({ group: input.number('group'), to, data, account })) ?? {}
    },
  ],
  [
    'inviteAs',
    async (control, input) =>
      control.inviteAs?.({
        name: input.text('name'),
        hours: input.number('hours'),
        memberKind: input.oneOf('memberKind', ['participant', 'regulator', 'witness']),
        isWitness: input.has('isWitness') && input.boolean('isWitness'),
      }),
  ],
  ['holdings', async (control) => control.holdings?.()],
  ['history', async (control) => (await control.history?.()) ?? []],
  [
    'rename',
    async (control, input) => control.rename?.({ displayName: input.text('displayName') }),
  ],
  ['withdraw', async (control, input) => control.withdraw?.({ name: input.text('name') })],
  [
    'invite',
    (control, input) => control.invite({ name: input.text('name'), hours: input.number('hours') }),
  ],
  [
    'inviteObserver',
    async (control, input) =>
      control.inviteObserver?.({ name: input.text('name'), hours: input.number('hours') }),
  ],
  [
    'registerKey',
    async (control, input) => {
      const [account, group] = [input.text('account'), input.number('group')]
      const request = { accounts: [account], groups: [group], isNewOnly: true }
      await control.register?.({ ...request, right: 'write' })
      return (await control.ownerToAccept?.({ account, group })) ?? {}
    },
  ],
  [
    'vote',
    (control, input) =>
      control.vote({
        request: input.text('request'),
        isFor: input.boolean('isFor'),
        ...(input.has('words') && { words: input.text('words') }),
      }),
  ],
  ['revoke', (control, input) => control.revoke({ node: input.text('node') })],
  [
    'proposeGroup',
    (control, input) =>
      control.proposeGroup({
        name: input.text('name'),
        sealers: input.texts('sealers'),
        observers: input.texts('observers'),
        ...(input.has('writers') && { writers: input.texts('writers') }),
        ...(input.has('witnesses') && { witnesses: input.texts('witnesses') }),
        ...(input.has('isBusiness') && { isBusiness: input.boolean('isBusiness') }),
        ...(input.has('ethereumChainId') && { ethereumChainId: input.number('ethereumChainId') }),
        ...(input.has('privateExtensions') && {
          privateExtensions: privateExtensionsIn(input.texts('privateExtensions')),
        }),
        ...(input.has('hasHiddenTransfers') && {
          hasHiddenTransfers: input.boolean('hasHiddenTransfers'),
        }),
      }),
  ],
  [
    'answer',
    (control, input) =>
      control.answer({ groups: input.texts('groups'), isYes: input.boolean('isYes') }),
  ],
  [
    'changeRole',
    (control, input) =>
      control.changeRole({
        groups: input.texts('groups'),
        member: input.text('member'),
        role: input.oneOf('role', ['sealer', 'observer', 'none']),
        ...(input.has('isWriter') && { isWriter: input.boolean('isWriter') }),
        ...(input.has('isWitness') && { isWitness: input.boolean('isWitness') }),
      }),
  ],
])

/** Passes a call of a user to the agent of the organisation. The agent receives only the members that were checked. */
export async function forwardCall(
  exchange: Exchange,
  caller: Caller,
  connect: () => AllianceControl,
): Promise<void> {
  await answerInput(exchange, async (request) => {
    const method = request.text('method')
    const call = CALLS.get(method)
    if (call === undefined) {
      const reason = `the console does not pass the call ${JSON.stringify(method)}`
      return caller.refuse(reason)
    }
    const operation = `alliance ${method}`
    if (!(await caller.permit(operation))) return undefined
    const input = request.inner('input')
    const run = async (): Promise<unknown> => call(connect(), input)
    const isReading = mayDo('viewer', operation)
    const result = await (isReading ? run() : caller.act(operation, input.logged(), run))
    return sendJson(exchange, 200, { result: result ?? null })
  })
}
