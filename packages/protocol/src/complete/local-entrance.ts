import { messageOf } from '@bcos-ts/common'
import type {
  GroupEntrance,
  GroupService,
  GroupSubmission,
  ImportResult,
  RequestSender,
} from '../ports/index.ts'
import { completeGroup } from './services.ts'

/** The entrance of a group on this thread. `answer` runs its methods. */
export function localEntrance(given: GroupService, answer: GroupEntrance['answer']): GroupEntrance {
  const group = completeGroup(given)
  const { pool } = group
  const handle = group.handleInWorker?.bind(group) ?? group.answerApart?.bind(group)
  const submit = ({ transaction, onOutcome }: GroupSubmission): ImportResult | Error => {
    try {
      return pool.submit(transaction, onOutcome)
    } catch (error) {
      return error instanceof Error ? error : new Error(messageOf(error))
    }
  }
  const submitAll = (all: readonly GroupSubmission[]): (ImportResult | Error)[] => {
    pool.prefetch(all.map(({ transaction }) => transaction))
    return all.map(submit)
  }
  return {
    submit: async (all) =>
      group.submitInWorker?.(all.map((one) => ({ onOutcome: undefined, ...one }))) ??
      submitAll(all),
    answer: handle === undefined ? answer : answerByText(handle, group.id),
    status: async () => ({
      height: group.chain.height(),
      pendingCount: pool.size(),
      role: group.role(),
    }),
    whenHeld: async (hash, timeoutMs) => group.sync.whenHeld(hash, timeoutMs),
    onCommit: (listener) => group.chain.onCommit(listener),
  }
}

/** `answer` of an entrance, for a program that only answers the text of requests. */
export function answerByText(
  handle: (text: string, sender: RequestSender) => Promise<string>,
  groupId: number,
): GroupEntrance['answer'] {
  return async (requests) => {
    const answers: string[] = []
    for (const { dialect, id, method, params } of requests) {
      const text = JSON.stringify({ jsonrpc: '2.0', id, method, params })
      const path = dialect === 'ethereum' ? `/eth/${groupId}` : undefined
      answers.push((await handle(text, { refusals: 'now', path })).trimEnd())
    }
    return answers
  }
}
