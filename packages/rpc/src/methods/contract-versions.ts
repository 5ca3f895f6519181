import type { ContractVersion } from '@bcos-ts/protocol/internal/parts'
import { activeGroupOf, method, type Method } from '../method.ts'

const viewOf = (versions: readonly ContractVersion[]) => versions.map((one) => ({ ...one }))

/** Only in this implementation: the versions of custom native contracts that this node and the other members have. */
export const getContractVersions: Method = method(['i'], (call, [groupId]) => {
  const { chain, contractVersions } = activeGroupOf(call, groupId)
  return {
    height: chain.height(),
    versions: viewOf(contractVersions?.own ?? []),
    members: (contractVersions?.members() ?? []).map(({ nodeId, versions }) => ({
      nodeId,
      versions: versions === undefined ? null : viewOf(versions),
    })),
  }
})
