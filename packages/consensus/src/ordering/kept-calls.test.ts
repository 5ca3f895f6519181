import { createHash } from 'node:crypto'
import { systemRandom, utf8 } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { Refusal } from './awaited-values.ts'
import { KeptCalls } from './kept-calls.ts'
import { Keyring } from './keyring.ts'
import { PROTOCOLS } from './protocols.ts'

const VOTERS = [0, 1, 2, 3].map((voter) => Uint8Array.of(voter))
const CHEATER = 3
const HOUR_MS = 3_600_000
const ROOM = { keysMax: 1000, resultBytesMax: 20_000 }
const VALUE = utf8('pay')
const hash = (bytes: Uint8Array): Uint8Array => createHash('sha256').update(bytes).digest()

function emptyCalls(): KeptCalls {
  const keyring = new Keyring({ hash, sign: hash, verify: () => true }, [])
  const kept = new KeptCalls({ keyring, protocol: PROTOCOLS.pbft, random: systemRandom }, ROOM)
  kept.upgrade()
  return kept
}

function bundle(kept: KeptCalls, voter: number, { clockMs = 1, lengthMs = 0 } = {}) {
  const report = { round: kept.time!.round, lengthMs }
  const metadata = { clockMs, keepMs: HOUR_MS, snapshotFormat: 1, keys: [], report }
  const admit = kept.openBundle(VOTERS[voter]!, metadata, VOTERS)
  return (key: string): unknown => admit(utf8(key), VALUE, () => 'delivered')
}

const keysOf = (prefix: string): string[] =>
  Array.from({ length: ROOM.keysMax }, (_, i) => `${prefix}${i}`)

describe('the kept calls', () => {
  it('refuse the new keys of a member that has filled its room, and nothing of the others', () => {
    const kept = emptyCalls()
    bundle(kept, 0)('honest')
    const call = bundle(kept, CHEATER)
    for (const prefix of ['', `valid-until:${HOUR_MS}:`]) {
      expect(new Set(keysOf(prefix).map(call))).toEqual(new Set(['delivered']))
      expect(call(`${prefix}more`)).toBeInstanceOf(Refusal)
      expect(bundle(kept, 1)(`${prefix}more`)).toBe('delivered')
    }
    expect(kept.find(utf8('honest'), VALUE)).toMatchObject({ hasSameValue: true })
    expect(kept.find(utf8('0'), VALUE)).toBe('used')
  })

  it('take keys with a deadline without end', () => {
    const kept = emptyCalls()
    for (let clockMs = HOUR_MS; clockMs < 10 * HOUR_MS; clockMs += HOUR_MS) {
      for (const voter of [0, 1, 2]) bundle(kept, voter, { clockMs, lengthMs: HOUR_MS })
      const results = keysOf(`valid-until:${clockMs + 1}:`).map(bundle(kept, 0, { clockMs }))
      expect(new Set(results)).toEqual(new Set(['delivered']))
    }
    expect(kept.find(utf8(`valid-until:${HOUR_MS + 1}:0`), VALUE)).toBe('expired')
  })

  it.each([1, 2 ** 48 - 1])('age by the honest voters while a cheater reports %d ms', (ms) => {
    const kept = emptyCalls()
    const key = `valid-until:${2 * HOUR_MS}:k`
    bundle(kept, 0)(key)
    const findings = [1, 2, 3, 4].map((round) => {
      bundle(kept, CHEATER, { clockMs: ms, lengthMs: ms })
      for (const voter of [0, 1]) bundle(kept, voter, { clockMs: round, lengthMs: HOUR_MS / 3 })
      return kept.find(utf8(key), VALUE)
    })
    expect(findings.map((one) => one === 'used')).toEqual([false, false, false, true])
  })

  it('continue alike after a snapshot', () => {
    const [kept, loaded] = [emptyCalls(), emptyCalls()]
    for (let step = 0; step < 300; step++) {
      if (step % 7 === 0) loaded.load(kept.encode())
      const clockMs = (step * HOUR_MS) / 20
      const keys = [`${step}`, `${step >> 1}`, `valid-until:${clockMs + HOUR_MS}:k`]
      const [first, second] = [kept, loaded].map((one) =>
        keys.map(bundle(one, step % 4, { clockMs, lengthMs: HOUR_MS / 5 })),
      )
      expect(second).toEqual(first)
      expect(hash(loaded.encode())).toEqual(hash(kept.encode()))
    }
  })
})
