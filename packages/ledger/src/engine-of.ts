import { completeBlockCheck } from '@bcos-ts/protocol/internal/parts'
import type { ConsensusEngine } from '@bcos-ts/protocol/ports'

/** An engine that passes everything on to another one, except for the given members. */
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
