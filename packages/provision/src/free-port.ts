import { createServer } from 'node:net'
import { listenAdvice } from '@bcos-ts/common'

/** Why a server cannot listen at this address now; `undefined` when it can. */
export function listenObstacle(host: string, port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = createServer()
    server.once('error', (error) => resolve(listenAdvice(error)))
    server.listen(port, host, () => server.close(() => resolve(undefined)))
  })
}

export async function isFree(host: string, port: number): Promise<boolean> {
  return (await listenObstacle(host, port)) === undefined
}
