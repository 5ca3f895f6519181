import { bigIntToBytes, utf8 } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { type AbiItem, TOKEN_ABIS } from '@bcos-ts/protocol/internal/abi'
import { expect, it } from 'vitest'
import { eventsToJson } from './event-json.ts'

const OWN = `0x${'11'.repeat(20)}`
const OTHER = `0x${'22'.repeat(20)}`
const inputs = [
  { name: 'a', type: 'uint256', indexed: true },
  { name: 'b', type: 'uint256' },
]
const abi: readonly AbiItem[] = [{ type: 'event', name: 'Moved', inputs }, ...TOKEN_ABIS.erc20]
const word = (value: number) => bigIntToBytes(BigInt(value), 32)

function shown(address: string, signature: string, topics: readonly number[], data: Uint8Array) {
  const log = { address, topics: [suite.hash(utf8(signature)), ...topics.map(word)], data }
  return eventsToJson({ abi, address: OWN }, [log], suite)[0]
}

it('shows the event of another contract with its address, and as bytes if its values could be swapped', () => {
  const moved = (address: string) => shown(address, 'Moved(uint256,uint256)', [1], word(2))
  expect(Object.keys(moved(OWN)!)).toEqual(['Moved'])
  expect(Object.keys(moved(OTHER)!)).toEqual(['address', 'topics', 'data'])
  const transfer = 'Transfer(address,address,uint256)'
  expect(Object.keys(shown(OTHER, transfer, [1, 2], word(3))!)).toEqual(['Transfer', 'address'])
  // That of ERC-721 has the same first topic.
  expect(shown(OTHER, transfer, [1, 2, 3], new Uint8Array())).toMatchObject({ data: '0x' })
})
