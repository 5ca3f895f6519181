/**
 * Entry (protocol/tables §3): an existing or a new row of a table.
 * @module
 */
import { type ByteText, textToBytes } from '@bcos-ts/common'
import type { Entry } from '@bcos-ts/protocol/ports'
import { functionsOf, type NativeFrame, type NativeObject } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { parseWide } from '../numbers.ts'
import { parseAddress } from '../text.ts'
import { noteChangeOf } from './passed-row.ts'
import { fieldOf } from './rows.ts'

const method = functionsOf<Entry>()

const WORD = 32

const PARSED_BYTES_PER_MS = 200_000

/** The text of a field, with the work of parsing it noted: the gas price of a function does not depend on the length of the value. */
function textToParse({ self, noteWork }: NativeFrame<Entry>, name: ByteText): ByteText {
  const text = fieldOf(self, name)
  noteWork?.(text.length / PARSED_BYTES_PER_MS)
  return text
}

const wideInteger = (call: NativeFrame<Entry>, name: ByteText): bigint =>
  parseWide(textToParse(call, name)) ?? refuse()

/** One word of the value, padded with zero bytes. */
function wordOf(row: Entry, name: ByteText, start: number): Uint8Array {
  const word = new Uint8Array(WORD)
  word.set(textToBytes(fieldOf(row, name).slice(start, start + WORD)))
  return word
}

function set(call: NativeFrame<Entry>, name: ByteText, value: unknown): void {
  noteChangeOf(call, call.self)
  call.self.set(name, String(value))
}

export const entryObject: NativeObject<Entry> = {
  name: 'Entry',
  summary: 'A row of a table, or one to be.',
  memory: 'calldata',
  unknown: 'empty',
  functions: [
    method('getInt(string field) view returns (int256)', {
      charges: ['GetInt'],
      run: wideInteger,
    }),
    method('getUInt(string field) view returns (uint256)', {
      charges: ['GetInt'],
      run: wideInteger,
    }),
    method('getAddress(string field) view returns (address)', {
      charges: ['GetAddr'],
      run: (call, name) => parseAddress(textToParse(call, name)) ?? refuse(),
    }),
    // Returns two words, although the Solidity interface declares `bytes1[64]`.
    method('getBytes64(string field) view returns (bytes32 first, bytes32 second)', {
      charges: ['GetByte64'],
      run: ({ self }, name) => [wordOf(self, name, 0), wordOf(self, name, WORD)] as const,
    }),
    method('getBytes32(string field) view returns (bytes32)', {
      charges: ['GetByte32'],
      run: ({ self }, name) => wordOf(self, name, 0),
    }),
    method('getString(string field) view returns (string)', {
      charges: ['GetString'],
      run: ({ self }, name) => fieldOf(self, name),
    }),
    method('set(string field, int256 value)', { charges: ['Set'], run: set }),
    method('set(string field, uint256 value)', { charges: ['Set'], run: set }),
    method('set(string field, string value)', { charges: ['Set'], run: set }),
    method('set(string field, address value)', { charges: ['Set'], run: set }),
  ],
}
