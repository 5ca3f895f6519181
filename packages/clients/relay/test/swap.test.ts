// @module-tag long
import { readFileSync } from 'node:fs'
import { sha256 } from '@bcos-ts/crypto'
import { compileBetweenRequests } from '@bcos-ts/fixtures/relay/compile'
import { startChain } from '@bcos-ts/fixtures/relay/old-chains'
import {
  DAY_MS,
  deploy,
  inMs,
  numberOf,
  stranger,
  user,
} from '@bcos-ts/fixtures/relay/restricted-chains'
import { expect, it } from 'vitest'
import { compiledContract } from '../src/index.ts'

it('a lock of a token with a fee pays out only what it has brought', async () => {
  const main = 'FeeToken.sol'
  const sources = new Map([[main, readFileSync(new URL(main, import.meta.url), 'utf8')]])
  const compiled = await compileBetweenRequests({ sources, main })
  const chain = await startChain('bank')
  const [token, swap] = [
    await deploy(chain, compiled),
    await deploy(chain, await compiledContract('Swap')),
  ]
  const secretOf = (byte: number) => new Uint8Array(32).fill(byte)
  const lock = (byte: number) =>
    swap.send('lock', token.address, stranger.address, 1000, sha256(secretOf(byte)), inMs(DAY_MS))
  const claim = (byte: number) => swap.send('claim', user.address, secretOf(byte))
  await token.send('setUp', 5000, false)
  for (const byte of [1, 2])
    expect((await lock(byte)).events).toMatchObject([{ args: { amount: 990n } }])

  await token.send('setUp', 5000, true)
  await expect(lock(3)).rejects.toThrow(/takes more than the amount/)
  await expect(claim(1)).rejects.toThrow(/takes more than the amount/)
  await token.send('setUp', 5000, false)
  for (const byte of [1, 2]) await claim(byte)
  expect(await numberOf(token, 'balanceOf', swap.address)).toBe(0)
})
