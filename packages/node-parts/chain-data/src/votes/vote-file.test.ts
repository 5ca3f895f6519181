import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { concatBytes, equalBytes, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { VoteFile, votesSetAside } from './vote-file.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-votes-'))
})

afterEach(() => rmSync(folder, { recursive: true }))

const SELF = 'a'.repeat(128)
const votesOf = (self = SELF): VoteFile => new VoteFile(folder, self)

const restored = (): string[] => votesOf().restore().map(fromUtf8)

/** A restart, and a crash in the middle of the first write: half of what the slot holds then reaches the disk. */
async function tearNextWrite(): Promise<void> {
  const before = slots()
  const votes = votesOf()
  await votes.start()
  await votes.persist(utf8('torn'))
  await votes.stop()
  for (const [name, bytes] of slots()) {
    if (bytes === before.get(name)) continue
    const path = join(folder, name)
    truncateSync(path, 16)
  }
}

const slots = (): ReadonlyMap<string, string> =>
  new Map(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'hex')]))

const recordOf = (value: number): Uint8Array => new Uint8Array(150).fill(value)

describe('votes on disk', () => {
  it('begin with nothing, and are there again after a restart', async () => {
    const votes = votesOf()
    await votes.start()
    expect(restored()).toEqual([])
    await votes.persist(utf8('first'))
    await votes.persist(utf8('the second one'))
    await votes.persist(utf8('3rd'))
    await votes.stop()
    expect(restored()).toContain('3rd')
    expect(restored()).toContain('the second one')
    const again = votesOf()
    await again.start()
    await again.persist(utf8('4th'))
    await again.stop()
    expect(restored()).toContain('4th')
  })

  it('survive in one file when the other was cut off', async () => {
    const votes = votesOf()
    await votes.start()
    await votes.persist(utf8('kept'))
    await votes.persist(utf8('torn'))
    await votes.stop()
    for (const length of [0, 3, 12, 15]) {
      truncateSync(join(folder, 'votes.1'), length)
      expect(restored()).toContain('kept')
      expect(restored()).not.toContain('torn')
    }
  })

  it('are written after a restart where the newest record is not', async () => {
    for (const count of [1, 2, 3, 4]) {
      for (const tornFirst of [false, true]) {
        rmSync(folder, { recursive: true })
        mkdirSync(folder)
        const votes = votesOf()
        await votes.start()
        for (let i = 1; i <= count; i++) await votes.persist(utf8(`record ${i}`))
        await votes.stop()
        // The process dies while it writes on, and again while it writes the first record after its restart.
        if (tornFirst) await tearNextWrite()
        await tearNextWrite()
        expect(restored()).toContain(`record ${count}`)
      }
    }
  })

  it('name their node: those of a copied folder are moved away', async () => {
    const votes = votesOf('b'.repeat(128))
    await votes.start()
    await votes.persist(utf8('one'))
    await votes.persist(utf8('two'))
    await votes.stop()
    expect(votesOf('b'.repeat(128)).loss()).toBeUndefined()
    expect(restored()).toEqual([])
    expect(votesOf().loss()).toContain('node bbbb')
    expect(readdirSync(folder)).toEqual(['votes.0.foreign', 'votes.1.foreign'])
  })

  it('say when a file of them is missing', async () => {
    const votes = votesOf()
    expect(votes.loss()).toContain('votes.0 is missing')
    await votes.start()
    await votes.stop()
    expect(votes.loss()).toBeUndefined()
    rmSync(join(folder, 'votes.1'))
    expect(votes.loss()).toContain('votes.1 is missing')
  })

  it('are not forgotten for a bit that the disk has changed, wherever it is', async () => {
    const votes = votesOf()
    await votes.start()
    const [former, newest] = [recordOf(1), recordOf(2)]
    await votes.persist(former)
    await votes.persist(newest)
    await votes.stop()
    const path = join(folder, 'votes.1')
    const whole = readFileSync(path)
    for (let bit = 0; bit < 8 * whole.length; bit += 3) {
      const damaged = Uint8Array.from(whole)
      damaged[bit >> 3]! ^= 1 << (bit & 7)
      writeFileSync(path, damaged)
      const isRead = votesOf()
        .restore()
        .some((record) => equalBytes(record, newest))
      const isLost = votesOf().loss()?.endsWith('votes.1 is damaged') === true
      expect([isRead || isLost, bit]).toEqual([true, bit])
      expect(isLost && isRead).toBe(false)
      rmSync(`${path}.damaged`, { force: true })
    }
  })

  it.each([
    ['counter', 7],
    ['checksum', 12 + 'newest'.length],
  ])('keep the newest record with a changed bit in its %s over a torn write', async (_, at) => {
    const votes = votesOf()
    await votes.start()
    await votes.persist(utf8('former'))
    await votes.persist(utf8('newest'))
    await votes.stop()
    const bytes = readFileSync(join(folder, 'votes.1'))
    bytes[at]! ^= 2
    writeFileSync(join(folder, 'votes.1'), bytes)
    await tearNextWrite()
    expect(restored()).toContain('newest')
  })

  /** Writes records of these lengths, and returns the files before and after the last write. */
  async function written(...lengths: readonly number[]) {
    const votes = votesOf()
    await votes.start()
    const path = join(folder, `votes.${(lengths.length + 1) % 2}`)
    let before: Uint8Array = new Uint8Array(0)
    for (const [at, length] of lengths.entries()) {
      before = readFileSync(path)
      await votes.persist(new Uint8Array(length).fill(at + 1))
    }
    await votes.stop()
    return { path, before, after: readFileSync(path) }
  }

  const overwritten = (bytes: Uint8Array, at: number): Uint8Array =>
    Uint8Array.from(bytes).fill(0x5a, at, at + 4)
  /** Counter, length, record and first checksum. */
  const USED_BYTES = 12 + 40 + 8

  it('count as lost for four changed bytes of the newest file, wherever they are in use', async () => {
    const { path, after } = await written(40, 300, 40, 40)
    for (let at = 0; at <= USED_BYTES - 4; at++) {
      writeFileSync(path, overwritten(after, at))
      expect([votesOf().loss(), at]).toEqual([`${path} is damaged`, at])
      expect(votesSetAside(folder)).toEqual([`${path}.damaged`])
    }
  })

  it('count as lost when the start of the newest file has become zeros', async () => {
    const { path, after } = await written(900, 900, 900, 900)
    writeFileSync(path, after.fill(0, 0, 512))
    expect(votesOf().loss()).toBe(`${path} is damaged`)
  })

  it('keep the newest record when the older file is damaged, which is set aside', async () => {
    await written(40, 40, 40, 40)
    const path = join(folder, 'votes.0')
    const whole = readFileSync(path)
    // With a damaged counter, nothing shows that the file is the older one.
    for (let at = 8; at <= USED_BYTES - 4; at++) {
      writeFileSync(path, overwritten(whole, at))
      expect([votesOf().unreadable(), at]).toEqual([[{ file: path, state: 'older' }], at])
      expect([votesOf().loss(), votesOf().loss()]).toEqual([undefined, undefined])
      expect(votesOf().restore()).toEqual([new Uint8Array(40).fill(4)])
      expect(votesSetAside(folder)).toEqual([`${path}.damaged`])
    }
  })

  it('count as lost when both files are damaged', async () => {
    await written(40, 40, 40, 40)
    const files = [0, 1].map((slot) => join(folder, `votes.${slot}`))
    const whole = files.map((file) => readFileSync(file))
    for (let at = 0; at <= USED_BYTES - 4; at++) {
      for (const [slot, file] of files.entries()) writeFileSync(file, overwritten(whole[slot]!, at))
      expect(votesOf().loss()).toContain('is damaged')
      expect(votesOf().restore()).toEqual([])
    }
  })

  it('ignore damage behind the bytes in use', async () => {
    const { path, after } = await written(40, 900, 40, 40)
    writeFileSync(path, overwritten(after, after.length >> 1))
    expect([votesOf().unreadable(), votesOf().loss()]).toEqual([[], undefined])
  })

  it.each([
    [[1500]],
    [[1500, 1500]],
    [[1500, 1500, 1500, 1500]],
    [[40, 40, 40, 1500]],
    [[40, 3000, 40, 1500]],
    [[40, 1500, 40, 40, 40, 1500]],
  ])('do not count as lost when a crash ends the last write of %j', async (lengths) => {
    const { path, before, after } = await written(...lengths)
    for (const at of [512, 1024]) {
      writeFileSync(path, concatBytes(after.subarray(0, at), before.subarray(at)))
      expect(votesOf().unreadable()).toEqual([{ file: path, state: 'torn' }])
      expect([votesOf().loss(), votesSetAside(folder)]).toEqual([undefined, []])
    }
  })

  it('refuse to be written before they are opened', async () => {
    await expect(votesOf().persist(utf8('x'))).rejects.toThrow(/not started/)
  })
})
