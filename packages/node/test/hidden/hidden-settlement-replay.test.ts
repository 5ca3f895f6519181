import { readFileSync } from 'node:fs'
import { textToBytes, toHex } from '@bcos-ts/common'
import { memoryChain } from '@bcos-ts/fixtures/node/memory-chain'
import { withHiddenTransfers } from '@bcos-ts/protocol/internal'
import { expect, it } from 'vitest'
import { ADMINISTRATOR, ALICE, BANK, BOB } from './hidden-chain.ts'

it('a stored chain with vaults, offers and changes of keys keeps its states and receipts', async () => {
  const file = new URL('../../vectors/hidden-settlement.json', import.meta.url)
  const { blocks }: { blocks: string[][] } = JSON.parse(readFileSync(file, 'utf8'))
  const chain = await memoryChain({
    rules: withHiddenTransfers(),
    privateExtensions: ['hidden_settlement'],
    timestamp: 1_800_000_000_000n,
  })
  let successes = 0
  for (const calls of blocks) {
    const transactions = calls.map((call) => {
      const [signer, to, data = ''] = call.split(' ')
      return chain.transaction(
        to || undefined,
        textToBytes(atob(data)),
        [ADMINISTRATOR, BANK, ALICE, BOB][Number(signer)],
      )
    })
    const { block } = await chain.mine(...transactions)
    successes += block.receipts.filter(({ status }) => status === 0).length
  }
  expect([successes, toHex(chain.store.headHash())]).toMatchInlineSnapshot(`
    [
      170,
      "d4beb48f034848c64aabf66cad28ebfe063fc4674ebec9df8649fa03d66922fa",
    ]
  `)
})
