import { decodeAbi, encodeAbi } from '@bcos-ts/protocol/abi'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { decodedToJson, parseAbiValues } from './abi-value.ts'
import { Arguments } from './arguments.ts'

const COMMAND = {
  name: 'f',
  parameters: [{ name: 'values', kind: 'text', help: '', isOptional: true, isRest: true }],
} as const

/** What stands behind a command. */
const typed = (text: string) => Arguments.of(COMMAND, `f ${text}`)

const parse = (type: string, text: string) =>
  parseAbiValues('f', [{ name: 'x', type }], typed(text))[0]

/** What a contract would read. */
const read = (type: string, text: string) =>
  decodeAbi([type], encodeAbi([type], [parse(type, text)!]))[0]

describe('values of calls', () => {
  it.each([
    ['uint256', '5', 5n],
    ['uint8', '0xff', 255n],
    ['int8', '-128', -128n],
    ['bool', 'true', true],
    [
      'address',
      'A94F5374FCE5EDBC8E2A8697C15331677E6EBF0B',
      '0xa94f5374fce5edbc8e2a8697c15331677e6ebf0b',
    ],
    ['string', '"a, b"', 'a, b'],
    ['string', '0x12', '0x12'],
    ['string', '""', ''],
    ['string', "''", ''],
    ['string', 'hex://0x12', 'hex://0x12'],
    ['string', '{"a":1}', '{"a":1}'],
    ['bool', 'True', true],
    ['address', '0x5006', `0x${'5006'.padStart(40, '0')}`],
    ['address', '0x0', `0x${'0'.repeat(40)}`],
    ['bytes', '0x1234', '0x1234'],
    ['bytes', '"0x?"', '0x30783f'],
    ['bytes', 'ab', '0x6162'],
    ['bytes', '""', '0x'],
    ['bytes', 'hex://0x0102ff', '0x0102ff'],
    ['bytes', 'hex://0102FF', '0x0102ff'],
    ['bytes', '"hex://0x0102ff"', '0x0102ff'],
    ['bytes', 'base64://AQL/', '0x0102ff'],
    ['bytes', 'base64://AQ==', '0x01'],
    ['bytes4', 'hex://0x01020304', '0x01020304'],
    ['bytes[]', '["hex://0x01",base64://Ag==]', ['0x01', '0x02']],
    ['bytes4', 'ab', '0x61620000'],
    ['uint256[]', '[1, 2,3]', [1n, 2n, 3n]],
    ['string[]', '["alice","bob, too", carol]', ['alice', 'bob, too', 'carol']],
    ['bool[2]', '[true,false]', [true, false]],
    ['uint8[][]', '[[1],[],[2,3]]', [[1n], [], [2n, 3n]]],
    ['uint8[]', '[]', []],
    ['uint8[]', '"[1,2]"', [1n, 2n]],
  ])('%s %s', (type, text, value) => {
    expect(read(type, text)).toEqual(value)
  })

  it('take tuples as lists, and show them by name', () => {
    const parameter = {
      name: 'p',
      type: 'tuple[]',
      components: [
        { name: 'id', type: 'uint8' },
        { name: 'name', type: 'string' },
      ],
    }
    const values = parseAbiValues('f', [parameter], typed('[(1,"a b"),[2,c]]'))
    expect(
      decodedToJson([parameter], decodeAbi([parameter], encodeAbi([parameter], values))),
    ).toEqual([
      [
        { id: '1', name: 'a b' },
        { id: '2', name: 'c' },
      ],
    ])
  })

  describe('of structs', () => {
    const card = {
      name: 'card',
      type: 'tuple',
      components: [
        { name: 'name', type: 'string' },
        { name: 'points', type: 'uint8' },
      ],
    }
    const cards = { ...card, type: 'tuple[]' }
    const deck = {
      name: 'deck',
      type: 'tuple',
      components: [
        { ...cards, name: 'cards' },
        { name: 'data', type: 'bytes' },
      ],
    }

    it.each([
      [card, '{"name":"Ann","points":"5"}', ['Ann', 5n]],
      [card, `'{"name":"Ann","points":5}'`, ['Ann', 5n]],
      [card, '{points: 5, name: Ann}', ['Ann', 5n]],
      [card, '{ "points" : 5 , "name" : "A, {b}" }', ['A, {b}', 5n]],
      [
        cards,
        '[{"name":"Ann","points":5},["Bob",6]]',
        [
          ['Ann', 5n],
          ['Bob', 6n],
        ],
      ],
      [deck, '{"cards":[{"name":"","points":0}],"data":"0x01"}', [[['', 0n]], '0x01']],
    ])('%j takes %s', (parameter, text, value) => {
      const values = parseAbiValues('f', [parameter], typed(text))
      const decoded = decodeAbi([parameter], encodeAbi([parameter], values))
      expect(decoded).toEqual([value])
      const [shown] = decodedToJson([parameter], decoded)
      expect(parseAbiValues('f', [parameter], typed(JSON.stringify(shown)))).toEqual(values)
    })

    it.each([
      ['{"name":"Ann"}', 'points is missing; the struct has name, points'],
      ['{"name":"Ann","points":5,"age":6}', 'there is no field age; the struct has name, points'],
      ['{"name":"Ann","name":"Bob"}', 'name is given twice'],
      ['{"name":"Ann","points":300}', 'card.points'],
      ['{"name" "Ann"}', ': is expected after name'],
      ['{"name":{"a":1},"points":5}', 'one value is expected, not an object'],
      ['{,}', 'the name of a field is expected'],
    ])('%s is refused', (text, reason) => {
      expect(() => parseAbiValues('f', [card], typed(text))).toThrow(reason)
    })
  })

  it('may have commas between them, as Remix and snarkjs write them', () => {
    const inputs = [
      { name: 'a', type: 'uint8[2]' },
      { name: 'b', type: 'string' },
      { name: 'c', type: 'bool' },
    ]
    const expected = [[1n, 2n], 'x, y', true]
    for (const text of [
      '[1,2] "x, y" true',
      '["0x01", "0x02"],"x, y",true',
      '[1,2], "x, y", true',
      '[1,2] , "x, y" , true',
    ]) {
      expect(parseAbiValues('f', inputs, typed(text))).toEqual(expected)
    }
    const numbers = ['a', 'b'].map((name) => ({ name, type: 'uint8' }))
    expect(parseAbiValues('f', numbers, typed('1,2'))).toEqual([1n, 2n])
    expect(parse('string', 'a,b')).toBe('a,b')
  })

  it.each([
    ['uint8', '256', 'x (uint8): "256" is not a whole number from 0 to 255'],
    ['int8', '128', 'from -128 to 127'],
    ['uint256', '-1', 'a whole number of 256 bits'],
    ['uint256', '1x', 'a whole number of 256 bits'],
    ['bool', 'yes', 'true or false'],
    ['address', '12', 'an address of 0x and 40 hexadecimal digits'],
    ['bytes', '0x123', 'an even number of hexadecimal digits'],
    ['bytes4', '0x1234567890', 'at most 4 bytes'],
    ['bytes', 'hex://0x123', 'an even number of hexadecimal digits'],
    ['bytes', '"hex://zz"', 'an even number of hexadecimal digits'],
    ['bytes', 'base64://A', 'base64:// and base64 text'],
    ['address', `0x${'1'.repeat(39)}`, 'an address of 0x and 40 hexadecimal digits'],
    ['uint8[2]', '[1]', '2 values are expected, 1 were given: it looks like [1,1]'],
    ['uint8[]', '1', 'a list such as [1,1]'],
    ['uint8[]', '[1,300]', 'x[1]'],
    ['uint8[]', '[1 2]', 'at character 4: , or ] is expected here'],
    ['uint8[]', '[,]', 'at character 2: a value is expected here'],
    ['string[]', '[["a"]]', 'one value is expected, not a list'],
  ])('%s %s tells the expected form', (type, text, reason) => {
    expect(() => parse(type, text)).toThrow(
      expect.objectContaining({
        code: 'CONSOLE_ABI_VALUE',
        message: expect.stringContaining(reason),
      }),
    )
  })

  it('must be as many as the function has', () => {
    expect(() => parseAbiValues('f', [{ name: 'a', type: 'uint8' }], typed('1 2'))).toThrow(
      'f (uint8 a): takes 1 arguments, 2 were given',
    )
  })

  it('of lists come back as they were typed', async () => {
    await fc.assert(
      fc.property(fc.array(fc.string()), (items) => {
        const text = `[${items.map((item) => `"${item.replaceAll(/["\\]/g, '\\$&')}"`).join(', ')}]`
        expect(read('string[]', text)).toEqual(items)
      }),
    )
  })

  it('end in a value or a typed error, whatever is typed', async () => {
    const piece = fc.constantFrom('[', ']', '(', ')', ',', '"a"', '1', ' ', '0x', '-', '"')
    await fc.assert(
      fc.property(fc.array(piece), (pieces) => {
        const word = { text: pieces.join(''), isQuoted: false, start: 0 }
        try {
          parseAbiValues('f', [{ name: 'x', type: 'uint8[][]' }], { fitting: () => [word] })
        } catch (error) {
          expect(error).toMatchObject({
            code: expect.stringMatching(/^CONSOLE_(?:ABI_VALUE|LINE_SYNTAX)$/),
          })
        }
      }),
    )
  })
})
