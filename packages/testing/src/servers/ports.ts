import { createServer, type Server } from 'node:net'

/** Above the ports that browsers refuse, and below those of default chains and of outgoing connections. */
const FIRST_PORT = 11_008
const BLOCK_PORTS = 64
const BLOCKS = 142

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
  for (let step = 0; step < BLOCKS; step++) {
    const lockPort = FIRST_PORT + BLOCK_PORTS * ((process.pid + step) % BLOCKS)
    if ((await listen(lockPort)) === undefined) continue
    if (!(await hasOtherProgram(lockPort + 1, count))) return lockPort + 1
  }
  throw new Error(
    `all ${BLOCKS} blocks of ports from ${FIRST_PORT} are taken: end other test runs, or reuse reserved ports`,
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
