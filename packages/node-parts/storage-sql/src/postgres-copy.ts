/**
 * `COPY … FROM STDIN` with the driver `pg`, whose own queries refuse to send data.
 * @module
 */
import { Buffer } from 'node:buffer'
import { type Client, Query } from 'pg'

/** The methods of the driver's connection for `COPY`, which its types do not list. */
interface CopyConnection {
  sendCopyFromChunk(chunk: Buffer): void
  endCopyFrom(): void
}

/** The server and poolers keep a whole message in memory. A message can end in the middle of a line. */
const MESSAGE_BYTES = 256 * 1024

/** Runs a script with one `COPY`, and sends it the lines. */
export function copyIn(client: Client, script: string, lines: string): Promise<void> {
  const bytes = Buffer.from(lines)
  const handleCopyInResponse = (connection: CopyConnection): void => {
    for (let at = 0; at < bytes.length; at += MESSAGE_BYTES) {
      connection.sendCopyFromChunk(bytes.subarray(at, at + MESSAGE_BYTES))
    }
    connection.endCopyFrom()
  }
  return new Promise((resolve, reject) => {
    const query = Object.assign(new Query(script), { handleCopyInResponse })
    query.on('error', reject).on('end', () => resolve())
    client.query(query)
  })
}
