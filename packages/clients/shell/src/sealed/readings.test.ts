import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Readings } from './readings.ts'

const [KEY, OTHER] = [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)]

describe.each([
  [
    'standard',
    'deb693020fc0a615',
    '0aabd03a541a789583+Bj9NmDOT/iK5oeamC27/z2tybpw1BRHXaw4HVJ+GaAb5d9njSEO9JUXAWAoTMYZIZoUzC8Zq6/9hv/ajjcFmZUtv/4mJj4SnRp6TYauTCnyJzapLj7cpivERSarBw',
  ],
  [
    'guomi',
    '19b230c4727600aa',
    '3377b2dd08a30b6b/vzzexdB3ZkSW6x23d2LFFlutzrmCfGC8lCBY3rrpVvMr3Q1pU/H1t3fhq6sqa5hccmQQNhoJWBV6v1am5JgDy3AHLGZOKgkKJ6XCyQhCPgqFY7wgZRs2QMjrmF44FyP',
  ],
] as const)('with the suite %s', (suite, storedFolder, storedLine) => {
  function setUp() {
    const folder = mkdtempSync(join(tmpdir(), 'readings-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const open = (keys = [KEY], group = 1) => new Readings(folder, suite, group, keys)
    return { folder, open, file: join(folder, storedFolder, '64') }
  }

  it('opens a stored entry only with its keys, group and name', () => {
    const { folder, open, file } = setUp()
    mkdirSync(join(folder, storedFolder))
    writeFileSync(file, storedLine)
    expect(open().find(70, 'a')).toBe('2500')
    expect(open().find(70, 'b')).toBeUndefined()
    for (const other of [open([OTHER]), open([]), open([KEY], 2)])
      expect(other.find(70, 'a')).toBeUndefined()
  })

  it('keeps the entries of two writers, in lines of one length', () => {
    const { folder, open, file } = setUp()
    const [first, second] = [open(), open()]
    first.keep(64, 'a', '1')
    second.keep(127, 'b', String(2n ** 64n))
    first.keep(65, 'c', '订单')
    first.keep(128, 'd', '4')
    expect(['a', 'b', 'c'].map((name) => open().find(64, name))).toEqual([
      '1',
      String(2n ** 64n),
      '订单',
    ])
    expect(readFileSync(file, 'utf8')).toMatch(/^(?:\n.{144}){3}$/)
    expect(readdirSync(join(folder, storedFolder)).toSorted()).toEqual(['128', '64'])
  })

  it('ignores a line that is cut, edited or from another entry, and replaces it', () => {
    const { open, file } = setUp()
    open().keep(70, 'b', '9')
    const damaged = [storedLine.slice(0, 16) + readFileSync(file, 'utf8').slice(17)]
    for (let at = 0; at < storedLine.length; at += 3) {
      const head = storedLine.slice(0, at)
      damaged.push(head, head + (storedLine[at] === '0' ? '1' : '0') + storedLine.slice(at + 1))
    }
    for (const text of damaged) {
      writeFileSync(file, text)
      expect(open().find(70, 'a')).toBeUndefined()
      open().keep(70, 'a', '2500')
      expect(open().find(70, 'a')).toBe('2500')
    }
  })

  it('warns once of a folder that takes no writes', () => {
    const { folder, open } = setUp()
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    writeFileSync(join(folder, storedFolder), '')
    for (const name of ['a', 'b']) open().keep(70, name, '1')
    expect(open().find(70, 'a')).toBeUndefined()
    expect(warn.mock.calls).toEqual([[expect.stringContaining('takes no writes')]])
  })
})
