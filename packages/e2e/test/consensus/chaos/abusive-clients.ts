/** Clients that ask more of a node than it has to give. */
import { connect, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { fromHex, isBcosError } from '@bcos-ts/common'
import type { Account } from '@bcos-ts/sdk'
import type { ClientFault } from './plan.ts'
import { SeededRandom } from './seeded-random.ts'
import type { Victim } from './victim.ts'

const MEGABYTE = 1_000_000
const LARGEST_MEGABYTES = 4
const LARGE_EVERY_MS = 3000
const READERS = 60
const REQUESTS_OF_READER = 40
const CALLERS = 6
const NOBODY = '99'.padStart(40, '0')
/** Hashes a kilobyte for ever: `while (true) keccak256(…)`. */
const BURNER = '600b600c600039600b6000f35b61040060002050600056'

export class AbusiveClients {
  readonly #account: Account
  readonly #burner: string
  readonly #draw: SeededRandom

  private constructor(account: Account, burner: string, seed: number) {
    this.#account = account
    this.#burner = burner
    this.#draw = new SeededRandom(seed, 'rough clients')
  }

  static async prepare(
    { patient }: Victim,
    account: Account,
    seed: number,
  ): Promise<AbusiveClients> {
    const data = fromHex(BURNER)
    const { contractAddress } = await patient.send(account, { data })
    return new AbusiveClients(account, `0x${contractAddress.replace(/^0x/, '')}`, seed)
  }

  /** Until the function that it gives is called. */
  begin(kind: ClientFault, victim: Victim): () => void {
    const work = { isOver: false }
    const sockets: Socket[] = []
    switch (kind) {
      case 'large transactions':
        void this.#sendLarge(victim, work)
        break
      case 'heavy calls':
        for (let i = 0; i < CALLERS; i++) void this.#callHeavily(victim, work)
        break
      case 'silent readers':
        for (let i = 0; i < READERS; i++) sockets.push(silentReader(victim.rpcPort))
    }
    return () => {
      work.isOver = true
      for (const socket of sockets) socket.destroy()
    }
  }

  async #sendLarge({ node }: Victim, work: { readonly isOver: boolean }): Promise<void> {
    while (!work.isOver) {
      const data = new Uint8Array(Math.round(MEGABYTE * LARGEST_MEGABYTES * this.#draw.fraction()))
      await tolerantly(async () => {
        const transaction = await node.client.sign(this.#account, { to: NOBODY, data })
        await node.client.sendRawTransaction(transaction.raw)
      })
      await sleep(LARGE_EVERY_MS)
    }
  }

  async #callHeavily({ node }: Victim, work: { readonly isOver: boolean }): Promise<void> {
    const call = { from: `0x${NOBODY}`, to: this.#burner, data: '0x' }
    while (!work.isOver) {
      await tolerantly(() => node.client.request('call', call))
      await sleep(1)
    }
  }
}

/** Whether the node answers, refuses or is gone is not what these look at. */
async function tolerantly(work: () => Promise<unknown>): Promise<void> {
  try {
    await work()
  } catch (error) {
    if (!isBcosError(error)) throw error
    await sleep(LARGE_EVERY_MS / READERS)
  }
}

/** Asks for many long answers and reads none. */
function silentReader(port: number): Socket {
  const body = '{"jsonrpc":"2.0","id":1,"method":"getBlockByNumber","params":[1,"0x1",true]}'
  const request = `POST / HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`
  const socket = connect({ host: '127.0.0.1', port })
  socket.on('error', () => {})
  socket.pause()
  socket.write(request.repeat(REQUESTS_OF_READER))
  return socket
}
