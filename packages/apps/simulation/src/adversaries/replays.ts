/**
 * Sealers that record the bytes which others have signed, and send them again later, unchanged or altered.
 * @module
 */
import { createThrottle } from '@bcos-ts/common/internal'
import { PacketId, PbftPacketType, quorumOf } from '@bcos-ts/consensus/internal'
import { P2pModule } from '@bcos-ts/protocol/ports'
import type { ModelMessage } from '../model/message.ts'
import { envelopeOf, isLockProof } from '../model/trace.ts'
import type { AdversaryKind } from './adversary.ts'
import { type Recording, recordingOf } from './recordings.ts'
import { signedPacketOf, type Toolbox } from './toolbox.ts'

const NONE: readonly never[] = []
const QUORUMS_IN_A_BURST = 3
const CUT_MS = 8000
/** Without a pause, two such sealers would answer each other without end. */
const SKIP_EVERY_MS = 100

function recordingIn(message: ModelMessage): Recording | undefined {
  const isPacket = message.kind === 'p2p' && envelopeOf(message) !== undefined
  return isPacket ? recordingOf(message.payload) : undefined
}

/** Notes the packet in a message, and returns it. */
function record(tools: Toolbox, message: ModelMessage): Recording | undefined {
  const recording = recordingIn(message)
  if (recording !== undefined) tools.recordings.note(recording)
  return recording
}

function replay(tools: Toolbox, payloads: readonly Uint8Array[]): void {
  for (const payload of payloads)
    tools.send(tools.raw(P2pModule.pbft, PbftPacketType.packet, payload), tools.others())
}

export const alteredReplays: AdversaryKind = {
  name: 'altered-replays',
  idea: 'sends the signed packets of others again, with one field changed',
  does: 'It records proposals, votes, view changes and lock proofs, also across restarts. It sends those of one view together: unchanged, as another kind, with a larger number, a flipped bit, the field of another packet, or a further field.',
  behave: (tools) => ({
    hear: (message) => (record(tools, message), true),
    send: (_, message) => void record(tools, message),
    act: () => {
      for (let i = 0; i < QUORUMS_IN_A_BURST; i++) replay(tools, tools.recordings.draw(tools.prng))
    },
  }),
}

/** As leader, a sealer that shows its block only to these can complete their quorum, or withhold it. */
function almostQuorum(tools: Toolbox): ReadonlySet<number> {
  return new Set(tools.prng.shuffled(tools.others()).slice(0, quorumOf(tools.size) - 1))
}

export const hoardedLock: AdversaryKind = {
  name: 'hoarded-lock',
  idea: 'keeps the only lock on its block secret, and shows an altered proof when one sealer has committed a later block',
  does: 'As leader it keeps its own votes back, so only it has a lock. The commit votes for the next block reach only one sealer, which is then cut off for some seconds. The others get the old lock proof with one field changed, and its votes.',
  behave: (tools) => {
    const { clock } = tools.init.environment
    const shown = almostQuorum(tools)
    const [victim] = tools.prng.shuffled(tools.others())
    const committers = new Set<number>()
    let lock: Recording | undefined
    let revealedAtMs: number | undefined
    const isHoarding = (height: number): boolean =>
      height === lock?.height && revealedAtMs === undefined
    return {
      intercepts: (from, to, message) => {
        const isCut = revealedAtMs !== undefined && clock.nowMs() < revealedAtMs + CUT_MS
        const sent = recordingIn(message)
        const isCommit = sent?.packetId === PacketId.commit
        if (isCut) return from === victim || (to === victim && !isCommit)
        if (to === tools.self) return false
        return isCommit && to !== victim && isHoarding(sent.height)
      },
      send: (to, message) => {
        const own = record(tools, message)
        if (own === undefined || own.packetId === PacketId.viewChange) return undefined
        if (own.packetId === PacketId.prepare) return shown.has(to) ? undefined : NONE
        if (isLockProof(own) && own.height !== lock?.height) {
          lock = own
          revealedAtMs = undefined
          committers.clear()
        }
        const isRevealed = own.height === lock?.height && !isHoarding(own.height)
        return isRevealed && !isLockProof(own) ? undefined : NONE
      },
      hear: (message) => {
        const heard = record(tools, message)
        if (heard === undefined) return true
        if (lock === undefined || !isHoarding(heard.height)) return !isLockProof(heard)
        if (heard.packetId === PacketId.commit && heard.view > lock.view)
          committers.add(heard.author)
        if (committers.size === quorumOf(tools.size)) {
          revealedAtMs = clock.nowMs()
          replay(tools, tools.recordings.alter([lock.payload], tools.prng))
        }
        return !isLockProof(heard)
      },
    }
  },
}

export const oldViews: AdversaryKind = {
  name: 'old-views',
  idea: 'skips the honest leaders with old view changes, and proposes nothing',
  does: 'It records the view changes of idle times and outages. When a sealer asks for the view of an honest leader, it sends the old requests for its own next view, and adds its own request.',
  behave: (tools) => {
    const isDue = createThrottle(SKIP_EVERY_MS, { clock: tools.init.environment.clock })
    return {
      send: (_, message) => (envelopeOf(message) === undefined ? undefined : NONE),
      hear: (message, from) => {
        const heard = record(tools, message)
        if (heard?.author !== from) return true
        const head = heard.height - 1
        const leads = (view: number): boolean => (view + head) % tools.size === tools.self
        const skip = tools.recordings.requestsToSkip(heard, leads)
        if (skip === undefined || !isDue()) return true
        replay(tools, skip.requests)
        const hash = signedPacketOf(tools, message)?.body.hash
        if (hash !== undefined) tools.send(tools.viewChange(head, skip.view, hash), tools.others())
        return true
      },
    }
  },
}

export const unboundVotes: AdversaryKind = {
  name: 'unbound-votes',
  idea: 'votes like a C++ node for one sealer, whose lock then proves nothing',
  does: 'It sends no votes of its engine. For each proposal, one sealer gets its sign vote and commit vote with a plain timestamp. As leader it shows its block to one sealer less than a quorum.',
  behave: (tools) => {
    const shown = almostQuorum(tools)
    const voteInPrivate = (message: ModelMessage): void => {
      const found = tools.proposalOf(message)
      if (found === undefined) return
      const targets = tools.prng.shuffled(tools.others()).slice(0, 1)
      tools.voteFor(found.proposal, found.body.view, targets, { isBound: false })
    }
    return {
      hear: (message) => (voteInPrivate(message), true),
      send: (to, message) => {
        const packetId = envelopeOf(message)?.packetId
        if (packetId === undefined || packetId === PacketId.viewChange) return undefined
        if (packetId !== PacketId.prepare || !shown.has(to)) return NONE
        if (to === Math.min(...shown)) voteInPrivate(message)
        return undefined
      },
    }
  },
}

/** The adversaries that use what others have signed, or leave out what they should sign. */
export const SIGNATURE_ADVERSARIES: readonly [AdversaryKind, ...AdversaryKind[]] = [
  alteredReplays,
  hoardedLock,
  oldViews,
  unboundVotes,
]
