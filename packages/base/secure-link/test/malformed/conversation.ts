/** A link whose messages are damaged on their way, and what must be true of both sides whatever arrives. */
import { concatBytes } from '@bcos-ts/common'
import { readCredentials, readTlcpCredentials } from '../../src/national/credentials.ts'
import { fastestEngine, fastestHandshakeEngine } from '../../src/national/engine.ts'
import { NationalLink, type NationalLinkInit, type Turn } from '../../src/national/link.ts'
import { CHAIN_TLS, TLCP } from '../../src/national/profile.ts'
import { SessionCache } from '../../src/national/session.ts'
import { memberOf, nationalChain, NOW_MS } from '../national-chain.ts'
import { readRecordedLinks } from '../tlcp-vectors.ts'
import { damaged, type Dice, diceOf, splitRecords } from './damage.ts'
import { hollowRecords, hollowSm2 } from './hollow-engine.ts'

const recorded = readRecordedLinks()
const chain = nationalChain()
const TLCP_SIDES = {
  client: readTlcpCredentials(recorded.client),
  server: readTlcpCredentials(recorded.server),
}
const CHAIN_SIDES = {
  client: readCredentials(memberOf(chain, 'alice')),
  server: readCredentials(memberOf(chain, 'bob')),
}
const ALERT = 21
const TURNS_MAX = 40
/** What a side may have kept of an incomplete record. */
const RECORD_BYTES_MAX = 18_437

export interface Outcome {
  readonly hasOpened: boolean
  readonly hasFailed: boolean
}

/** Both sides of one link. The same seed gives the same link, except for random signatures of OpenSSL. */
function sidesOf(dice: Dice): { readonly client: NationalLink; readonly server: NationalLink } {
  const isChain = dice(3) === 0
  const isReal = dice(10) === 0
  const shared = {
    profile: isChain ? CHAIN_TLS : TLCP,
    clock: { nowMs: () => (isChain ? NOW_MS : recorded.atMs) },
    random: { bytes: (length: number) => new Uint8Array(length).map(() => dice(256)) },
    engine: isReal ? fastestEngine : hollowRecords,
    sm2: isReal ? fastestHandshakeEngine() : hollowSm2,
    sessions: new SessionCache(),
    // Otherwise damaged certificates are refused before their keys are used.
    trustsAnybody: dice(3) === 0,
    host: !isChain && dice(2) === 0 ? 'localhost' : undefined,
    clientCertificate: (['required', 'optional', 'none'] as const)[dice(3)]!,
    suites: isChain ? undefined : [TLCP.suites[dice(TLCP.suites.length)]!],
  } satisfies Partial<NationalLinkInit>
  const sides = isChain ? CHAIN_SIDES : TLCP_SIDES
  const linkOf = (role: 'client' | 'server', more: Partial<NationalLinkInit> = {}): NationalLink =>
    new NationalLink({ ...shared, role, credentials: sides[role], ...more })
  if (dice(5) > 0) return { client: linkOf('client'), server: linkOf('server') }
  // A second link, which resumes the session of the first.
  const first = { client: linkOf('client'), server: linkOf('server') }
  let bytes = first.client.start()
  for (let turn = 0; bytes.length > 0; turn++) {
    bytes = (turn % 2 === 0 ? first.server : first.client).receive(bytes).send
  }
  const { session } = first.client
  return { client: linkOf('client', session && { session }), server: linkOf('server') }
}

const lengthOf = (pieces: readonly Uint8Array[]): number =>
  pieces.reduce((sum, { length }) => sum + length, 0)

/** Passes bytes in pieces. Throws when the side breaks a rule. */
function deliver(side: NationalLink, bytes: Uint8Array, dice: Dice): Turn {
  const wasOpen = side.isOpen
  const cut = dice(3) === 0 ? dice(bytes.length + 1) : bytes.length
  const turns = [bytes.subarray(0, cut), bytes.subarray(cut)].map((piece) => side.receive(piece))
  const send = concatBytes(...turns.map((turn) => turn.send))
  const data = turns.flatMap((turn) => turn.data)
  const failure = turns.find((turn) => turn.failure !== undefined)?.failure
  const isOver = turns.some((turn) => turn.isOver)
  const rules: readonly (readonly [string, boolean])[] = [
    ['a failure ends the link', failure === undefined || isOver],
    ['a link that has ended is not open', !isOver || !side.isOpen],
    ['data come from open links only', data.length === 0 || wasOpen || side.isProven],
    ['data are not invented', lengthOf(data) <= bytes.length + RECORD_BYTES_MAX],
    [
      'a failure is reported to the peer, or by it',
      failure === undefined ||
        failure.message.includes('the peer sent the alert') ||
        failure.message.includes('the peer cancelled') ||
        splitRecords(send).at(-1)?.[0] === ALERT,
    ],
    ['nothing follows the end', !isOver || side.receive(bytes).send.length === 0],
  ]
  for (const [rule, isKept] of rules) if (!isKept) throw new Error(`broken rule: ${rule}`)
  return { send, data, isOver, ...(failure && { failure }) }
}

/** Throws for anything but alerts and closed links. */
export function converse(seed: number): Outcome {
  const dice = diceOf(seed)
  const sides = sidesOf(dice)
  const hit = dice(6)
  const earlier: Uint8Array[] = []
  let hasFailed = false
  let bytes = sides.client.start()
  for (let turn = 0; bytes.length > 0 && turn < TURNS_MAX; turn++) {
    const isToServer = turn % 2 === 0
    const [from, to] = isToServer ? [sides.client, sides.server] : [sides.server, sides.client]
    // Data and the end follow the handshake.
    if (from.isOpen && dice(2) === 0) {
      const more = dice(5) === 0 ? from.close() : from.write(new Uint8Array(dice(40_000)))
      bytes = concatBytes(bytes, more)
    }
    earlier.push(...splitRecords(bytes))
    const changed = turn === hit || dice(8) === 0 ? damaged(bytes, dice, earlier) : bytes
    const heard = deliver(to, changed, dice)
    hasFailed ||= heard.failure !== undefined
    bytes = heard.send
    if (bytes.length === 0 && to.isOpen) bytes = to.write(new Uint8Array(dice(100)))
  }
  return { hasOpened: sides.client.isProven && sides.server.isProven, hasFailed }
}
