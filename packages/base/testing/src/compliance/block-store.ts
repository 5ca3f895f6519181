import { toHex } from '@bcos-ts/common'
import type { BlockStore, ExecutedBlock } from '@bcos-ts/protocol/ports'
import { beforeEach, describe, expect, it } from 'vitest'

/** A block store that has only block 0. */
export interface TestedBlockStore {
  readonly store: BlockStore
  /** Executes a block with this many new transactions on the latest block, without committing it. */
  execute(transactions: number): ExecutedBlock
}

/** What consensus, synchronisation and JSON-RPC expect of a chain (port `BlockStore`). `create` is called for each test. */
export function describeBlockStore(name: string, create: () => Promise<TestedBlockStore>): void {
  describe(`BlockStore compliance: ${name}`, () => {
    let tested: TestedBlockStore
    let store: BlockStore

    beforeEach(async () => {
      tested = await create()
      store = tested.store
    })

    it('starts with block 0', () => {
      expect([store.height(), store.block(1), store.hashOf(1)]).toEqual([0, undefined, undefined])
      expect(toHex(store.headHash())).toBe(toHex(store.genesisHash()))
    })

    it('finds a committed block, its transactions and their receipts', async () => {
      const executed = tested.execute(2)
      const { hashText } = executed.block.transactions[1]!
      expect(store.receipt(hashText)).toBeUndefined()
      await store.commit(executed, [])
      expect([store.height(), store.numberOf(toHex(executed.hash))]).toEqual([1, 1])
      expect(toHex(store.headHash())).toBe(toHex(executed.hash))
      expect(store.block(1)?.transactions[1]?.hashText).toBe(hashText)
      const receipt = { status: executed.block.receipts[1]?.status }
      expect(store.receipt(hashText)).toMatchObject({ blockNumber: 1, index: 1, receipt })
      expect(store.transactionCount()).toMatchObject({ blockNumber: 1, total: 2 })
      expect(store.nonces(1)).toHaveLength(2)
    })

    it('refuses a second block of one height, without a change', async () => {
      const [first, rival] = [tested.execute(1), tested.execute(1)]
      await store.commit(first, [])
      await expect(store.commit(rival, [])).rejects.toMatchObject({ code: 'LEDGER_NOT_NEXT_BLOCK' })
      expect(toHex(store.headHash())).toBe(toHex(first.hash))
      expect(store.transaction(rival.block.transactions[0]!.hashText)).toBeUndefined()
    })

    it('keeps the proof of the last block only', async () => {
      await store.commit(tested.execute(1), [], Uint8Array.of(7))
      expect(toHex(store.commitProof() ?? new Uint8Array())).toBe('07')
      await store.commit(tested.execute(1), [])
      expect(store.commitProof()).toBeUndefined()
    })

    it('tells its listeners of a block when it can be read, until they are removed', async () => {
      const heights: number[] = []
      const stop = store.onCommit(
        ({ block }) => void heights.push(block.header.number, store.height()),
      )
      await store.commit(tested.execute(1), [])
      stop()
      await store.commit(tested.execute(1), [])
      expect(heights).toEqual([1, 1])
    })
  })
}
