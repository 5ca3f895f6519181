/**
 * Sales of NFTs for hidden deposit money on four node processes. Needs a build:
 *
 *     pnpm --filter @bcos-ts/e2e settlements [--accounts 200] [--rounds 3] [--guomi]
 *
 * In each round every account buys a token of the next one. A sale is two transactions: the offer, with its proof, and the
 * settlement. Proofs are made before the clock starts, because each buyer has a machine of its own.
 */
import { randomBytes } from 'node:crypto'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { argv, exit, stdout } from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { systemClock } from '@bcos-ts/common'
import {
  createBackedAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  HiddenWallet,
  publicViewingKey,
  TransferProofs,
} from '@bcos-ts/privacy'
import type { AbiValue } from '@bcos-ts/protocol/abi'
import { compiledContract } from '@bcos-ts/relay'
import {
  accountOf,
  Client,
  type CompiledContract,
  Contract,
  httpTransport,
  type NativeCall,
  NativeContract,
} from '@bcos-ts/sdk'
import { compileContract, INCLUDED_FOLDER, sourcesOfFile } from '@bcos-ts/solidity'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'
import { startTestChain } from '../test/support/chain-kit.ts'

const SELL = 'sell(bytes32,address,uint256)'
const [DEPOSIT, PRICE] = [1_000_000n, 950n]
const write = (line: string): void => void stdout.write(`${line}\n`)
const { values: options } = parseArgs({
  args: argv.slice(2).filter((word) => word !== '--'),
  options: {
    accounts: { type: 'string', default: '200' },
    rounds: { type: 'string', default: '3' },
    guomi: { type: 'boolean', default: false },
  },
})
const [count, rounds] = [Number(options.accounts), Number(options.rounds)]
if (![count - 1, rounds].every((one) => Number.isInteger(one) && one >= 1 && one < 1000)) {
  write('--accounts needs a number from 2 to 1000, and --rounds one from 1 to 999')
  exit(2)
}

const suiteName = options.guomi ? 'guomi' : 'standard'
const template = async (name: string): Promise<CompiledContract> =>
  compileContract({
    ...(await sourcesOfFile(join(INCLUDED_FOLDER, `${name}.sol`), INCLUDED_FOLDER)),
    suite: suiteName,
  })
const [nftCode, saleCode] = [await template('Receivables'), await template('HiddenNftSale')]
const chain = await startTestChain({
  isGuomi: options.guomi,
  prepare: ({ nodes }) => {
    const text =
      '\n[extensions]\nhidden_transfers=true\nhidden_assets_version=2\nhidden_settlement=true\n'
    for (const { folder } of nodes) appendFileSync(join(folder, 'conf', 'group.1.genesis'), text)
  },
})
const clients = chain.nodes.map(
  ({ url }) =>
    new Client({
      transport: httpTransport({ url, timeoutMs: 600_000 }),
      receiptTimeoutMs: 600_000,
    }),
)
const client = clients[0]!

/** Until all four nodes have the blocks. */
async function secondsOf(work: () => readonly Promise<unknown>[]): Promise<number> {
  const start = performance.now()
  await Promise.all(work())
  const height = await client.getBlockNumber()
  for (const one of clients) while ((await one.getBlockNumber()) < height) await sleep(10)
  return (performance.now() - start) / 1000
}

const send = (by: NativeContract, to: string, signature: string, ...values: readonly AbiValue[]) =>
  by.at(to).write({ signature, values })

try {
  const [suite, proofs] = [await client.suite(), new TransferProofs()]
  const users = Array.from({ length: count }, () => {
    const contract = new NativeContract(
      { client, account: accountOf(randomBytes(32), suite) },
      HIDDEN_ASSET_ADDRESS,
    )
    const init = { asset: 'cny', viewingKey: createViewingKey(), proofs }
    const unsent = {
      account: contract.account,
      read: (call: NativeCall) => contract.read(call),
      write: async (call: NativeCall) => call,
    }
    return {
      contract,
      address: contract.account.address,
      wallet: new HiddenWallet({ ...init, contract }),
      prover: new HiddenWallet({ ...init, contract: unsent }),
    }
  })
  const bank = users[0]!.contract
  const deploy = async ({ abi, code }: CompiledContract, ...args: readonly AbiValue[]) =>
    (await Contract.deploy({ client, account: bank.account, abi }, code, args)).address
  const token = await deploy(
    await compiledContract('Token', suiteName),
    'Deposits',
    DEPOSIT * BigInt(count),
  )
  const [nft, sale] = [await deploy(nftCode), await deploy(saleCode)]
  await createBackedAsset(bank, 'cny', { token, auditor: publicViewingKey(createViewingKey()) })
  write(`opening ${count} accounts …`)
  const tokens = await Promise.all(
    users.map(async ({ contract, address, wallet }) => {
      await send(bank, token, 'transfer(address,uint256)', address, DEPOSIT)
      await wallet.open()
      await wallet.deposit(token, DEPOSIT)
      await wallet.collect()
      await send(contract, nft, 'setApprovalForAll(address,bool)', sale, true)
      return (await send(contract, nft, 'issue(address,bytes32)', address, randomBytes(32))).code
    }),
  )
  for (let round = 1; round <= rounds; round++) {
    const sales: Readonly<Record<'offer' | 'settle', () => Promise<unknown>>>[] = []
    for (const [at, buyer] of users.entries()) {
      const [seller, values] = [users[(at + 1) % count]!, [nft, tokens[(at + round) % count]!]]
      const { id, result } = await buyer.prover.offer({
        to: seller.address,
        amount: PRICE,
        expiresAt: Math.floor(systemClock.nowMs()) + 3_600_000,
        delivery: { contract: sale, signature: SELL, values },
      })
      sales.push({
        offer: () => buyer.contract.write(result),
        settle: () => send(seller.contract, sale, SELL, id, ...values),
      })
    }
    const offering = await secondsOf(() => sales.map(({ offer }) => offer()))
    const settling = await secondsOf(() => sales.map(({ settle }) => settle()))
    const [offers, settlements, both] = [offering, settling, offering + settling].map((seconds) =>
      Number((count / seconds).toFixed(1)),
    )
    // The first round warms the nodes up.
    if (round > 1) reportFigures({ offers, settlements, sales: both })
    write(
      `round ${round}, per second: ${offers} offers, ${settlements} settlements, ${both} whole sales`,
    )
  }
  for (const { wallet } of users) {
    const { available, pending } = await wallet.balance()
    if (pending !== PRICE * BigInt(rounds) || available + pending !== DEPOSIT)
      throw new Error('a balance is wrong')
  }
} finally {
  for (const one of clients) await one.close()
  await chain.dispose()
}
