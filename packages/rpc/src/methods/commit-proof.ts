import { to0x } from '@bcos-ts/common'
import { memberGroupOf, method, type Method } from '../method.ts'
import { parseHash } from '../params.ts'

/** Only in this implementation: the commit votes for the newest block; `null` for any other hash, and without a proof. */
export const getCommitProof: Method = method(['i', 's'], (call, [groupId, hash]) => {
  const proof = memberGroupOf(call, groupId).sync.commitProof(parseHash(hash))
  return proof === undefined ? null : to0x(proof)
})
