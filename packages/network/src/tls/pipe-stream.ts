import { Duplex } from 'node:stream'
import type { BytePipe } from '@bcos-ts/protocol/ports'

/**
 * Maximum size of the data that TLS has not read, above which the pipe is closed. TLS reads all the time, except for a moment after its
 * handshake.
 */
const UNREAD_BYTES_MAX = 4_194_304

/** A pipe in the form that TLS needs. The pipe keeps what it cannot send yet. */
export function streamOf(pipe: BytePipe): Duplex {
  const stream = new Duplex({
    read: () => {},
    write(bytes: Uint8Array, _encoding, done) {
      pipe.write(bytes)
      done()
    },
  })
  stream.on('error', () => {})
  // Closes the pipe only in a later turn, so that its owner can close it first, with the reason that TLS has given.
  stream.on('close', () => setImmediate(() => pipe.close('TLS has ended')))
  pipe.open({
    onData(piece) {
      if (stream.readableLength > UNREAD_BYTES_MAX) pipe.close('TLS does not read')
      else stream.push(piece)
    },
    // Node.js can crash when a stream is destroyed during a callback of the TLS socket on top of it.
    onClose: () => setImmediate(() => stream.destroy()),
  })
  return stream
}
