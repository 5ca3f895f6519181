import { createServer, type Server } from 'node:net'

const BLOCK_PORTS = 64
/**
 * The first port of each block. The ranges avoid the ports that browsers refuse, and those of default chains, of MongoDB and
 * of outgoing connections. A worker keeps its blocks for all its files, and the long tests together need about 140.
 */
const LOCK_PORTS = [...blocksFrom(11_008, 142), ...blocksFrom(20_544, 100)]

function blocksFrom(first: number, length: number): readonly number[] {
  return Array.from({ length }, (_, index) => first + BLOCK_PORTS * index)
}

/**
 * Reserves consecutive ports until this process ends, and returns the first. Use it for programs that cannot listen on
 * port 0, or that restart on the same port.
 *
 * The process keeps listening on one more port of the block. This lock keeps all other test processes out of the block,
 * also while its programs are stopped.
 */
export async function reservePorts(count: number): Promise<number> {
  if (!Number.isInteger(count) || count < 1 || count >= BLOCK_PORTS) {
    throw new RangeError(`cannot reserve ${count} ports: ask for 1 to ${BLOCK_PORTS - 1}`)
  }
  for (let step = 0; step < LOCK_PORTS.length; step++) {
    const lockPort = LOCK_PORTS[(process.pid + step) % LOCK_PORTS.length]!
    if ((await listen(lockPort)) === undefined) continue
    if (!(await hasOtherProgram(lockPort + 1, count))) return lockPort + 1
  }
  throw new Error(
    `all ${LOCK_PORTS.length} blocks of ports are taken: end other test runs, or reuse reserved ports`,
  )
}

/** Programs that are no tests ignore the lock. */
async function hasOtherProgram(first: number, count: number): Promise<boolean> {
  for (let port = first; port < first + count; port++) {
    const server = await listen(port)
    if (server === undefined) return true
    await new Promise((resolve) => void server.close(resolve))
  }
  return false
}

/** `undefined` when the port is in use. The server does not keep the process alive. */
function listen(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy()).unref()
    server.once('error', () => resolve(undefined))
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => resolve(server))
  })
}
