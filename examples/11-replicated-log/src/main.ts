// Four members keep the same seat plan, because PBFT gives them all bookings in one order.
import { createHash, generateKeyPairSync, sign, verify } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { createOrderer, type Orderer } from '@bcos-ts/consensus/orderer'

const keys = [0, 1, 2, 3].map(() => generateKeyPairSync('ed25519'))
const members = keys.map(({ publicKey }) => publicKey.export({ type: 'spki', format: 'der' }))

/** The state of each member: its bookings in order, and who has which seat. */
const states = keys.map(() => ({ bookings: [] as string[], seats: new Map<string, string>() }))

const orderers: Orderer[] = keys.map(({ privateKey }, self) =>
  createOrderer({
    members,
    self,
    // A real member passes `await openRecordStore(folder)`, so that a restart loses no booking.
    store: 'memory',
    hash: (bytes) => createHash('sha256').update(bytes).digest(),
    sign: (digest) => sign(null, digest, privateKey),
    verify: (signature, digest, key) =>
      verify(null, digest, { key: Buffer.from(key), type: 'spki', format: 'der' }, signature),
    // A real program sends the bytes over a socket.
    send: (to, message) => void setImmediate(() => orderers[to]?.receive(message, self)),
    deliver: (value) => {
      const { bookings, seats } = states[self]!
      const booking = new TextDecoder().decode(value)
      const [seat = '', name = ''] = booking.split(' ')
      bookings.push(booking)
      if (!seats.has(seat)) seats.set(seat, name)
    },
  }),
)

let running = [0, 1, 2, 3]
let booked = 0

/** Submits bookings at different members at once, and waits until all running members have them. */
async function book(...bookings: string[]): Promise<void> {
  for (const [i, booking] of bookings.entries()) {
    orderers[running[i]!]!.submit(new TextEncoder().encode(booking))
  }
  booked += bookings.length
  while (running.some((member) => states[member]!.bookings.length < booked)) await sleep(10)
}

function report(): void {
  const plans = new Set(running.map((member) => JSON.stringify([...states[member]!.seats])))
  const taken = [...states[running[0]!]!.seats.keys()].toSorted().join(' ')
  console.log(`${running.length} members, ${booked} bookings, ${plans.size} seat plan: ${taken}`)
}

await Promise.all(orderers.map((orderer) => orderer.start()))
await book('1A Ada', '1A Bo', '1B Chen', '1B Dara')
report()

console.log('member 0 stops')
await orderers[0]!.stop()
running = [1, 2, 3]
// Leaders take turns, so one of these rounds has to replace the stopped member.
for (const seat of ['2A', '2B', '3A', '3B']) await book(`${seat} Eli`, `${seat} Fay`)
report()

console.log('member 0 returns')
await orderers[0]!.start()
running = [0, 1, 2, 3]
await book('4A Gus')
report()

await Promise.all(orderers.map((orderer) => orderer.stop()))
