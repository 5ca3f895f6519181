/**
 * Lets one test file at a time run a real alliance. The nodes and agents of an alliance need processor time even while
 * they are idle, so several alliances would starve each other.
 * @module
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import type { TestProject } from 'vitest/node'

declare module 'vitest' {
  interface ProvidedContext {
    readonly allianceLockPort: number
  }
}

const ALLIANCE = /\b(?:TestAlliance|createMachines|GuideMembers|SUPPLY_CHAIN)\b|demo --alliance/
const HOST = '127.0.0.1'

export const runsAlliance = (file: string): boolean => ALLIANCE.test(readFileSync(file, 'utf8'))

/** Serves the lock during a run. The oldest connection holds it, so the end of a worker frees it. */
export async function setup(project: TestProject): Promise<() => void> {
  const queue: Socket[] = []
  const server = createServer((socket) => {
    if (queue.push(socket) === 1) socket.write('\n')
    socket.unref().resume()
    socket.on('error', () => {})
    socket.on('close', () => {
      const position = queue.indexOf(socket)
      queue.splice(position, 1)
      if (position === 0) queue[0]?.write('\n')
    })
  })
  await once(server.listen(0, HOST), 'listening')
  project.provide('allianceLockPort', Reflect.get(Object(server.address()), 'port'))
  return () => void server.close()
}

/** The connection of this worker to the lock. */
let connection: Socket | undefined

export async function takeAllianceLock(port: number): Promise<void> {
  connection = connect(port, HOST)
  await once(connection, 'data')
  connection.unref()
}

export function releaseAllianceLock(): void {
  connection?.destroy()
}
