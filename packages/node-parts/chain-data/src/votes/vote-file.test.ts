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
import { equalBytes, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { VoteFile } from './vote-file.ts'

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

  it('refuse to be written before they are opened', async () => {
    await expect(votesOf().persist(utf8('x'))).rejects.toThrow(/not started/)
  })
})
