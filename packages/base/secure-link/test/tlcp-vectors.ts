import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { bigIntToBytes, concatBytes, type RandomSource, utf8 } from '@bcos-ts/common'
import { sm3 } from '@bcos-ts/crypto/sm3'
import type { TestMember } from '@bcos-ts/fixtures/secure-link/tlcp-certificates'
import type { SuiteName } from '../src/national/profile.ts'

/** A link between this package and another implementation. */
export interface RecordedLink {
  /** The other implementation with its version. */
  readonly peer: string
  /** Role of this package. */
  readonly role: 'client' | 'server'
  readonly suite: SuiteName
  readonly hasClientCertificate: boolean
  /** Seed of {@link seededRandom}. */
  readonly seed: string
  /** Bytes in hexadecimal, in the order in which they were sent. */
  readonly turns: readonly { readonly from: 'peer' | 'this'; readonly hex: string }[]
}

export interface RecordedLinks {
  readonly origin: string
  readonly atMs: number
  readonly server: TestMember
  readonly client: TestMember
  readonly links: readonly RecordedLink[]
}

export function readRecordedLinks(): RecordedLinks {
  const path = join(import.meta.dirname, '..', 'vectors', 'tlcp-links.json')
  const read: RecordedLinks = JSON.parse(readFileSync(path, 'utf8'))
  return read
}

/** The digests SM3(seed || 0), SM3(seed || 1) and so on, one after the other. */
export function seededRandom(seed: string): RandomSource {
  let rest: Uint8Array = new Uint8Array(0)
  let count = 0n
  return {
    bytes(length) {
      while (rest.length < length) {
        rest = concatBytes(rest, sm3(concatBytes(utf8(seed), bigIntToBytes(count++, 8))))
      }
      const taken = rest.slice(0, length)
      rest = rest.slice(length)
      return taken
    },
  }
}
