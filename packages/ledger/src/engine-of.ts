import { completeBlockCheck } from '@bcos-ts/protocol/internal/parts'
import type { ConsensusEngine } from '@bcos-ts/protocol/ports'

/** Wraps a consensus engine. The wrapper delegates to `inner`, except for the members that `own` overrides. */
export function engineOf(
  inner: Omit<ConsensusEngine, 'type'>,
  own: Partial<ConsensusEngine> & Pick<ConsensusEngine, 'type'>,
): ConsensusEngine {
  const check = completeBlockCheck(inner)
  return {
    name: inner.name,
    start: () => inner.start(),
    stop: () => inner.stop(),
    status: () => inner.status(),
    ...(inner.progress !== undefined && { progress: inner.progress.bind(inner) }),
    checkSyncedBlock: (block, hash, evidence) => inner.checkSyncedBlock(block, hash, evidence),
    commitProof: (hash) => check.commitProof(hash),
    isBcosTsPeer: (id) => check.isBcosTsPeer(id),
    onBlockCommitted: () => inner.onBlockCommitted(),
    ...own,
  }
}
