import { to0x } from '@bcos-ts/common'
import * as declared from '@bcos-ts/protocol/internal/methods'
import { memberGroupOf, type Method } from '../method.ts'
import { parseHash } from '../params.ts'
import { implement } from './added.ts'

export const getCommitProof: Method = implement(
  declared.getCommitProof,
  (call, [groupId, hash]) => {
    const proof = memberGroupOf(call, groupId).sync.commitProof(parseHash(hash))
    return proof === undefined ? null : to0x(proof)
  },
)
