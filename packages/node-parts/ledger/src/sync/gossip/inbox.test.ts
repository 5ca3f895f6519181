import { suite } from '@bcos-ts/fixtures/ledger/chain-kit'
import { TransactionBatch } from '@bcos-ts/protocol/internal/codecs'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { World } from '../../../test/world.ts'
import { type Piece, TransactionInbox } from './inbox.ts'

/** Each byte stands for a transaction. */
function pieceOf(raws: Uint8Array): Piece {
  const batch = new TransactionBatch({ raws, lengths: new Uint32Array(raws.length).fill(1) }, suite)
  const positions = [...raws.keys()]
  const hashes = positions.map((at) => batch.hashText(at))
  const source = { from: 'peer', claimant: 'peer', holders: [], isByTree: false }
  return { received: { ...source, batch, hashes, signers: undefined }, positions }
}

it('decodes each pending transaction once, urgent ones first and the others in order of arrival', async () => {
  const step = fc.tuple(fc.boolean(), fc.uint8Array({ max: 20 }).map(pieceOf))
  await fc.assert(
    fc.property(fc.array(step), async (steps) => {
      const world = new World()
      const seen: string[] = []
      const read = (slice: readonly Piece[]): void => {
        for (const { received, positions } of slice)
          seen.push(...positions.map((at) => received.hashes[at]!))
      }
      const terms = () => ({ budget: 3, costsOf: () => () => 1 })
      const inbox = new TransactionInbox(world, { terms, delayMs: () => 1, read, readNow: read })
      const model = new Set<string>()
      for (const [isUrgent, piece] of steps) {
        const { hashes } = piece.received
        expect(hashes.map((hash) => inbox.has(hash))).toEqual(hashes.map((hash) => model.has(hash)))
        if (isUrgent) inbox.readFirst(hashes)
        else if (inbox.add(piece)) for (const hash of hashes) model.add(hash)
        const urgent = hashes.filter((hash) => isUrgent && model.delete(hash))
        expect(seen.splice(0).toSorted()).toEqual(urgent.toSorted())
      }
      await world.pass(100)
      expect(seen).toEqual([...model])
      expect(seen.some((hash) => inbox.has(hash))).toBe(false)
    }),
    { seed: 1, numRuns: 50 },
  )
})
