import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { concatBytes, type Startable } from '@bcos-ts/common'
import type {
  RowsOfKey,
  StorageAbility,
  StorageEngine,
  StoreCipher,
  TableStorage,
} from '@bcos-ts/protocol/ports'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { describeTableStorage } from './table-storage.ts'

const scramble = (bytes: Uint8Array): Uint8Array => bytes.map((byte) => byte ^ 0xa5)

/** Not secure. It only shows whether an engine passes everything through it. */
const CIPHER: StoreCipher = {
  hide: scramble,
  seal: ({ name, value }) =>
    scramble(concatBytes(Uint8Array.of(name.length >> 8, name.length), name, value)),
  open: (sealed) => {
    const bytes = scramble(sealed)
    const end = 2 + new DataView(bytes.buffer, bytes.byteOffset).getUint16(0)
    return { name: bytes.subarray(2, end), value: bytes.subarray(end) }
  },
}

const fruit = (name: string): RowsOfKey => ({
  table: 'u_fruit',
  key: 'basket',
  rows: [{ id: 1, blockNumber: 0, isRemoved: false, fields: new Map([['name', name]]) }],
})

const nameIn = (view: Pick<TableStorage, 'select'>): string | undefined =>
  view.select('u_fruit', 'basket')[0]?.fields.get('name')

/**
 * What a storage engine must do: everything of `describeTableStorage`, and each ability that it declares.
 *
 * @example
 * ```ts
 * describeStorageEngine(levelEngine)
 * ```
 */
export function describeStorageEngine(engine: StorageEngine): void {
  describe(`StorageEngine compliance: ${engine.name}`, () => {
    let path = ''
    const started: Startable[] = []
    const start = async <T extends Startable>(part: T): Promise<T> => {
      await part.start()
      started.push(part)
      return part
    }
    const stopAll = async (): Promise<void> => {
      for (const part of started.splice(0).toReversed()) await part.stop()
    }
    const withApple = async (cipher?: StoreCipher) => {
      const storage = await start(engine.open({ path, cipher, isShared: true }))
      await storage.commit({ blockNumber: 0, writes: [fruit('apple')] })
      return storage
    }
    const can = (ability: StorageAbility, title: string, test: () => Promise<void>): void => {
      if (engine.can?.includes(ability) === true) it(`can ${ability}: ${title}`, test)
    }

    beforeEach(() => {
      path = join(mkdtempSync(join(tmpdir(), 'bcos-ts-engine-')), 'block')
    })
    afterEach(async () => {
      await stopAll()
      rmSync(join(path, '..'), { recursive: true })
    })

    const open = async (): Promise<TableStorage> => engine.open({ path })
    describeTableStorage(engine.name, { create: open, reopen: open })

    if (engine.openReader !== undefined) {
      it('has a reader that sees each commit, in views that later ones do not change', async () => {
        const storage = await withApple()
        const reader = await start(engine.openReader!({ path }))
        const before = reader.latest()
        await storage.commit({ blockNumber: 1, writes: [fruit('pear')] })
        const views = [before, reader.latest()]
        expect(views.map((view) => [view.committedBlock(), nameIn(view)])).toEqual([
          [0, 'apple'],
          [1, 'pear'],
        ])
        for (const view of views) await view.close()
      })
    }

    can('snapshot', 'a later commit does not change it', async () => {
      const storage = await withApple()
      const snapshot = storage.snapshot!()
      await storage.commit({ blockNumber: 1, writes: [fruit('pear')] })
      const scanned: RowsOfKey[] = []
      for await (const one of snapshot.scan()) scanned.push(one)
      expect([snapshot.committedBlock(), scanned]).toEqual([0, [fruit('apple')]])
      await snapshot.close()
    })

    can('load', 'later rows win, and the folder can be renamed', async () => {
      const draft = await start(engine.open({ path: `${path}.draft` }))
      const rows = async function* (): AsyncIterable<RowsOfKey> {
        yield* [fruit('apple'), fruit('pear')]
      }
      await draft.load!(rows(), 7)
      await stopAll()
      renameSync(`${path}.draft`, path)
      const storage = await start(engine.open({ path }))
      expect([storage.committedBlock(), nameIn(storage)]).toEqual([7, 'pear'])
    })

    can('rewrite', 'the height stays, also after a restart', async () => {
      await (
        await withApple()
      ).rewrite!([fruit('plum')])
      await stopAll()
      const storage = await start(engine.open({ path }))
      expect([storage.committedBlock(), nameIn(storage)]).toEqual([0, 'plum'])
    })

    can('encrypt', 'no file is readable, and the data need the cipher', async () => {
      await withApple(CIPHER)
      await stopAll()
      const files = readdirSync(path, { recursive: true, encoding: 'utf8' }).map((name) =>
        join(path, name),
      )
      const texts = files
        .filter((file) => statSync(file).isFile())
        .map((file) => readFileSync(file, 'latin1'))
      expect(texts.filter((text) => /apple|basket|u_fruit/.test(text))).toEqual([])
      await expect(start(engine.open({ path }))).rejects.toMatchObject({
        code: 'STORAGE_ENCRYPTED',
      })
      expect(nameIn(await start(engine.open({ path, cipher: CIPHER })))).toBe('apple')
    })
  })
}
