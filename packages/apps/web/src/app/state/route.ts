import { useEffect, useState } from 'preact/hooks'
import { orNothing } from './or-nothing.ts'

/** A place in the console: `#/1/block/42`. */
export interface Route {
  /** The group as typed in the URL; empty for the group that opens first. */
  readonly group: string
  readonly page: string
  readonly args: readonly string[]
}

function readRoute(hash: string): Route {
  const [group = '', page = '', ...args] = hash
    .replace(/^#\/?/, '')
    .split('/')
    // An address typed by hand may not be valid.
    .map((part) => orNothing(() => decodeURIComponent(part)) ?? part)
  return { group, page, args }
}

export function linkTo(
  groupId: number,
  page: string,
  ...args: readonly (string | number)[]
): string {
  return `#/${[groupId, page, ...args].map((part) => encodeURIComponent(part)).join('/')}`
}

export function useRoute(): Route {
  const [hash, setHash] = useState(location.hash)
  useEffect(() => {
    const onChange = (): void => setHash(location.hash)
    addEventListener('hashchange', onChange)
    return () => removeEventListener('hashchange', onChange)
  }, [])
  return readRoute(hash)
}

/** What every page receives: the parts of the address after its name. */
export interface PageProps {
  readonly args: readonly string[]
}
