import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parseJsonText } from './json-text.ts'

const lenient = { isLenient: true }

describe('parseJsonText', () => {
  it('reads what JSON.stringify writes, as JSON.parse does', async () => {
    await fc.assert(
      fc.property(fc.json({ maxDepth: 8 }), (text) => {
        expect(parseJsonText(text)).toEqual(JSON.parse(text))
        expect(parseJsonText(text, lenient)).toEqual(JSON.parse(text))
      }),
    )
  })

  it('takes and refuses the texts that JSON.parse takes and refuses', async () => {
    const marks = fc.constantFrom(...'[]{},:"\\ \n'.split(''), '1', 'true', '"a"', '/', '-', 'e')
    const text = fc.array(marks, { maxLength: 12 }).map((parts) => parts.join(''))
    await fc.assert(
      fc.property(text, (one) => {
        expect(outcome(() => parseJsonText(one))).toEqual(outcome(() => JSON.parse(one)))
      }),
      { numRuns: 2000 },
    )
  })

  it.each([
    ['/* a */ [1, // b\n 2]', [1, 2]],
    ['{"a": "/* no comment */"} and more', { a: '/* no comment */' }],
    ['[1] [2]', [1]],
    ['"\\\\" "', '\\'],
    ['17 // seventeen', 17],
  ])('reads %s with comments and what follows', (text, value) => {
    expect(parseJsonText(text, lenient)).toEqual(value)
  })

  it.each(['[1/**/2]', '[1 /* 2]', '/', '[/]', '"a', '', '// nothing'])(
    'refuses %s, lenient or not',
    (text) => {
      expect(() => parseJsonText(text)).toThrow('JSON cannot be read')
      expect(() => parseJsonText(text, lenient)).toThrow('JSON cannot be read')
    },
  )

  it('refuses what is nested too deep or has too many values, closed or not', () => {
    const nested = (depth: number) => '[{"a":'.repeat(depth) + '1' + '}]'.repeat(depth)
    expect(parseJsonText(nested(32))).toBeDefined()
    expect(() => parseJsonText(nested(33))).toThrow('deeper than 64')
    expect(() => parseJsonText('['.repeat(900_000))).toThrow('deeper than 64')
    expect(() => parseJsonText(`[${'1,'.repeat(20)}1]`, { valuesMax: 20 })).toThrow('more than 20')
    expect(() => parseJsonText(`[${'[],'.repeat(300_000)}1]`)).toThrow('more than 250000 values')
  })

  it('reads long texts that are all quotes, backslashes or comments once', () => {
    const texts = ['\\"', '"\\', '/*a', '"\\\\"', '//', '/**/'].map((one) => one.repeat(300_000))
    for (const text of texts) {
      expect(() => parseJsonText(`["${text}`, lenient)).toThrow('JSON cannot be read')
      expect(() => parseJsonText(`[${text}`, lenient)).toThrow('JSON cannot be read')
    }
  })
})

function outcome(read: () => unknown): unknown {
  try {
    return { value: read() }
  } catch {
    return 'refused'
  }
}
