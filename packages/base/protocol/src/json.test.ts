import frames from '@bcos-ts/fixtures/protocol/vectors/channel-frames.json' with { type: 'json' }
import { expect, it } from 'vitest'
import { compactJson, type JsonValue, styledJson } from './json.ts'

const RECEIPT = 0x1000
const receipts = frames.cases.filter(({ type, text }) => type === RECEIPT && text !== null)

it.each(receipts)('$name is laid out as the reference lays it out', ({ text }) => {
  const receipt: JsonValue = JSON.parse(text ?? '')
  expect(styledJson(receipt)).toBe(text)
})

it.each<readonly [JsonValue, string]>([
  [[], '[]'],
  [['0x1f', 7, true, null], '["0x1f",7,true,null]'],
  [[{ id: 1, missing: undefined, result: '中文' }], '[{"id":1,"result":"中文"}]'],
  [[{ a: 1 }, { b: 2, a: 1 }], '[{"a":1},{"a":1,"b":2}]'],
  [[{ a: { c: 2, b: 1 } }], '[{"a":{"b":1,"c":2}}]'],
  [[[{ b: 2, a: 1 }]], '[[{"a":1,"b":2}]]'],
  [[{ 9: 1, 10: 2 }], '[{"10":2,"9":1}]'],
  [[{ '\u001F': '\u001E\\u001e' }], String.raw`[{"\u001F":"\u001E\\u001e"}]`],
])('writes the array %j with sorted keys and upper-case escapes', (value, text) => {
  expect(compactJson(value)).toBe(`${text}\n`)
})
