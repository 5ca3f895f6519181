import { useEffect, useState } from 'preact/hooks'

/** A place in the console: `#/1/block/42`. */
export interface Route {
  /** As typed; empty for the group that opens first. */
  readonly group: string
  readonly page: string
  readonly args: readonly string[]
}

function readRoute(hash: string): Route {
  const [group = '', page = '', ...args] = hash
    .replace(/^#\/?/, '')
    .split('/')
    .map((part) => decoded(part))
  return { group, page, args }
}

/** An address typed by hand may not be valid. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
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
