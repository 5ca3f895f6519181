// One member: a process with its own identity, port and folder. It takes requests from its parent process.
import { readFileSync } from 'node:fs'
import { createOrderer } from '@bcos-ts/consensus/orderer'
import { startPeer } from '@bcos-ts/network/peer'
import { openRecordStore } from '@bcos-ts/storage-crud/level'
import { openLedger } from './ledger.ts'

const [folder = '', ...peers] = process.argv.slice(2)
const { identity, founders, genesis } = JSON.parse(readFileSync(`${folder}.json`, 'utf8'))

const ledger = openLedger(genesis)
const peer = await startPeer({ identity, peers })
const orderer = createOrderer({
  name: genesis.name,
  members: founders.map((key: string) => Buffer.from(key, 'hex')),
  self: peer.publicKey,
  ...peer.signer,
  send: peer.send,
  deliver: ledger.deliver,
  snapshots: { ...ledger.snapshots, every: 10 }, // the default is about 25,000
  store: await openRecordStore(folder),
})
peer.onMessage((bytes, from) => orderer.receive(bytes, from))
await orderer.start()

const requests = {
  order: (call: Uint8Array) => orderer.order(call),
  addMember: (key: Uint8Array) => orderer.addMember(key),
  balanceOf: (address: string) => orderer.read(() => ledger.points.read('balanceOf', [address])),
}
export type Requests = typeof requests

process.on('message', ([name, argument]: [keyof Requests, never]) => {
  void requests[name](argument).then((result) => process.send!({ result }))
})
process.on('disconnect', () => process.exit())
process.send!({ result: peer.address })
