import { documents } from './closed-group/documents.ts'
import { groupMembers } from './closed-group/group-members.ts'
import { successors } from './closed-group/successors.ts'
import { ethereumBalances } from './contracts/balances.ts'
import { chainGovernance } from './contracts/chain-governance.ts'
import { cns } from './contracts/cns.ts'
import { consensus } from './contracts/consensus.ts'
import { contractLifeCycle } from './contracts/contract-life-cycle.ts'
import { crud } from './contracts/crud.ts'
import { cryptoContract } from './contracts/crypto.ts'
import { dagTransfer } from './contracts/dag-transfer.ts'
import { gasChargeManage } from './contracts/gas-charge-manage.ts'
import { kvTableFactory } from './contracts/kv-table-factory.ts'
import { parallelConfig } from './contracts/parallel-config.ts'
import { permission } from './contracts/permission.ts'
import { privacyContracts } from './contracts/privacy.ts'
import { systemConfig } from './contracts/system-config.ts'
import { tableFactory } from './contracts/table-factory.ts'
import { workingSealerManager } from './contracts/working-sealer-manager.ts'
import type { NativeContract } from './framework/declaration.ts'
import { hiddenAsset } from './hidden/asset.ts'
import { hiddenTransfers } from './hidden/transfers.ts'
import type { NativeCrypto } from './native-crypto.ts'
import type { NativeHiddenTransfers } from './native-hidden-transfers.ts'
import type { NativePrivacy } from './native-privacy.ts'

/**
 * The contracts that every node has at the same addresses. Chains of older versions have fewer. Without `privacy`, those
 * at 0x5003 to 0x5005 are missing.
 */
export function builtInContracts(
  crypto: NativeCrypto,
  privacy?: NativePrivacy,
): readonly NativeContract[] {
  return [
    systemConfig,
    tableFactory,
    crud,
    consensus,
    cns,
    permission,
    parallelConfig,
    contractLifeCycle,
    chainGovernance,
    gasChargeManage,
    kvTableFactory,
    workingSealerManager(crypto),
    dagTransfer,
    cryptoContract(crypto),
    ...(privacy === undefined ? [] : privacyContracts(privacy)),
  ]
}

/** The contracts beyond 2.x that need nothing from outside. Each names the extension with which a group has it. */
export const contractsOfExtensions: readonly NativeContract[] = [
  ethereumBalances,
  groupMembers,
  documents,
  successors,
]

/** Contracts beyond 2.x for hidden transfers. Only groups with that extension have them. */
export function hiddenTransferContracts(proofs: NativeHiddenTransfers): readonly NativeContract[] {
  return [hiddenTransfers(proofs), hiddenAsset(proofs)]
}
