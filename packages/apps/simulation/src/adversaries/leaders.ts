/**
 * Malicious leaders.
 * @module
 */
import { maxFaulty, PacketId } from '@bcos-ts/consensus/internal'
import type { BlockHeader } from '@bcos-ts/protocol'
import { forwarding } from '@bcos-ts/protocol/internal/parts'
import type { AdversaryKind } from './adversary.ts'
import { signedPacketOf } from './toolbox.ts'

/** Offsets of the height for invalid proposals. */
const FAR_HEIGHT = 1000
const DAY_MS = 86_400_000n
const NONE: readonly never[] = []

export const equivocatingLeader: AdversaryKind = {
  name: 'equivocating-leader',
  idea: 'shows two halves of the group two different blocks of one height',
  does: 'As leader it sends the upper half of the sealers another block than the lower half, each with its own sign and commit to fit, so that each half is as near to a quorum as one liar can bring it.',
  behave: (tools) => ({
    send: (to, message) => {
      const found = tools.proposalOf(message)
      if (found === undefined || found.body.index !== tools.self) return undefined
      const { body, proposal } = found
      if (2 * (to % tools.size) < tools.size) return undefined
      const other = tools.reheaded(proposal, { timestamp: proposal.header.timestamp + 1n })
      tools.voteFor(other, body.view, [to])
      return [tools.prepare(body, other)]
    },
  }),
}

export const silentLeader: AdversaryKind = {
  name: 'silent-leader',
  idea: 'votes like everybody else, but proposes nothing when it leads',
  does: 'Its prepares never leave, so that each of its turns costs the group a timeout; its votes do, so that nobody takes it for dead.',
  behave: (tools) => ({
    send: (_, message) =>
      tools.envelope(message)?.packetId === PacketId.prepare ? NONE : undefined,
  }),
}

/** A little less than the timeout of a view. */
const JUST_IN_TIME_MS = 2700

export const lateLeader: AdversaryKind = {
  name: 'late-leader',
  idea: 'sends its proposal and its votes on it just in time, and only to a bare quorum',
  does: 'As leader it leaves out f sealers, so that its own votes are needed, and holds back its proposal, its sign and its commit for almost a timeout each.',
  behave: (tools) => {
    let turn = ''
    return {
      send: (to, message) => {
        const { packetId, body } = signedPacketOf(tools, message) ?? {}
        if (body?.index !== tools.self || packetId === PacketId.viewChange) return undefined
        const place = `${body.height} ${body.view}`
        if (packetId === PacketId.prepare) turn = place
        if (place !== turn) return undefined
        const heldMs = JUST_IN_TIME_MS * (packetId === PacketId.prepare ? 1 : 2)
        if (tools.others().indexOf(to) >= maxFaulty(tools.size))
          tools.init.environment.timers.after(heldMs, () => tools.send(message, [to]))
        return NONE
      },
    }
  },
}

export const passingLeader: AdversaryKind = {
  name: 'passing-leader',
  idea: 'passes each of its turns, although transactions wait',
  does: 'As leader it behaves as in an idle group: it waits for a second, and then sends an empty proposal.',
  behave: () => ({
    alterHost: (host) => ({
      ...host,
      pool: forwarding(host.pool, { size: () => 0, fetch: () => [] }),
    }),
  }),
}

export const withholdingLeader: AdversaryKind = {
  name: 'withholding-leader',
  idea: 'keeps its proposals from as many nodes as may fail',
  does: 'As leader it leaves out f sealers, other ones at each height, and answers nobody who asks for the transactions: a quorum is there only when everybody else plays along.',
  behave: (tools) => ({
    send: (to, message) => {
      if (tools.envelope(message)?.packetId !== PacketId.prepare) return undefined
      const height = tools.node?.chain.height() ?? 0
      const place = (to - height) % tools.size
      return (place + tools.size) % tools.size < maxFaulty(tools.size) ? NONE : undefined
    },
  }),
}

/** Possible false values in a correctly signed header. */
const LIES: readonly ((header: BlockHeader) => Partial<BlockHeader>)[] = [
  ({ parentHash }) => ({ parentHash: parentHash.map((byte) => ~byte) }),
  ({ number }) => ({ number: number + FAR_HEIGHT }),
  ({ timestamp }) => ({ timestamp: timestamp + DAY_MS }),
  () => ({ timestamp: 0n }),
  ({ transactionsRoot }) => ({ transactionsRoot: transactionsRoot.map((byte) => byte ^ 1) }),
  ({ sealerList }) => ({ sealerList: sealerList.slice(1) }),
  ({ sealer }) => ({ sealer: sealer + 1n }),
  () => ({ gasLimit: 2n ** 255n }),
  () => ({ extraData: [Uint8Array.of(1)] }),
]

export const forgedHeader: AdversaryKind = {
  name: 'forged-header',
  idea: 'proposes blocks whose headers are not true',
  does: 'As leader it changes one thing of the header each time, and signs the result in good order: another parent, number, root of transactions, sealer or list of sealers, a time a day ahead or before the epoch, a gas limit without end, extra data.',
  behave: (tools) => ({
    send: (_, message) => {
      const found = tools.proposalOf(message)
      if (found === undefined || found.body.index !== tools.self) return undefined
      const lie = LIES[found.body.height % LIES.length]
      if (lie === undefined) return undefined
      const forged = tools.reheaded(found.proposal, lie(found.proposal.header))
      return [tools.prepare(found.body, forged)]
    },
  }),
}
