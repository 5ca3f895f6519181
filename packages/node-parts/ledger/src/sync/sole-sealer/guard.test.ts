import { silentLogger, toHex } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { type BlockHeader, encodeBlock, hashHeader } from '@bcos-ts/protocol'
import { expect, it } from 'vitest'
import { BLOCK_SYNC_DEFAULTS, type BlockSyncState, startBlockSync } from '../blocks/state.ts'
import { credibleBlock } from '../blocks/trust.ts'
import { SoleSealerGuard, type SoleSealerNotes } from './guard.ts'

const [own, other] = [
  suite.keyPair(new Uint8Array(32).fill(1)),
  suite.keyPair(new Uint8Array(32).fill(2)),
]
const [self, peer] = [toHex(own.publicKey), toHex(other.publicKey)]
const ZERO = new Uint8Array(32)

const firstHeader = (sealerList: readonly string[]): BlockHeader => ({
  parentHash: ZERO,
  stateRoot: ZERO,
  transactionsRoot: ZERO,
  receiptsRoot: ZERO,
  dbHash: ZERO,
  logBloom: new Uint8Array(256),
  number: 1,
  gasLimit: 0n,
  gasUsed: 0n,
  timestamp: 0n,
  extraData: [],
  sealer: 0n,
  sealerList,
})

/** The only sealer has block 5, and its observer claims this height. */
function stateWith(number: number): BlockSyncState {
  const head = { number: 5, hash: 'own' }
  const state = startBlockSync({ options: BLOCK_SYNC_DEFAULTS, genesisHash: '', head, self })
  const view = { ...state.view, sealers: [self], consensusNodes: [self], members: [self, peer] }
  const known = { latest: { number, hash: 'other' }, arrivedWith: number, isProven: false }
  return { ...state, view, peers: new Map([[peer, known]]) }
}

const guardOf = (notes: Partial<SoleSealerNotes>, header?: BlockHeader): SoleSealerGuard =>
  new SoleSealerGuard(
    {
      reportedHeight: () => undefined,
      endRecovery: () => {},
      isAbandoned: () => false,
      abandoningFile: () => '',
      ...notes,
    },
    {
      suite,
      chain: { numberOf: (hash) => (hash === toHex(ZERO) ? 0 : undefined), header: () => header },
      clock: { nowMs: () => 0 },
      send: () => {},
      logger: silentLogger,
    },
  )

it.each([
  ['it has sealed alone', true, [self], own],
  ['a former only sealer has signed', false, [peer], other],
  ['an observer has signed', false, [self], other],
  ['it has signed as one of two sealers', false, [self, peer], own],
])('stops at another block that %s: %s', (_, stops, sealers, keys) => {
  const [header, state] = [firstHeader(sealers), stateWith(1)]
  const [guard, hash] = [guardOf({}, header), hashHeader(header, suite)]
  const signatures = [{ index: 0, signature: suite.sign(hash, keys) }]
  const bytes = encodeBlock({ header, transactions: [], receipts: [], signatures }, suite)
  guard.check(state)
  guard.onBlock({ from: peer, number: 1, hash: toHex(hash), bytes }, state)
  guard.check(state)
  expect([guard.holdsSealing(state), guard.stopReason(state) !== undefined]).toEqual([stops, stops])
})

it('believes a height without blocks only after its start', () => {
  const [guard, ahead] = [guardOf({}), stateWith(99)]
  const believed = (): number => credibleBlock(ahead, 0, guard.ignoresClaims(ahead)).number
  expect(believed()).toBe(99)
  guard.check(stateWith(0))
  expect(believed()).toBe(5)
})

it('waits for no observer after a take-over, unless it was recovered', () => {
  const takeOver = { claimTakeOver: () => true }
  const starts = [{}, takeOver, { ...takeOver, reportedHeight: () => 0 }]
  expect(starts.map((one) => guardOf(one).holdsSealing(stateWith(0)))).toEqual([true, false, true])
})
