/** Stored blocks of a group with `safe_rules` keep their results. `e2e/test/contracts/stranger.test.ts` tests the rules themselves. */
import { concatBytes, toHex } from '@bcos-ts/common'
import { memoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { type AbiValue, encodeAbi, selectorOf } from '@bcos-ts/protocol/internal/abi'
import { expect, it } from 'vitest'

const [owner, other] = [1, 2].map((digit) => suite.keyPair(new Uint8Array(32).fill(digit)))

it('a group with an owner has the stored statuses and hashes', async () => {
  const address = toHex(suite.address(owner!.publicKey))
  const chain = await memoryChain({ extensions: ['safe_rules'], owner: address, timestamp: 1n })
  const call = (signer: typeof owner, to: string, name: string, ...values: AbiValue[]) => {
    const types = values.map((one) => (typeof one === 'string' ? 'string' : 'uint256'))
    const data = concatBytes(
      selectorOf(`${name}(${types.join()})`, suite),
      encodeAbi(types, values),
    )
    return chain.transaction(to.padStart(40, '0'), data, signer)
  }
  const round = () =>
    [owner, other].flatMap((signer, index) => [
      call(signer, '1002', 'insert', 'stock', 'a', '{"count":"1"}', ''),
      call(
        signer,
        '1004',
        'insert',
        'Shop',
        `${chain.store.height()}.${index}`,
        `0x${address}`,
        '',
      ),
      call(signer, '1000', 'setValueByKey', 'tx_count_limit', '7'),
      // The table of a native contract.
      call(signer, '1002', 'insert', 'dag_transfer', 'a', '{"user_balance":"9"}', ''),
    ])
  const first = await chain.mine(
    call(owner, '1001', 'createTable', 'stock', 'id', 'count'),
    call(other, '5002', 'userAdd', 'a', 1n),
    ...round(),
  )
  const second = await chain.mine(
    ...round(),
    chain.transaction(address, new Uint8Array(), other, 5n),
  )
  const ofRound = [0, 0, 0, 21, 21, 21, 21, 21]
  expect([first, second].map(({ block }) => block.receipts.map(({ status }) => status))).toEqual([
    [0, 0, ...ofRound],
    [...ofRound, 7],
  ])
  expect(toHex(second.hash)).toMatchInlineSnapshot(
    `"e2468a079050f2309a12a82c448002f8822b196c1fe0c02ac880fce2b186fd5b"`,
  )
})
