/** One process of a key-value service, written as the orderer's guide advises. Its parent process sends the requests. */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import process from 'node:process'
import { createOrderer } from '@bcos-ts/consensus/orderer'
import { publicKeyOf, startPeer } from '@bcos-ts/network/peer'
import { openRecordStore } from '@bcos-ts/storage-crud/level'
import {
  type Answer,
  type Entry,
  FETCHED_SNAPSHOT,
  type Input,
  type Request,
  type Service,
  type Settings,
} from './messages.ts'

/** A snapshot of this size takes a tenth of a second on a narrow link. */
const SNAPSHOT_BYTES = 128 * 1024
const VALUES_BETWEEN_SNAPSHOTS = 20

process.once('disconnect', () => process.exit())
const settings: Settings = JSON.parse(readFileSync(process.argv[2]!, 'utf8'))
const keys = settings.identities.map((identity) => publicKeyOf(identity))
const memberOf = (key: Uint8Array): number => keys.findIndex((one) => !Buffer.compare(one, key))

let entries = new Map<string, Entry>()
let allowed: number[] = []
let hasStarted = false

const peek = (key: string): Entry => entries.get(key) ?? { version: 0, text: '' }

function deliver(bytes: Uint8Array): Entry {
  const { kind, key, text = '', expected }: Input = JSON.parse(Buffer.from(bytes).toString())
  const old = peek(key)
  if (kind === 'cas' && old.text !== expected) return old
  entries.set(key, { version: old.version + 1, text: kind === 'append' ? old.text + text : text })
  return peek(key)
}

const isAllowed = (key: Uint8Array): boolean =>
  !allowed.includes(settings.self) || allowed.includes(memberOf(key))

const store = await openRecordStore(`store${settings.self}`)
const { listen, peers } = settings
const identity = settings.identities[settings.self]!
const peer = await startPeer({ identity, listen, peers, isAllowed })
const orderer = createOrderer({
  ...peer.signer,
  protocol: settings.protocol,
  members: keys.slice(0, settings.founders),
  self: peer.publicKey,
  send: peer.send,
  store,
  deliver,
  batchMs: 10,
  timeouts: { silenceMs: 800 },
  snapshots: {
    every: VALUES_BETWEEN_SNAPSHOTS,
    save: () => Buffer.from(JSON.stringify([...entries]).padEnd(SNAPSHOT_BYTES)),
    load(bytes) {
      entries = new Map(JSON.parse(Buffer.from(bytes).toString()))
      if (hasStarted) process.stdout.write(`${FETCHED_SNAPSHOT}\n`)
    },
  },
  onMembers(members) {
    allowed = members.map(({ publicKey }) => memberOf(publicKey))
    for (const key of peer.connected()) if (!isAllowed(key)) peer.disconnect(key)
  },
})
peer.onMessage((bytes, from) => orderer.receive(bytes, from))
await orderer.start()
hasStarted = true

const service: Service = {
  peek,
  get: (key) => orderer.read(() => peek(key)),
  write: (input, { bytes = 0, ...options }) =>
    orderer.call(Buffer.from(JSON.stringify(input).padEnd(bytes)), options),
  vote: (change, member) => orderer[change](keys[member]!),
  view() {
    const { leader, members } = orderer.status()
    const roles = Object.fromEntries(members.map((one) => [memberOf(one.publicKey), one.role]))
    return { leader: leader && memberOf(leader), roles }
  },
  async stop() {
    await orderer.stop()
    await Promise.all([peer.stop(), store.close()])
  },
}

async function answer({ id, method, args }: Request): Promise<Answer> {
  try {
    return { id, result: await Reflect.apply(service[method], service, args) }
  } catch (error) {
    const { code, message }: NodeJS.ErrnoException =
      error instanceof Error ? error : new Error(String(error))
    return { id, error: { code, message } }
  }
}

process.on('message', (request: Request) => void answer(request).then((one) => process.send!(one)))
process.send!({ id: 0 } satisfies Answer)
