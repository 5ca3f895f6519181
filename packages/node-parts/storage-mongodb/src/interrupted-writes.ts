import type { Duplex } from 'node:stream'

type ConnectionType = new (socket: Duplex, options: unknown) => object

interface Internals {
  readonly Connection?: ConnectionType
  readonly default?: Internals
}

/**
 * Options that make a command fail when its socket closes before it is sent. The driver waits for `drain` or `error`
 * then, and a destroyed socket emits neither, so no time limit and no `close` would ever end that command.
 *
 * The driver has no public way to its sockets. With a version that has moved its internal file, there are no options.
 */
export async function endInterruptedWrites(
  // @ts-expect-error -- this module has no types
  load: () => Promise<Internals> = () => import('mongodb/lib/cmap/connection.js'),
): Promise<object> {
  const internals = await load().catch((): Internals => ({}))
  const Connection = internals.default?.Connection ?? internals.Connection
  if (typeof Connection !== 'function') {
    process.emitWarning(
      'With this version of the npm package mongodb, a write can hang when its connection closes: install mongodb@8',
      { code: 'BCOS_TS_MONGODB_DRIVER' },
    )
    return {}
  }
  return {
    connectionType: class extends Connection {
      constructor(socket: Duplex, options: unknown) {
        super(socket, options)
        // The driver then finds its connection closed, and throws the reason.
        socket.once('close', () => socket.emit('drain'))
      }
    },
  }
}
