import * as declared from '@bcos-ts/protocol/internal/methods'
import { activeGroupOf, type Method } from '../method.ts'
import { implement } from './added.ts'

export const getContractVersions: Method = implement(
  declared.getContractVersions,
  (call, [groupId]) => {
    const { chain, contractVersions } = activeGroupOf(call, groupId)
    const members = contractVersions?.members() ?? []
    return {
      height: chain.height(),
      versions: contractVersions?.own ?? [],
      members: members.map(({ nodeId, versions = null }) => ({ nodeId, versions })),
    }
  },
)
