import { createSocket, type Socket } from 'node:dgram'
import { createServer } from 'node:net'
import { listenAdvice } from '@bcos-ts/common/internal'

/** Why a server cannot listen at this address now; `undefined` when it can. */
export function listenObstacle(host: string, port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = createServer()
    server.once('error', (error) => resolve(listenAdvice(error)))
    server.listen(port, host, () => server.close(() => resolve(undefined)))
  })
}

/** Whether this process could listen on `host:port` now. */
export async function isFree(host: string, port: number): Promise<boolean> {
  return (await listenObstacle(host, port)) === undefined
}

/**
 * Reserves all of these TCP ports or none, until `signal` aborts. A reservation binds the UDP port with the same number
 * as a lock. So a node can still listen on the TCP port, and the lock is released when this process ends.
 */
export async function reserve(
  host: string,
  ports: readonly number[],
  signal: AbortSignal,
): Promise<boolean> {
  const locks: Socket[] = []
  const release = (): void => locks.forEach((lock) => lock.close())
  try {
    for (const port of ports) {
      const lock = createSocket('udp4').unref()
      locks.push(lock)
      await new Promise<void>((resolve, reject) =>
        lock.on('error', reject).bind(port, host, resolve),
      )
    }
  } catch {
    release()
    return false
  }
  signal.addEventListener('abort', release, { once: true })
  return true
}
