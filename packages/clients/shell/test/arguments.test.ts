import { editDistance } from '@bcos-ts/common/internal'
import { describe, expect, it } from 'vitest'
import { parseEndpointText } from '../src/endpoint.ts'
import { visible } from '../src/visible.ts'
import { wholeNumber } from '../src/whole-number.ts'

const USAGE = expect.objectContaining({ code: 'CLI_USAGE' })

describe('a number as an option', () => {
  it('may equal its limits', () => {
    expect(['0', '9'].map((text) => wholeNumber('--count', text, { min: 0, max: 9 }))).toEqual([
      0, 9,
    ])
  })

  it.each(['', '0', '-1', '1.5', '1e3', '0x10', ' 7', '9007199254740992'])(
    'cannot be "%s"',
    (text) => {
      expect(() => wholeNumber('--count', text)).toThrow(USAGE)
    },
  )

  it('is refused with the option and the limits', () => {
    expect(() => wholeNumber('--count', '10', { max: 9 })).toThrow(/--count.*from 1 to 9/)
  })
})

describe('an endpoint as an option', () => {
  it.each([
    ['127.0.0.1:20200', '127.0.0.1', 20_200],
    [' node.example:1 ', 'node.example', 1],
    ['[::1]:65535', '::1', 65_535],
  ])('can be "%s"', (text, host, port) => {
    expect(parseEndpointText(text, '--peer')).toEqual({ host, port })
  })

  it.each(['node', ':80', 'node:0', 'node:65536', '::1:80', 'a b:80'])('cannot be "%s"', (text) => {
    expect(() => parseEndpointText(text, '--peer')).toThrow(USAGE)
  })
})

it('counts a swap of neighbours as one typing mistake', () => {
  const typed = ['start', 'strat', 'star', 'stop', '']
  expect(typed.map((word) => editDistance(word, 'start'))).toEqual([0, 1, 1, 3, 5])
})

it('escapes control characters, and keeps lines and Chinese', () => {
  expect(visible('\u001B[2J五\t\n\r\u009B')).toBe('\\x1b[2J五\t\n\\x0d\\x9b')
})
