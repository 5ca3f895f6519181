/**
 * Whether the shown data are current, old or unknown. Every `useAnswer` reports here, and the frame tells the user.
 * @module
 */
import { createContext } from 'preact'
import { useContext, useEffect, useState } from 'preact/hooks'

/** What the newest question for the height has shown. It is `late` while an answer is overdue, as from a frozen node. */
export interface NodeState {
  readonly kind: 'asking' | 'answers' | 'late' | 'failed'
  readonly error?: unknown
  /** The time of the last answer of a silent node. */
  readonly answeredMs?: number | undefined
}

export const NodeStateContext = createContext<NodeState>({ kind: 'asking' })

export const isSilent = ({ kind }: NodeState): boolean => kind === 'late' || kind === 'failed'

export function useIsNodeSilent(): boolean {
  return isSilent(useContext(NodeStateContext))
}

/** What shown data lack: the time of an old value, or `unknown` if a failure has left no value. */
export type Lack = number | 'unknown'

/** What the shown parts lack together. */
export interface Lacks {
  /** The time of the oldest value that could not be renewed. */
  readonly oldestMs: number | undefined
  readonly hasUnknown: boolean
}

const lacks = new Map<object, Lack>()
const listeners = new Set<() => void>()

/** Reports that the data of a source are old or unknown. `undefined` withdraws the source's report. */
export function reportLack(source: object, lack: Lack | undefined): void {
  if (lacks.get(source) === lack) return
  if (lack === undefined) lacks.delete(source)
  else lacks.set(source, lack)
  for (const listener of listeners) listener()
}

function allLacks(): Lacks {
  const times = [...lacks.values()].filter((one) => one !== 'unknown')
  return {
    oldestMs: times.length > 0 ? Math.min(...times) : undefined,
    hasUnknown: times.length < lacks.size,
  }
}

export function useLacks(): Lacks {
  const [all, setAll] = useState(allLacks)
  useEffect(() => {
    const listener = (): void => setAll(allLacks())
    listeners.add(listener)
    listener()
    return () => listeners.delete(listener)
  }, [])
  return all
}
