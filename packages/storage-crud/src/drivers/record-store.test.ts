import { Buffer } from 'node:buffer'
import { randomBytes } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { describe, expect, it, onTestFinished } from 'vitest'
import { openRecordStore } from './record-store.ts'

it('has one user, and keeps the last of overlapping writes over a restart', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-records-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'new', 'member')
  const store = await openRecordStore(path)
  await expect(openRecordStore(path)).rejects.toMatchObject({ code: 'STORAGE_OPEN_FAILED' })
  const value = Buffer.alloc(1)
  const writes = [1, 2, 3].map((byte) => store.put('投票', value.fill(byte)))
  value.fill(0)
  await Promise.all([...writes, store.close()])
  await expect(store.put('late', value)).rejects.toMatchObject({ code: 'STORAGE_NOT_OPEN' })
  const again = await openRecordStore(path)
  expect([again.get('投票')?.[0], again.get('late')]).toEqual([3, undefined])
  await again.close()
})

it('removes records in the order of the calls, and frees their disk space', async () => {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-records-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  const store = await openRecordStore(path)
  const value = randomBytes(1_000_000)
  const parts = Array.from({ length: 20 }, (_, index) => `part ${index}`)
  await Promise.all(['kept', ...parts].map((key) => store.put(key, value)))
  for (const keys of ['kept', ['kept', 5]])
    await expect(store.remove(keys as never)).rejects.toMatchObject({
      code: 'COMMON_INVALID_ARGUMENT',
    })
  await Promise.all([
    store.remove([]),
    store.remove([...parts, 'absent']),
    store.put('part 0', value),
  ])
  await store.close()
  await expect(store.remove(['kept'])).rejects.toMatchObject({ code: 'STORAGE_NOT_OPEN' })
  const sizes = readdirSync(path).map((name) => statSync(join(path, name)).size)
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(3_000_000)
  const again = await openRecordStore(path)
  expect(['kept', ...parts].filter((key) => again.get(key))).toEqual(['kept', 'part 0'])
  await again.close()
})

it('refuses a value with a wrong checksum, and does not advise to empty the store', async () => {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-records-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  const level = new ClassicLevel<string, Buffer>(path, { valueEncoding: 'buffer' })
  await level.put('vote', Buffer.of(0xc5, 1, 2, 3, 4, 5))
  await level.close()
  const store = await openRecordStore(path)
  expect(() => store.get('vote')).toThrow(/checksum .* add it with a new key$/)
  await store.close()
})

describe('the files of a store', () => {
  const KEYS = ['a', 'b', 'c', 'd']
  const valueOf = (key: string, bytes: number): Buffer => Buffer.alloc(bytes, `vote ${key}`)
  type Files = ReadonlyMap<string, Buffer>

  function filesIn(path: string): Files {
    return new Map(readdirSync(path).map((name) => [name, readFileSync(join(path, name))]))
  }

  /** A table with the first key, and a log with the others. */
  async function written(last: Buffer = valueOf('d', 20)) {
    const path = mkdtempSync(join(tmpdir(), 'bcos-ts-records-'))
    onTestFinished(() => rmSync(path, { recursive: true }))
    const values = [valueOf('a', 20), valueOf('b', 20), valueOf('c', 20), last]
    const nameOf = (pattern: RegExp) => readdirSync(path).find((name) => pattern.test(name))!
    const first = await openRecordStore(path)
    await first.put('a', values[0]!)
    await first.close()
    const store = await openRecordStore(path)
    let lastAt = 0
    for (const at of [1, 2, 3]) {
      lastAt = statSync(join(path, nameOf(/\.log$/))).size
      await store.put(KEYS[at]!, values[at]!)
    }
    await store.close()
    const whole = filesIn(path)
    const [log, table, manifest] = [nameOf(/\.log$/), nameOf(/\.ldb$/), nameOf(/^MANIFEST/)]

    /** The keys that have their values after these changes, or `refused` if the store fails and changes no file. */
    async function openWith(changes: Record<string, Buffer | undefined>): Promise<string> {
      for (const name of readdirSync(path)) rmSync(join(path, name))
      for (const [name, bytes] of Object.entries({ ...Object.fromEntries(whole), ...changes }))
        if (bytes !== undefined) writeFileSync(join(path, name), bytes)
      const before = filesIn(path)
      try {
        const again = await openRecordStore(path)
        const kept = KEYS.filter((key, at) => values[at]!.equals(again.get(key) ?? Buffer.of()))
        await again.close()
        return kept.join('')
      } catch (error) {
        expect(error).toMatchObject({
          code: 'STORAGE_DAMAGED',
          message: expect.stringContaining('add it with a new key'),
        })
        const after = filesIn(path)
        expect([...after.keys()]).toEqual([...before.keys()])
        expect([...after].every(([name, bytes]) => bytes.equals(before.get(name)!))).toBe(true)
        return 'refused'
      }
    }
    const copyOf = (name: string): Buffer => Buffer.from(whole.get(name)!)
    return { log, table, manifest, lastAt, copyOf, openWith }
  }

  function flipped(bytes: Buffer, at: number, bit = at % 8): Buffer {
    bytes[at]! ^= 1 << bit
    return bytes
  }

  it('lose no record for a changed bit in any byte, also without the file HEAD, as earlier releases wrote them', async () => {
    const { log, table, manifest, copyOf, openWith } = await written()
    for (const name of [log, table, manifest, 'CURRENT']) {
      // LevelDB does not read the padding in the footer of a table.
      const allowed = name === table ? ['refused', 'abcd'] : ['refused']
      for (let at = 0; at < copyOf(name).length; at++) {
        const outcome = await openWith({ [name]: flipped(copyOf(name), at), HEAD: undefined })
        expect(allowed, `${name} at ${at}`).toContain(outcome)
      }
    }
    expect(await openWith({ HEAD: undefined })).toBe('abcd')
    expect(await openWith({ HEAD: flipped(copyOf('HEAD'), 25) })).toBe('abcd')
  })

  it('are refused for a changed bit in a last record that has only zeros, as an unwritten one has', async () => {
    const { log, lastAt, copyOf, openWith } = await written(Buffer.alloc(40_000))
    const headers = [lastAt, 32_768].flatMap((at) => Array.from({ length: 7 }, (_, i) => at + i))
    for (const at of [...headers, lastAt + 9, 5000, 35_000, copyOf(log).length - 1])
      for (const bit of [0, 1, 6, 7])
        expect([at, await openWith({ [log]: flipped(copyOf(log), at, bit) })]).toEqual([
          at,
          'refused',
        ])
  })

  it('are refused when more than the last write is missing', async () => {
    const { log, table, manifest, lastAt, copyOf, openWith } = await written(valueOf('d', 2000))
    const losses = [
      ...[log, table, manifest, 'CURRENT'].flatMap((name) => [
        { [name]: undefined },
        { [name]: Buffer.of() },
      ]),
      { [log]: undefined, [table]: undefined, CURRENT: undefined },
      { [manifest]: copyOf(manifest).subarray(0, -1) },
      { [log]: copyOf(log).subarray(0, lastAt - 1) },
      { [log]: copyOf(log).subarray(0, lastAt / 2) },
      { [log]: copyOf(log).fill(0, lastAt - 1) },
      { [log]: copyOf(log).fill(0, 0, 512) },
      { [log]: copyOf(log).fill(0x31, 4, 6), HEAD: undefined },
      { [log]: copyOf(log).fill(0x31, lastAt + 4, lastAt + 6) },
      { [log]: copyOf(log).fill(0xff, lastAt) },
    ]
    for (const [index, loss] of losses.entries())
      expect([index, await openWith(loss)]).toEqual([index, 'refused'])
  })

  it('open when the last write is cut or ends in zeros, at any byte', async () => {
    const { log, lastAt, copyOf, openWith } = await written()
    for (let at = lastAt; at < copyOf(log).length; at++)
      for (const torn of [copyOf(log).subarray(0, at), copyOf(log).fill(0, at)])
        expect([at, await openWith({ [log]: torn })]).toEqual([at, 'abc'])
  })

  it('open when any sector of a long last write is missing', async () => {
    const { log, lastAt, copyOf, openWith } = await written(valueOf('d', 70_000))
    const { length } = copyOf(log)
    for (const sector of [0, 512, 32_256, 32_768, 33_280, 65_536, length - (length % 512)]) {
      const from = Math.max(sector, lastAt)
      const hole = copyOf(log).fill(0, from, Math.min(sector + 512, length))
      for (const torn of [hole, copyOf(log).subarray(0, from), copyOf(log).fill(0, from)])
        expect([sector, await openWith({ [log]: torn })]).toEqual([sector, 'abc'])
    }
  })

  it('open when the cut last write contains records of a log', async () => {
    const inner = await written()
    const { log, copyOf, openWith } = await written(inner.copyOf(inner.log))
    expect(await openWith({ [log]: copyOf(log).subarray(0, -1) })).toBe('abc')
  })

  it('open after a crash while LevelDB has added to its manifest', async () => {
    const { manifest, copyOf, openWith } = await written()
    const begun = copyOf(manifest).subarray(0, 12)
    for (const zeros of [0, 200]) {
      const torn = Buffer.concat([copyOf(manifest), begun, Buffer.alloc(zeros)])
      expect(await openWith({ [manifest]: torn })).toBe('abcd')
    }
  })

  it('are all read before the store opens, also the oldest tables of a large one', async () => {
    const path = mkdtempSync(join(tmpdir(), 'bcos-ts-records-'))
    onTestFinished(() => rmSync(path, { recursive: true }))
    const store = await openRecordStore(path)
    for (let part = 10; part < 60; part++) await store.put(`part ${part}`, randomBytes(1_000_000))
    await store.close()
    await (await openRecordStore(path)).close()
    const [oldest = ''] = readdirSync(path)
      .filter((name) => name.endsWith('.ldb'))
      .toSorted()
    writeFileSync(join(path, oldest), flipped(readFileSync(join(path, oldest)), 1000))
    await expect(openRecordStore(path)).rejects.toThrow(`${oldest} is damaged`)
  })
})
