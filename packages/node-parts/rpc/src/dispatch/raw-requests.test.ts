import { toHex, utf8 } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { parseJson } from '../parse-json.ts'
import { type RawRequest, readRawBatch, readRawRequest } from './raw-requests.ts'

const FORMS = [
  '{"jsonrpc":"2.0","method":"sendRawTransaction","params":[12,"0xab010000f0"],"id":34}',
  '{"jsonrpc": "2.0", "id": 34, "method": "sendRawTransaction", "params": [12, "AB010000f0"]}\n',
  '\r\n{\t"id" : 34,\n"params":[ 12 ,"0xaB010000f0" ],"method":"sendRawTransaction","jsonrpc":"2.0" }',
]
const OTHERS = [
  '',
  '00',
  '\\u0061',
  '"id":1,',
  '"id"',
  '9'.repeat(16),
  ...'0 \n\\".e-x,:]}é'.split(''),
]

/** What the parser must find in the same text. */
const jsonOf = ({ id, groupId, raw }: RawRequest) => ({
  jsonrpc: '2.0',
  method: 'sendRawTransaction',
  params: [groupId, expect.stringMatching(new RegExp(`^(0x)?${toHex(raw)}$`, 'i'))],
  id,
})

function* changesOf(text: string): Iterable<string> {
  for (let at = 0; at < text.length; at++) {
    yield text.slice(0, at)
    for (const other of OTHERS)
      for (const end of [at, at + 1]) yield text.slice(0, at) + other + text.slice(end)
  }
}

it.each(FORMS)('reads %j, and agrees with the parser whichever character changes', (form) => {
  expect(readRawRequest(utf8(form))).toEqual({
    id: 34,
    groupId: 12,
    raw: Uint8Array.of(0xab, 1, 0, 0, 0xf0),
  })
  for (const text of changesOf(form)) {
    const request = readRawRequest(utf8(text))
    if (request === undefined) continue
    expect(parseJson(text), text).toEqual(jsonOf(request))
  }
})

it('reads a batch up to its limit, and agrees with the parser whichever character changes', () => {
  const batch = `[${FORMS[0]}, ${FORMS[1]}]`
  expect(readRawBatch(utf8(batch), 2)).toHaveLength(2)
  expect(readRawBatch(utf8(batch), 1)).toBeUndefined()
  expect(readRawBatch(utf8('[]'), 1)).toBeUndefined()
  for (const text of changesOf(batch)) {
    const requests = readRawBatch(utf8(text), 2)
    if (requests === undefined) continue
    expect(parseJson(text), text).toEqual(requests.map(jsonOf))
  }
})
