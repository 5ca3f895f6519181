/**
 * How pages load data. An answer belongs to its inputs, is old once its renewal fails or is overdue, and is asked for again
 * after a failure.
 * @module
 */
import { systemClock } from '@bcos-ts/common'
import { createContext } from 'preact'
import { useCallback, useContext, useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { isFailedRequest, isUnknownMethod } from '../net/node-errors.ts'
import { type Lack, reportLack, useIsNodeSilent } from './freshness.ts'

/** A renewal is overdue after this time, or after its period if that is longer. */
const PATIENCE_MS = 5000
const RETRY_MS = 2000
/** The longest pause before a refused request is repeated. A refusal seldom ends by itself, so the pauses double up to this one. */
const RETRY_MS_MAX = 60_000

export interface Answer<T> {
  /** The loaded value, never that of other inputs. It stays visible while it is renewed, also when that fails. */
  readonly value: T | undefined
  readonly error: unknown
  readonly isLoading: boolean
  /** When the value arrived. */
  readonly loadedMs: number | undefined
  /** Whether the renewal of the value has failed or is overdue. The frame says so; a page must not word it as the present. */
  readonly isOld: boolean
  readonly reload: () => void
}

/** Whether the pages update themselves. Users can pause them. */
export const LiveContext = createContext(true)

/** The answers to one set of inputs. Requests never overlap, so a slow one is not dropped for the next. */
class Question<T> {
  load: () => Promise<T>
  state: Omit<Answer<T>, 'reload'> = {
    value: undefined,
    error: undefined,
    isLoading: true,
    loadedMs: undefined,
    isOld: false,
  }
  readonly #patienceMs: number
  readonly #onChange: () => void
  #phase: 'idle' | 'asking' | 'outdated' | 'ended' = 'idle'
  #failures = 0
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(load: () => Promise<T>, patienceMs: number, onChange: () => void) {
    this.load = load
    this.#patienceMs = patienceMs
    this.#onChange = onChange
  }

  /** Starts a request. If one is running, another one follows it. */
  ask(): void {
    if (this.#phase === 'idle') void this.#run()
    else if (this.#phase === 'asking') this.#phase = 'outdated'
  }

  end(): void {
    this.#phase = 'ended'
    clearTimeout(this.#timer)
    reportLack(this, undefined)
  }

  async #run(): Promise<void> {
    this.#phase = 'asking'
    clearTimeout(this.#timer)
    const hasValue = this.state.loadedMs !== undefined
    if (hasValue) this.#timer = setTimeout(() => this.#set({ isOld: true }), this.#patienceMs)
    if (!this.state.isLoading) this.#set({ isLoading: true })
    try {
      const value = await this.load()
      this.#failures = 0
      this.#finish({ value, error: undefined, loadedMs: systemClock.nowMs(), isOld: false })
    } catch (error) {
      this.#failures++
      this.#finish({ error, isOld: hasValue })
    }
  }

  #finish(result: Partial<Answer<T>>): void {
    if (this.#phase === 'ended') return
    const isOutdated = this.#phase === 'outdated'
    this.#phase = 'idle'
    clearTimeout(this.#timer)
    this.#set({ ...result, isLoading: isOutdated })
    if (isOutdated) this.ask()
    else if (this.#failures > 0 && !isUnknownMethod(result.error)) {
      const factor = isFailedRequest(result.error) ? 1 : 2 ** this.#failures
      this.#retryIn(Math.min(factor * RETRY_MS, RETRY_MS_MAX))
    }
  }

  #retryIn(ms: number): void {
    this.#timer = setTimeout(() => (document.hidden ? this.#retryIn(RETRY_MS) : this.ask()), ms)
  }

  #set(change: Partial<Answer<T>>): void {
    this.state = { ...this.state, ...change }
    reportLack(this, this.#lack())
    this.#onChange()
  }

  #lack(): Lack | undefined {
    const { isOld, loadedMs, error } = this.state
    if (isOld) return loadedMs
    return isFailedRequest(error) ? 'unknown' : undefined
  }
}

/**
 * Loads data. `inputs` say what is asked: when one changes, the value is gone until the new one arrives. `renewals`, such as the
 * height, say when to ask the same again: the value stays meanwhile.
 */
export function useAnswer<T>(
  load: () => Promise<T>,
  inputs: readonly unknown[],
  renewals: readonly unknown[] = [],
  patienceMs = PATIENCE_MS,
): Answer<T> {
  const [, setTurn] = useState(0)
  const question = useMemo(
    () => new Question(load, patienceMs, () => setTurn((before) => before + 1)),
    inputs,
  )
  question.load = load
  const latest = useRef(question)
  latest.current = question
  useEffect(() => () => question.end(), [question])
  useEffect(() => question.ask(), [question, ...renewals])
  const isNodeSilent = useIsNodeSilent()
  useEffect(() => {
    // A failed request is repeated as soon as the node answers again. Otherwise it could wait for a minute: the service reports a silent
    // node as a refusal, and refused requests are repeated after growing pauses.
    if (!isNodeSilent && question.state.error !== undefined) question.ask()
  }, [isNodeSilent])
  const reload = useCallback(() => latest.current.ask(), [])
  return { ...question.state, reload }
}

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
      clearTimeout(timer)
      timer = undefined
      if (!document.hidden || isFirst.current) await run()
      isFirst.current = false
      if (isOn && isLive) timer = setTimeout(() => void turn(), periodMs)
    }
    // A tab that becomes visible again runs the function at once, because its values can be of any age.
    const wake = (): void => void (timer !== undefined && turn())
    document.addEventListener('visibilitychange', wake)
    void turn()
    return () => {
      isOn = false
      clearTimeout(timer)
      document.removeEventListener('visibilitychange', wake)
    }
  }, [...inputs, isLive])
}

/** Like `useAnswer`, and renews the value every period. */
export function useRepeatedAnswer<T>(
  load: () => Promise<T>,
  inputs: readonly unknown[],
  periodMs: number,
  renewals: readonly unknown[] = [],
): Answer<T> {
  const answer = useAnswer(load, inputs, renewals, Math.max(PATIENCE_MS, periodMs))
  const isLoading = useRef(true)
  isLoading.current = answer.isLoading
  usePeriodic(async () => (isLoading.current ? undefined : answer.reload()), periodMs, [])
  return answer
}
