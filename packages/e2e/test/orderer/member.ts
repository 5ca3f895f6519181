/** One process of the orderer's benchmark. It has the two methods of CometBFT's JSON-RPC that the load uses. */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { argv } from 'node:process'
import { text } from 'node:stream/consumers'
import { createOrderer } from '@bcos-ts/consensus/orderer'
import { type Identity, publicKeyOf, startPeer } from '@bcos-ts/network/peer'
import { openRecordStore } from '@bcos-ts/storage-crud/level'
import { NODES, portOf } from '../others/programs.ts'
import { keyValues } from './key-values.ts'

const self = Number(argv.at(-1))
const identities: Identity[] = JSON.parse(readFileSync('identities.json', 'utf8'))
const addresses = NODES.map((node) => `127.0.0.1:${portOf('p2p', node)}`)
const peer = await startPeer({
  identity: identities[self]!,
  listen: addresses[self]!,
  peers: addresses.slice(0, self),
})
const orderer = createOrderer({
  ...keyValues(),
  ...peer.signer,
  members: identities.map((identity) => publicKeyOf(identity)),
  self: peer.publicKey,
  send: peer.send,
  store: await openRecordStore(`store${self}`),
})
peer.onMessage((bytes, from) => orderer.receive(bytes, from))
await orderer.start()

function answer({ id, params }: { id: number; params: { tx?: string } }): object {
  if (params.tx === undefined) return { id, result: orderer.status() }
  const isTaken = orderer.submit(Buffer.from(params.tx, 'base64'))
  return isTaken ? { id, result: {} } : { id, error: 'too many values are waiting' }
}

createServer((request, response) => {
  void text(request).then((batch) => response.end(JSON.stringify(JSON.parse(batch).map(answer))))
}).listen(portOf('rpc', self), '127.0.0.1')
