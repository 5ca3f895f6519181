// @module-tag system
import { bytesToBigInt } from '@bcos-ts/common'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { TransactionStatus, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { accountOf, Client, generateAccount, Governance, httpTransport } from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'
import { startDevChain } from '../src/index.ts'

it('a reader without an account is not stopped by freezing the zero address', async () => {
  const chain = await startDevChain({ accountCount: 1 })
  onTestFinished(() => chain.stop())
  const client = new Client({ transport: httpTransport({ url: chain.url }) })
  onTestFinished(() => client.close())
  const suite = await client.suite()
  const [account, other] = [accountOf(chain.accounts[0]!.secretKey, suite), generateAccount(suite)]
  const governance = new Governance({ client, account })
  for (const address of [ZERO_ADDRESS, other.address])
    expect(await governance.freezeAccount(address)).toMatchObject({ code: 1 })

  const supplyFor = (from: string) =>
    client.call(from, BALANCES_ADDRESS, selectorOf('totalSupply()', suite))
  expect((await supplyFor(other.address)).status).toBe(TransactionStatus.accountFrozen)
  const { status, output } = await supplyFor(ZERO_ADDRESS)
  expect([status, bytesToBigInt(output) > 0n]).toEqual([TransactionStatus.none, true])
})
