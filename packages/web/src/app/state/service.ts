import type { Right } from '@bcos-ts/service/internal'
import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import { type Query, type Reads, readService } from '../net/service.ts'
import { useChain } from './chain.ts'
import { useSession } from './session.ts'
import { type Answer, useRepeatedAnswer } from './use-answer.ts'

const REFRESH_MS = 3000

/** Counts the changes that the user has made on a page. Its lists are read again after each. */
export const ChangesContext = createContext(0)

/** Whether the user may do this with the service in the selected group. The log of an alliance has no business. */
export function useHasRight(right: Right): boolean {
  const { names, groupId } = useChain()
  const isInternal = names.groups.some((one) => one.number === groupId && one.isInternal)
  return useSession().serviceRights.includes(right) && !isInternal
}

/** An answer of the service that stays up to date. */
export function useService<TPath extends keyof Reads>(
  path: TPath,
  query: Query = {},
  periodMs = REFRESH_MS,
): Answer<Reads[TPath]> {
  const { groupId } = useChain()
  const inputs = [groupId, path, JSON.stringify(query), useContext(ChangesContext)]
  return useRepeatedAnswer(() => readService(groupId, path, query), inputs, periodMs)
}
