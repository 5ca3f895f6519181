import type { Verification } from '@bcos-ts/solidity/browser'
import { askServer, memberOf } from './server.ts'

/** The server compares the code at an address with a source: the published one, unless another is given. */
export async function verifySource(
  groupId: number,
  address: string,
  source?: unknown,
): Promise<Verification> {
  const path = `verify?group=${groupId}&address=${encodeURIComponent(address)}`
  const { status, body } = await askServer(path, source)
  if (status !== 200) throw new Error(memberOf(body, 'reason') || `status ${status}`)
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the server of this page answers
  return body as Verification
}
