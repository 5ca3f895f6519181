import { orNothing } from './or-nothing.ts'

/** Data that stay in this browser. */
export function readStored<T>(
  name: string,
  isValid: (value: unknown) => value is T,
): T | undefined {
  // Storage can be disabled, and other pages of this host can write into it.
  const value: unknown = orNothing(() =>
    JSON.parse(localStorage.getItem(`bcos-ts:${name}`) ?? 'null'),
  )
  return isValid(value) ? value : undefined
}

/** Empty unless every stored item is valid. */
export function readStoredList<T>(
  name: string,
  isItem: (value: unknown) => value is T,
): readonly T[] {
  return readStored(name, (value) => Array.isArray(value) && value.every(isItem)) ?? []
}

/** Returns `false` when the browser does not keep it. */
export function store(name: string, value: unknown): boolean {
  try {
    localStorage.setItem(`bcos-ts:${name}`, JSON.stringify(value))
    return true
  } catch {
    return false
  }
}

export function forget(name: string): void {
  if (storedNames(name).length > 0) localStorage.removeItem(`bcos-ts:${name}`)
}

export function storedNames(prefix: string): readonly string[] {
  const all = orNothing(() => Object.keys(localStorage)) ?? []
  return all
    .filter((one) => one.startsWith(`bcos-ts:${prefix}`))
    .map((one) => one.slice('bcos-ts:'.length))
}

export function isText(value: unknown): value is string {
  return typeof value === 'string'
}
