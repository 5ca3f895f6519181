/**
 * Data that stay in this browser. All its tabs share them: a tab changes what is stored now, never a copy, and shows the changes of the others.
 * @module
 */
import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { orNothing } from './or-nothing.ts'

const PREFIX = 'bcos-ts:'

const watchers = new Set<{ readonly prefix: string; readonly onChange: () => void }>()

/** Tells the watchers of a storage key that it has changed. Without a key, anything may have changed. */
function announce(key?: string | null): void {
  for (const { prefix, onChange } of watchers) if (key?.startsWith(prefix) ?? true) onChange()
}

if (typeof window !== 'undefined') {
  addEventListener('storage', ({ key }) => announce(key))
  // A page that returns with the Back button reads everything again: it gets no storage events while the browser keeps it.
  addEventListener('pageshow', ({ persisted }) => persisted && announce())
}

/** Reports when any tab changes an entry whose name begins with `prefix`. Returns what ends that. */
export function watchStored(prefix: string, onChange: () => void): () => void {
  const watcher = { prefix: PREFIX + prefix, onChange }
  watchers.add(watcher)
  return () => void watchers.delete(watcher)
}

/** What `read` returns, again whenever any tab changes an entry whose name begins with `prefix`. */
export function useStored<T>(prefix: string, read: () => T): T {
  const [turn, setTurn] = useState(0)
  useLayoutEffect(() => watchStored(prefix, () => setTurn((before) => before + 1)), [prefix])
  return useMemo(read, [prefix, turn])
}

export function readStored<T>(
  name: string,
  isValid: (value: unknown) => value is T,
): T | undefined {
  // Storage can be disabled, and other pages of this host can write into it.
  const value: unknown = orNothing(() => JSON.parse(localStorage.getItem(PREFIX + name) ?? 'null'))
  return isValid(value) ? value : undefined
}

const itemsOf = (name: string): readonly unknown[] => readStored(name, Array.isArray) ?? []

/** The valid items of a stored list. */
export function readStoredList<T>(
  name: string,
  isItem: (value: unknown) => value is T,
): readonly T[] {
  return itemsOf(name).filter(isItem)
}

/** Changes the list as it is now. Items that this release cannot read stay. Returns `false` when the browser does not keep it. */
export function changeStoredList<T>(
  name: string,
  isItem: (value: unknown) => value is T,
  change: (items: readonly T[]) => readonly T[],
): boolean {
  const items = itemsOf(name)
  return store(name, [...change(items.filter(isItem)), ...items.filter((one) => !isItem(one))])
}

/** Stores a single value; lists have `changeStoredList`. Returns `false` when the browser does not keep it. */
export function store(name: string, value: unknown): boolean {
  try {
    localStorage.setItem(PREFIX + name, JSON.stringify(value))
    return true
  } catch {
    return false
  } finally {
    announce(PREFIX + name)
  }
}

export function forget(name: string): void {
  orNothing(() => localStorage.removeItem(PREFIX + name))
  announce(PREFIX + name)
}

export function storedNames(prefix: string): readonly string[] {
  const all = orNothing(() => Object.keys(localStorage)) ?? []
  return all.filter((one) => one.startsWith(PREFIX + prefix)).map((one) => one.slice(PREFIX.length))
}

export function isText(value: unknown): value is string {
  return typeof value === 'string'
}
