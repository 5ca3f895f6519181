/**
 * A thread that proves the links of chains.
 * @module
 */
import { serveThread } from '@bcos-ts/common/internal/threads'
import { DEFAULT_PROVER } from '../../hidden/transfer-proofs.ts'

export type ProverThread = typeof DEFAULT_PROVER

await serveThread(() => DEFAULT_PROVER)
