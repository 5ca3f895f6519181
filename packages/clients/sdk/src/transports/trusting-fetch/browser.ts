import type { FetchInit } from './node.ts'

/** Plain `fetch`, which ignores `ca`: a browser decides itself which authorities it trusts. */
export function trustingFetch(url: string, init: FetchInit, _ca?: string): Promise<Response> {
  return fetch(url, init)
}
