/** Collects what an organisation has stored and received, and searches it for a secret in the usual encodings. */
import { Buffer } from 'node:buffer'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { bigIntToBytes } from '@bcos-ts/common'
import { FrameDecoder } from '@bcos-ts/network/internal'

/** Bytes, by the place where they were. */
export type Places = ReadonlyMap<string, Buffer>

/** Base64 depends on the position, and its outer characters depend on the neighbours. */
function encodings(bytes: Buffer): readonly (Buffer | string)[] {
  const hex = bytes.toString('hex')
  const base64 = [0, 1, 2].map((shift) =>
    Buffer.concat([Buffer.alloc(shift), bytes])
      .toString('base64')
      .slice(Math.ceil((4 * shift) / 3), Math.floor((4 * (shift + bytes.length)) / 3)),
  )
  return [bytes, hex, hex.toUpperCase(), ...base64]
}

/** An amount needs 32 to 40 bits, or random bytes would contain it. Proofs split it at bit 32. */
function formsOf(secret: bigint | string): readonly (Buffer | string)[] {
  if (typeof secret === 'string')
    return [Buffer.from(secret), Buffer.from(secret, 'utf16le')].flatMap(encodings)
  const numbers = [bigIntToBytes(secret, 5), bigIntToBytes(secret % 2n ** 32n, 8)]
  return [
    ...numbers
      .flatMap((bytes) => [bytes, bytes.toReversed()])
      .flatMap((bytes) => encodings(Buffer.from(bytes))),
    ...[String(secret), secret.toLocaleString('en'), `0x${secret.toString(16)}`].flatMap(formsOf),
  ]
}

/** Random hexadecimal digits before their padding can look like a round amount. The other forms find it in such data. */
function contains(bytes: Buffer, form: Buffer | string): boolean {
  if (!bytes.includes(form)) return false
  if (typeof form === 'string' || !/^\d+$/.test(form.toString())) return true
  return bytes
    .toString('latin1')
    .replaceAll(/[\da-f]{64,}/g, '')
    .includes(form.toString())
}

export function placesWith(secret: bigint | string, places: Places): readonly string[] {
  const forms = formsOf(secret)
  return [...places]
    .filter(([, bytes]) => forms.some((form) => contains(bytes, form)))
    .map(([name]) => name)
}

export function filesIn(folder: string): Places {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
  return new Map(paths.map((path) => [path, readFileSync(path)]))
}

/** The records of `record-tls.cjs`, and the decompressed payload of each frame between nodes. */
export function packetsOf(organisation: string, records: string): Places {
  const packets = new Map<string, Buffer>()
  for (const name of readdirSync(records).filter((one) => one.startsWith(`${organisation}.`))) {
    const bytes = readFileSync(join(records, name))
    const payloads: Uint8Array[] = [bytes]
    const frames = new FrameDecoder()
    if (name.includes('.node0.')) frames.push(bytes)
    for (let frame = frames.next(); frame !== undefined; frame = frames.next())
      payloads.push(frame.payload)
    packets.set(name, Buffer.concat(payloads))
  }
  return packets
}
