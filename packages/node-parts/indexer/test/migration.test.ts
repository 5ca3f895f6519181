/** The vector has the LevelDB entries that the release with format 1 wrote for three blocks, with rows in the last two. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fromHex, utf8 } from '@bcos-ts/common'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { withAllPages } from '@bcos-ts/fixtures/indexer/all-pages'
import {
  addressOf,
  blockOf,
  indexOf,
  suite,
  TOKEN,
  transferLog,
} from '@bcos-ts/fixtures/indexer/made-chain'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { createLevelByteStore } from '@bcos-ts/storage-crud/bytes'
import { expect, it, onTestFinished } from 'vitest'
import { indexFolder } from '../src/index.ts'

const ENTRIES: Record<string, Record<string, string>> = JSON.parse(
  readFileSync(new URL('vectors/index-format-1.json', import.meta.url), 'utf8'),
)
const mint = { sender: addressOf(1), to: TOKEN, logs: [transferLog(ZERO_ADDRESS, addressOf(1), 7)] }
/** The history of state has lost their rows. */
const BLOCKS = [1, 2, 3].map((number) =>
  Object.assign(blockOf(number, [mint]), { rows: undefined }),
)

it.each([
  ['plain', undefined],
  ['encrypted', createEntryCipher(suite, utf8('data key'))],
])('keeps the rows of a stored index of the first format: %s', async (name, cipher) => {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-index-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  const level = createLevelByteStore({ path })
  await level.start()
  await level.write(
    Object.entries(ENTRIES[name]!).map(([key, value]) => ({
      key: fromHex(key),
      value: fromHex(value),
    })),
  )
  await level.stop()
  // The second start finds the new format.
  for (let start = 0; start < 2; start++) {
    const index = withAllPages(await indexOf(BLOCKS, indexFolder(path, cipher)))
    const [rows, ofKey, balances] = [
      await index.rowChanges(),
      await index.rowChanges({ key: 'k2' }),
      await index.balances(),
    ]
    await index.stop()
    expect(rows).toMatchObject({
      items: [3, 2].map((n) => ({ blockNumber: n, table: '货物', after: { n: String(n) } })),
      gaps: [{ kind: 'rows', fromBlock: 1, toBlock: 1 }],
    })
    expect(ofKey.items).toMatchObject([{ blockNumber: 2 }])
    expect(balances.items).toMatchObject([{ amount: '21' }])
  }
})
