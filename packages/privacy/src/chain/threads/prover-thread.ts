/**
 * A thread that proves the links of chains.
 * @module
 */
import { serveThread } from '@bcos-ts/common/threads'
import { TransferProofs } from '../../hidden/transfer-proofs.ts'

export type ProverThread = Pick<TransferProofs, 'prove'>

await serveThread((): ProverThread => {
  const proofs = new TransferProofs()
  return { prove: (order) => proofs.prove(order) }
})
