import type { ConsensusEngine } from '@bcos-ts/protocol/ports'

/** Wraps a consensus engine. The wrapper delegates to `inner`, except for the members that `own` overrides. */
export function engineOf(
  inner: Omit<ConsensusEngine, 'type'>,
  own: Partial<ConsensusEngine> & Pick<ConsensusEngine, 'type'>,
): ConsensusEngine {
  return {
    name: inner.name,
    start: () => inner.start(),
    stop: () => inner.stop(),
    status: () => inner.status(),
    ...(inner.progress !== undefined && { progress: inner.progress.bind(inner) }),
    checkSyncedBlock: (block, hash, evidence) => inner.checkSyncedBlock(block, hash, evidence),
    ...(inner.commitProof !== undefined && { commitProof: inner.commitProof.bind(inner) }),
    ...(inner.isBcosTsPeer !== undefined && { isBcosTsPeer: inner.isBcosTsPeer.bind(inner) }),
    onBlockCommitted: () => inner.onBlockCommitted(),
    ...own,
  }
}
