import { toHex, utf8 } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { startDevNode } from '@bcos-ts/node'
import { expect, it, onTestFinished } from 'vitest'
import {
  accountOf,
  addressOf,
  Client,
  Cns,
  Contract,
  httpTransport,
  Permission,
} from '../src/index.ts'

const WHO = { name: 'who', type: 'address' } as const
const abi = [
  { type: 'function', name: 'echo', inputs: [WHO], outputs: [WHO, WHO] },
  {
    type: 'event',
    name: 'Seen',
    anonymous: false,
    inputs: [
      { ...WHO, indexed: true },
      { name: 'self', type: 'address' },
    ],
  },
] as const

/** `echo` emits `Seen(msg.sender, this)`, and returns `(this, msg.sender)`. */
function echoCode(topic: Uint8Array): string {
  const code = `3060005233602052337f${toHex(topic)}60206000a260406000f3`
  return `60${(code.length / 2).toString(16)}80600b6000396000f3${code}`
}

it.each([standardSuite, guomiSuite])(
  'address0x equals every answer of a $name node',
  async (suite) => {
    const node = await startDevNode({ isGuomi: suite === guomiSuite })
    onTestFinished(() => node.stop())
    const client = new Client({ transport: httpTransport({ url: node.url }) })
    onTestFinished(() => client.close())
    const account = accountOf(node.accounts[0]!.secretKey, suite)
    const code = echoCode(suite.hash(utf8('Seen(address,address)')))
    const contract = await Contract.deploy({ client, account, abi }, code)
    const { receipt, values, events } = await contract.send('echo', account.address0x)
    const transaction = await client.getTransactionByHash(receipt.transactionHash)
    const [creation] = (await client.getBatchReceiptsByBlockNumberAndRange(1)).receipts
    const [past] = await contract.pastEvents('Seen', { from: 0, args: { who: account.address0x } })
    const results = await contract.call('echo', account.address0x)
    const [cns, permission] = [new Cns({ client, account }), new Permission({ client, account })]
    await cns.registerCns({ name: 'Echo', version: '1', address: contract.address, abi: '[]' })
    await permission.grantCnsManager(account.address)

    const accounts = [
      receipt.from,
      transaction?.from,
      creation?.from,
      values[1],
      results[1],
      events[0]?.args.who,
      past?.args.who,
      (await permission.list('cns'))[0]?.address,
      addressOf(account.address.toUpperCase()),
    ]
    const contracts = [
      receipt.to,
      receipt.logs[0]?.address,
      transaction?.to,
      creation?.contractAddress,
      values[0],
      results[0],
      events[0]?.args.self,
      past?.args.self,
      await cns.getContractAddress('Echo', '1'),
      (await cns.selectByName('Echo'))[0]?.address,
      new Contract(contract.address.toUpperCase(), { client, abi }).address0x,
    ]
    expect(account.address0x).toMatch(/^0x[\da-f]{40}$/)
    expect(accounts).toEqual(accounts.map(() => account.address0x))
    expect(contracts).toEqual(contracts.map(() => contract.address0x))
  },
)
