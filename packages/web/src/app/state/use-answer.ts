import { createContext } from 'preact'
import { useCallback, useContext, useEffect, useRef, useState } from 'preact/hooks'

export interface Answer<T> {
  /** The last one stays visible while the next is loaded. */
  readonly value: T | undefined
  readonly error: unknown
  readonly isLoading: boolean
  readonly reload: () => void
}

/** Loads data, and again whenever one of the inputs changes. */
export function useAnswer<T>(load: () => Promise<T>, inputs: readonly unknown[]): Answer<T> {
  const [turn, setTurn] = useState(0)
  const [state, setState] = useState<Omit<Answer<T>, 'reload'>>({
    value: undefined,
    error: undefined,
    isLoading: true,
  })
  useEffect(() => {
    let isCurrent = true
    setState((before) => ({ ...before, isLoading: true }))
    const run = async (): Promise<void> => {
      try {
        const value = await load()
        if (isCurrent) setState({ value, error: undefined, isLoading: false })
      } catch (error) {
        if (isCurrent) setState((before) => ({ ...before, error, isLoading: false }))
      }
    }
    void run()
    return () => {
      isCurrent = false
    }
  }, [...inputs, turn])
  const reload = useCallback(() => setTurn((before) => before + 1), [])
  return { ...state, reload }
}

/** Whether the pages update themselves. Users can pause them. */
export const LiveContext = createContext(true)

/** Runs a function at once, and every period while the page is visible and not paused. Runs never overlap. */
export function usePeriodic(
  run: () => Promise<void>,
  periodMs: number,
  inputs: readonly unknown[],
): void {
  const isLive = useContext(LiveContext)
  const isFirst = useRef(true)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    let isOn = true
    const turn = async (): Promise<void> => {
      if (!document.hidden || isFirst.current) await run()
      isFirst.current = false
      if (isOn && isLive) timer = setTimeout(() => void turn(), periodMs)
    }
    void turn()
    return () => {
      isOn = false
      clearTimeout(timer)
    }
  }, [...inputs, isLive])
}

/** Loads data again and again. It waits for a slow answer, because a new question would drop it. */
export function useRepeatedAnswer<T>(
  load: () => Promise<T>,
  inputs: readonly unknown[],
  periodMs: number,
): Answer<T> {
  const answer = useAnswer(load, inputs)
  const isLoading = useRef(true)
  isLoading.current = answer.isLoading
  usePeriodic(async () => (isLoading.current ? undefined : answer.reload()), periodMs, [])
  return answer
}
