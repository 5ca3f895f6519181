import type { Block, CryptoSuite } from '@bcos-ts/protocol'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type { BlockExecutor, ExecutionOptions, StateTables } from '@bcos-ts/protocol/internal/ports'
import { expect, it } from 'vitest'
import { withProofBatches } from './block-proofs.ts'
import type { ProofVerifier } from './claims.ts'

/** The sizes of the batches for a proposal of 100 payments, whose execution ends after `executed` of them. */
function batchesOf(executed: number, areValid: boolean): readonly number[] {
  const sizes: number[] = []
  const proofs: ProofVerifier = {
    claimReader: () => (_tables, _sender, proof) => ({ context: proof, statement: proof, proof }),
    verifyAhead: (claims) => sizes.push(claims.length) > 0 && areValid,
    shareVerdicts: () => new SharedArrayBuffer(0),
  }
  const inner = {
    execute(_: Block, { watch }: ExecutionOptions) {
      for (let index = 0; index < executed; index++) watch?.begin(index, false)
    },
  } as unknown as BlockExecutor
  const transactions = Array.from({ length: 100 }, (_, i) => ({
    to: HIDDEN_ASSET_ADDRESS,
    data: Uint8Array.of(i),
    isSenderKnown: true,
    sender: () => String(i),
  }))
  const source = { proofs, suite: {} as CryptoSuite, openTables: () => ({}) as StateTables }
  const { executor } = withProofBatches(inner, source)
  executor.execute({ transactions } as unknown as Block, { isWorkLimited: true })
  return sizes
}

it('verifies each proof of a proposal in one batch', () => {
  expect(batchesOf(100, true)).toEqual([21, 21, 21, 21, 16])
})

it('is at most one batch ahead of an execution that a limit ends', () => {
  expect(batchesOf(22, true)).toEqual([21, 21])
})

it('gives up on a block after two batches with invalid proofs', () => {
  expect(batchesOf(100, false)).toEqual([21, 21])
})
