import { fromUtf8, systemClock } from '@bcos-ts/common/internal'
import { generateRsaKey, type RsaKey } from '@bcos-ts/crypto/internal/node'
import type { ChainPlan } from '../src/build-chain/build-chain.ts'
import type { ChainOptions } from '../src/build-chain/options.ts'
import { buildChain, parseHostList } from '../src/internal.ts'

let rsaKey: Promise<RsaKey> | undefined

/** Making RSA keys takes long, and tests that do not look at them can share one. */
export async function sharedRsaKey(): Promise<RsaKey> {
  rsaKey ??= generateRsaKey()
  return rsaKey
}

/** A chain without waiting for RSA keys; four nodes on this host unless told otherwise. */
export async function planChain(options: Partial<ChainOptions> = {}): Promise<ChainPlan> {
  return buildChain({
    hosts: parseHostList('127.0.0.1:4'),
    command: ['/usr/bin/node', '/opt/bcos-ts/bin/bcos-ts.js'],
    nowMs: systemClock.nowMs(),
    newRsaKey: sharedRsaKey,
    ...options,
  })
}

/** The text of a planned file. */
export function textOf({ files }: ChainPlan, path: string): string {
  const file = files.find((one) => one.path === path)
  if (file === undefined) throw new Error(`the plan has no ${path}`)
  return typeof file.content === 'string' ? file.content : fromUtf8(file.content)
}

/** A source that gives the same bytes every time. */
export function countingRandom() {
  let next = 1
  return {
    bytes: (length: number) => {
      const bytes = new Uint8Array(length)
      bytes.forEach((_, index) => {
        next = (next * 48_271) % 2_147_483_647
        bytes[index] = index === 0 ? 1 + (next % 100) : next & 0xff
      })
      return bytes
    },
  }
}
