/** One process of the orderer's benchmark. It has the two methods of CometBFT's JSON-RPC that the load uses, and runs clients. */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { argv, cpuUsage } from 'node:process'
import { text } from 'node:stream/consumers'
import { createOrderer } from '@bcos-ts/consensus/orderer'
import { type Identity, publicKeyOf, startPeer } from '@bcos-ts/network/peer'
import { openRecordStore } from '@bcos-ts/storage-crud/level'
import { NODES, portOf } from '../../../programs/others/programs.ts'
import { type ClientLoad, runClients } from './clients.ts'
import { keyValues } from './key-values.ts'

const protocol = argv[2] === 'raft' ? 'raft' : 'pbft'
const self = Number(argv[3])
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
  protocol,
  members: identities.map((identity) => publicKeyOf(identity)),
  self: peer.publicKey,
  send: peer.send,
  store: await openRecordStore(`store${self}`),
})
peer.onMessage((bytes, from) => orderer.receive(bytes, from))
await orderer.start()

interface Request {
  readonly id: number
  readonly method: string
  readonly params: ClientLoad & { readonly tx: string }
}

function answer({ id, method, params }: Request): object {
  if (method === 'status') return { id, result: orderer.status() }
  if (method === 'cpu') return { id, result: cpuUsage() }
  const isTaken = orderer.submit(Buffer.from(params.tx, 'base64'))
  return isTaken ? { id, result: {} } : { id, error: 'too many values are waiting' }
}

async function answerAll(batch: readonly Request[]): Promise<object> {
  const { id, method, params } = batch[0]!
  return method === 'clients'
    ? { id, result: await runClients(orderer, params) }
    : batch.map(answer)
}

createServer((request, response) => {
  void text(request)
    .then((batch) => answerAll(JSON.parse(batch)))
    .then((answers) => response.end(JSON.stringify(answers)))
}).listen(portOf('rpc', self), '127.0.0.1')
