import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex } from '@bcos-ts/common'

/** A handshake between programs of 2.x, with the secrets of both sides. */
export interface RecordedHandshake {
  readonly [name: string]: unknown
  readonly keyBlock: Readonly<Record<'clientMac' | 'serverMac' | 'clientKey' | 'serverKey', string>>
  readonly records: readonly { readonly from: 'client' | 'server'; readonly hex: string }[]
  readonly applicationData: Readonly<Record<'client' | 'server', string>>
}

export function readHandshake(name: string): RecordedHandshake {
  const path = join(import.meta.dirname, '..', 'vectors', `${name}.json`)
  const read: RecordedHandshake = JSON.parse(readFileSync(path, 'utf8'))
  return read
}

export function bytesOf(handshake: RecordedHandshake, name: string): Uint8Array {
  const value = handshake[name]
  if (typeof value !== 'string') throw new Error(`the recording has no ${name}`)
  return fromHex(value)
}
