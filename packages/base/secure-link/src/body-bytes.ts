import { Buffer } from 'node:buffer'
import type { IncomingMessage } from 'node:http'
import { finished } from 'node:stream'

/** The body of a request; `undefined` when it is longer than allowed, or the client has disconnected. */
export function readBodyBytes(
  request: IncomingMessage,
  bytesMax: number,
): Promise<Uint8Array | undefined> {
  return new Promise((resolve) => {
    const pieces: Uint8Array[] = []
    let length = 0
    request.on('data', (piece: Uint8Array) => {
      length += piece.length
      if (length > bytesMax) resolve(undefined)
      else pieces.push(piece)
    })
    finished(request, (error) => resolve(error ? undefined : Buffer.concat(pieces)))
  })
}
