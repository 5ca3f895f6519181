import { toHex } from '@bcos-ts/common'
import { PacketId, PbftPacketType, type VoteKind } from '@bcos-ts/consensus/internal'
import { type CryptoSuite, P2pModule } from '@bcos-ts/protocol/ports'
import type { NodeEnvironment } from '@bcos-ts/testing/simulator'
import { asPacket, type SignedPacket, signedPacketOf, Toolbox } from './adversaries/toolbox.ts'
import type { ModelMessage } from './model/message.ts'
import type { ModelIdentity, ModelNode } from './model/node.ts'
import { envelopeOf } from './model/trace.ts'
import type { Character } from './plan.ts'

export interface AdversaryInit {
  readonly environment: NodeEnvironment<ModelMessage>
  readonly identities: readonly ModelIdentity[]
  readonly suite: CryptoSuite
  readonly character: Character
}

const HEARD_MAX = 60
const MISCHIEF_EVERY_MS = 150
const VOTES: readonly VoteKind[] = ['sign', 'commit']
const DEAF_TO = new Set<number>([
  PacketId.sign,
  PacketId.commit,
  PacketId.lockProof,
  PacketId.lockProofByHashes,
])

/**
 * A malicious sealer: an honest node whose network interface proposes twice, votes for everything, replays and
 * recombines signed messages, asks for distant views and sends invalid data. It cannot sign for others.
 */
export class Adversary {
  readonly environment: NodeEnvironment<ModelMessage>
  readonly #init: AdversaryInit
  readonly #tools: Toolbox
  #heard: SignedPacket[] = []

  constructor(init: AdversaryInit) {
    this.#init = init
    this.#tools = new Toolbox({ ...init, groupId: 1 })
    const { environment } = init
    this.environment = {
      ...environment,
      network: {
        ...environment.network,
        send: (to, message) => this.#send(to, message),
        onMessage: (deliver) =>
          environment.network.onMessage((message, from) => {
            this.#hear(message)
            if (!this.#isIgnored(message)) deliver(message, from)
          }),
      },
    }
  }

  #isIgnored(message: ModelMessage): boolean {
    const packetId = this.#init.character.isDeaf ? envelopeOf(message)?.packetId : undefined
    return packetId !== undefined && DEAF_TO.has(packetId)
  }

  attach(node: ModelNode): void {
    this.#tools.attach(node)
    this.#mischiefLater()
  }

  #send(to: number, message: ModelMessage): void {
    const { environment, character } = this.#init
    if (message.kind === 'p2p' && environment.prng.chance(0.05)) return
    environment.network.send(to, character.isTwoFaced ? this.#distort(to, message) : message)
  }

  /** Sends different proposals with matching votes to the two halves of the sealers. */
  #distort(to: number, message: ModelMessage): ModelMessage {
    const tools = this.#tools
    if (2 * to < this.#init.identities.length) return message
    const { body, proposal } = tools.proposalOf(message) ?? {}
    if (body === undefined || proposal === undefined) return message
    const timestamp = proposal.header.timestamp + 1n
    const other = tools.reheaded(proposal, { timestamp })
    tools.voteFor(other, body.view, [to])
    return tools.prepare(body, { ...other, block: undefined })
  }

  #hear(message: ModelMessage): void {
    const packet = signedPacketOf(this.#tools, message)
    if (packet === undefined) return
    this.#heard = [...this.#heard, packet].slice(-HEARD_MAX)
    const heard = this.#tools.proposalOf(message)
    if (heard !== undefined && heard.proposal.transactionHashes.length > 0) {
      // Ignores earlier signatures of itself and others.
      this.#tools.voteFor(heard.proposal, packet.body.view, this.#tools.others())
    }
  }

  #mischiefLater(): void {
    const { timers, prng } = this.#init.environment
    timers.after(prng.between(0, 2 * MISCHIEF_EVERY_MS), () => {
      this.#makeMischief()
      this.#mischiefLater()
    })
  }

  #tell(message: ModelMessage): void {
    this.#tools.send(message, this.#tools.others())
  }

  #makeMischief(): void {
    const { prng } = this.#init.environment
    switch (prng.below(6)) {
      case 0:
        return this.#replay()
      case 1:
        return this.#recombine()
      case 2:
        return this.#askForFarView()
      case 3:
        return this.#forge()
      case 4: {
        const garbage = prng.bytes(prng.below(80))
        return this.#tell(this.#tools.raw(P2pModule.pbft, PbftPacketType.packet, garbage))
      }
      default:
    }
  }

  /** A signed message of another sealer as another message kind. */
  #replay(): void {
    const { prng } = this.#init.environment
    const [heard] = prng.shuffled(this.#heard)
    if (heard === undefined) return
    this.#tell(asPacket(this.#tools, 1 + prng.below(3), heard.body))
  }

  /** Combines one signature of this message with the other of that one. */
  #recombine(): void {
    const [one, ...rest] = this.#init.environment.prng.shuffled(this.#heard)
    const other = rest.find(({ body }) => body.index === one?.body.index)
    if (one === undefined || other === undefined) return
    const { hash, signature } = one.body
    const mixed = { ...other.body, hash, signature }
    for (const kind of VOTES) this.#tell(asPacket(this.#tools, PacketId[kind], mixed))
  }

  /** An invented vote of another sealer with an invalid signature. */
  #forge(): void {
    const { prng } = this.#init.environment
    const [heard] = prng.shuffled(this.#heard)
    if (heard === undefined) return
    const { signature } = heard.body
    for (const index of this.#tools.others()) {
      const forged = { ...heard.body, index, signature: prng.bytes(signature.length) }
      this.#tell(asPacket(this.#tools, 1 + prng.below(3), forged))
    }
  }

  #askForFarView(): void {
    const { node, prng } = this.#tools
    if (node === undefined) return
    const view = node.engine.status().view + 1 + prng.below(30)
    this.#tell(this.#tools.viewChange(node.chain.height(), view, toHex(node.chain.headHash())))
  }
}
