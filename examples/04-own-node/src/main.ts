// A node with a storage, a consensus engine, a virtual machine, a native contract and a JSON-RPC method of its own.
import { startDevNode } from '@bcos-ts/node'
import { abiOf, nativeAddress } from '@bcos-ts/precompiled'
import { accountOf, Client, Contract, httpTransport } from '@bcos-ts/sdk'
import { counter } from './counter.ts'

// Threads import the module too, so it is the built one.
const node = await startDevNode({ parts: new URL('../dist/parts.js', import.meta.url) })
const client = new Client({ transport: httpTransport({ url: node.url }) })
const account = accountOf(node.accounts[0]!.secretKey, await client.suite())
const contract = new Contract(nativeAddress(counter.address), {
  client,
  account,
  abi: abiOf(counter),
})
const { receipt } = await contract.send('add', 'visitors', 3n)
console.log(`block ${receipt.blockNumber}:`, await contract.call('totalOf', 'visitors'))
await node.stop()
