/** The recording of an alliance that a release without closed groups has run. Its origin is in the file. */
import { readFileSync } from 'node:fs'
import { applyAll, listsOf, type LogEntry } from '@bcos-ts/alliance/internal'
import { fromHex, toHex } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { chainContracts, openChain } from '@bcos-ts/node'
import { type Block, decodeBlock } from '@bcos-ts/protocol'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { describe, expect, it } from 'vitest'

interface Recording {
  readonly groups: readonly {
    readonly genesis: string
    /** From block 1 on. */
    readonly blocks: readonly { readonly hash: string; readonly rlp: string }[]
  }[]
  /** What the agent of the founder showed at the end. */
  readonly view: { readonly id: string; readonly version: number; readonly lists: object }
}

const file = fileOf('alliance', 'vectors/open-alliance.json')
const { groups, view }: Recording = JSON.parse(readFileSync(file, 'utf8'))
const suites = await createNodeSuites()
const suite = suites.standard
const blockOf = (rlp: string): Block => decodeBlock(fromHex(rlp), suite).block

describe('an alliance of an earlier release', () => {
  it.each([1, 2])('has the same hashes in group %i', async (number) => {
    const { genesis: text, blocks } = groups[number - 1]!
    const { genesis } = parseGenesisFile(text, 'genesis')
    const storage = createMemoryStorage()
    await storage.start()
    const { store, executor } = await openChain({
      suite,
      storage,
      genesis,
      ...chainContracts(suites),
    })
    for (const { hash, rlp } of blocks) {
      const executed = executor.execute(blockOf(rlp))
      expect(toHex(executed.hash)).toBe(hash)
      await store.commit(executed, [])
    }
    expect(store.height()).toBeGreaterThan(3)
  })

  it('has the same members and groups, which stay open', () => {
    const entries = groups[0]!.blocks.flatMap(({ rlp }): LogEntry[] => {
      const { header, transactions } = blockOf(rlp)
      return transactions
        .filter(({ to }) => to !== undefined && !to.startsWith('0000'))
        .map(({ data }) => fromHex(String(decodeAbi(['bytes'], data.subarray(4))[0])))
        .map((bytes) => ({ timeMs: Number(header.timestamp), bytes }))
    })
    const state = applyAll(entries, suite)
    const lists = listsOf(state, [...state.members.keys()][0]!, 0)
    expect({ id: state.id, version: state.version, lists }).toMatchObject(view)
    expect([lists.ledger?.protection, lists.groups[0]?.protection]).toEqual(['open', 'open'])
  })
})
