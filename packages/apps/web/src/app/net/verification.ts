import type { Verification } from '@bcos-ts/solidity/browser'
import { callServer } from './server.ts'

/** The server compares the code at an address with a source: the published one, unless another is given. */
export function verifySource(
  groupId: number,
  address: string,
  source?: unknown,
): Promise<Verification> {
  const path = `verify?group=${groupId}&address=${encodeURIComponent(address)}`
  return callServer(path, source)
}
