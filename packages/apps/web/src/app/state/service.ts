import type { Right } from '@bcos-ts/service/internal'
import { createContext } from 'preact'
import { useContext, useMemo } from 'preact/hooks'
import { type Query, type Reads, readService } from '../net/service.ts'
import { useChain } from './chain.ts'
import { useSession } from './session.ts'
import { type Answer, useRepeatedAnswer } from './use-answer.ts'

const REFRESH_MS = 3000
const APPROVALS_MS = 5000
/** Without a new block, only one in this many periodic renewals asks the service. */
const IDLE_TURNS = 4
/** The paths of the service whose answers change without a new block. */
const OFF_CHAIN: ReadonlySet<string> = new Set(['operations', 'approval-rule', 'list-batches'])

/** Counts the changes that the user has made on a page. Its lists are read again after each. */
export const ChangesContext = createContext(0)

/** Whether the user may do this with the service in the selected group. The log of an alliance has no business. */
export function useHasRight(right: Right): boolean {
  const { names, groupId } = useChain()
  const isInternal = names.groups.some((one) => one.number === groupId && one.isInternal)
  return useSession().serviceRights.includes(right) && !isInternal
}

/** The number of operations that wait for a second person, for users who can be that person. */
export function useApprovals(): number {
  const [{ groupId }, mayPay] = [useChain(), useHasRight('pay')]
  const count = async (): Promise<number> => {
    if (!mayPay) return 0
    const { items } = await readService(groupId, 'operations', { unfinished: true, limit: 200 })
    return items.filter(({ state }) => state === 'awaitingApproval').length
  }
  return useRepeatedAnswer(count, [groupId, mayPay], APPROVALS_MS).value ?? 0
}

/** An answer of the service that stays up to date. */
export function useService<TPath extends keyof Reads>(
  path: TPath,
  query: Query = {},
  periodMs = REFRESH_MS,
): Answer<Reads[TPath]> {
  const { groupId, height } = useChain()
  const [inputs, changes] = [[groupId, path, JSON.stringify(query)], useContext(ChangesContext)]
  const last = useMemo<{ value?: Reads[TPath]; height?: number | undefined; idle: number }>(
    () => ({ idle: 0 }),
    [...inputs, changes],
  )
  const load = async (): Promise<Reads[TPath]> => {
    last.idle = last.height === height && !OFF_CHAIN.has(path) ? last.idle + 1 : 0
    // Without a new block, most renewals return the kept value. The first one after a block still asks the service, because the index and
    // the content of documents arrive later than their block.
    if (last.value !== undefined && last.idle > 0 && last.idle % IDLE_TURNS !== 1) return last.value
    // After a failure, the kept value must not pass for a new answer.
    last.height = undefined
    const value = await readService(groupId, path, query)
    Object.assign(last, { value, height })
    return value
  }
  return useRepeatedAnswer(load, inputs, periodMs, [changes])
}
