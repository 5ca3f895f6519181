import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'

export interface Cable {
  /** While it is cut, nothing arrives, and neither end learns why. */
  setCut(isCut: boolean): void
  close(): void
}

/** Forwards a port of this machine to another one. */
export async function layCable(from: number, to: number): Promise<Cable> {
  const sockets = new Set<Socket>()
  let held: (() => void)[] | undefined
  const pass = (deliver: () => void): unknown => held?.push(deliver) ?? deliver()
  const join = (source: Socket, target: Socket): void => {
    sockets.add(source.setNoDelay())
    source.on('data', (bytes) => pass(() => target.write(bytes)))
    source.on('error', () => {})
    source.on('close', () => {
      sockets.delete(source)
      pass(() => target.end())
    })
  }
  const server = createServer((near) => {
    const far = connect(to, '127.0.0.1')
    join(near, far)
    join(far, near)
  })
  await once(server.listen(from, '127.0.0.1'), 'listening')
  return {
    setCut: (isCut) => {
      for (const deliver of held ?? []) deliver()
      held = isCut ? [] : undefined
    },
    close: () => {
      server.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}
