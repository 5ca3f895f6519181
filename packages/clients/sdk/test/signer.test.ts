import { fromHex } from '@bcos-ts/common'
import { type Signer, signerOf } from '@bcos-ts/crypto/internal'
import { describe, expect, it } from 'vitest'
import { accountOf, accountOfSigner, Contract } from '../src/index.ts'
import { NOTES_ABI, notesCode, setup } from './support.ts'
import { suiteOf } from './test-chain.ts'

const SECRET = fromHex('55'.repeat(32))

describe.each(['standard', 'guomi'] as const)('an account with its key elsewhere, %s', (name) => {
  const suite = suiteOf(name)
  const inMemory = signerOf(suite.keyPair(SECRET), suite)
  /** As a key service answers: later. */
  const service: Signer = {
    publicKey: inMemory.publicKey,
    sign: async (digest) => {
      await new Promise((resolve) => void setTimeout(resolve, 5))
      return inMemory.sign(digest)
    },
  }

  it('deploys, sends and calls as the same account', async () => {
    const { client } = await setup('http', { suite: name })
    const account = accountOfSigner(service, suite)
    expect(account.address).toBe(accountOf(SECRET, suite).address)
    const contract = await Contract.deploy({ client, account, abi: NOTES_ABI }, notesCode(name))
    const { receipt, events } = await contract.send('note', 1n, 2n)
    expect(receipt.from).toBe(`0x${account.address}`)
    expect(events).toHaveLength(1)
    expect(await contract.call('note', 3n, 4n)).toEqual([4n])
  })

  it('sends nothing when the service signs with another key', async () => {
    const { client } = await setup('http', { suite: name })
    const other = suite.keyPair(fromHex('66'.repeat(32)))
    const account = accountOfSigner(
      { publicKey: inMemory.publicKey, sign: (digest) => suite.sign(digest, other) },
      suite,
    )
    const sent = client.send(account, { data: notesCode(name) })
    await expect(sent).rejects.toMatchObject({ code: 'CRYPTO_FOREIGN_SIGNATURE' })
    expect(await client.getBlockNumber()).toBe(0)
  })
})
