/**
 * Documents in a closed group, beside a model of who may read which.
 * @module
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { equalBytes, fromHex, isBcosError, toHex, utf8 } from '@bcos-ts/common'
import { DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import { P2pModule, protocolIdOf } from '@bcos-ts/protocol/ports'
import { Documents, NativeContract } from '@bcos-ts/sdk'
import { documentActions, type DocumentAction } from './document-plan.ts'
import type { Network, NetworkInit } from './network.ts'
import { type GroupId, MEMBERS, type Plan } from './plan.ts'
import { until } from './time.ts'

const GROUP: GroupId = 1
const PROTOCOL = protocolIdOf(GROUP, P2pModule.documents)
const SECRET = 'the terms of this invoice '
const BRIEF_SECONDS = 3600
const NODES = [0, 1, 2, 3]

/** Closes the first group, and puts a step with documents after each of the first steps. */
export function withDocuments(plan: Plan): Plan {
  const { seed, features } = plan
  if (seed < 1000 || seed % 4 !== 2) return plan
  const before = features.groups[GROUP]
  const consensus = before.consensus === 'rpbft' ? 'pbft' : before.consensus
  const group = { ...before, consensus, access: 'closed', hasDocuments: true } as const
  const others = plan.steps.filter(({ kind }) => kind !== 'seat')
  const seat = {
    group: GROUP,
    kind: 'seat',
    action: seed % 16 === 2 ? 'newKey' : 'exchange',
  } as const
  return {
    seed,
    features: { ...features, isSingle: false, groups: { ...features.groups, [GROUP]: group } },
    steps: [
      ...documentActions(seed).flatMap((one, at) => [others[at]!, { ...one, group: GROUP }]),
      ...(seed % 8 === 2 ? [seat] : []),
    ],
  }
}

interface Sent {
  readonly id: string
  readonly sender: number
  readonly parties: ReadonlySet<number>
  readonly content: Uint8Array
  readonly isBrief: boolean
  isErased: boolean
}

type Send = DocumentAction & { readonly action: 'send' }

export class DocumentSteps {
  readonly #init: NetworkInit
  readonly #network: Network
  readonly #sent: Sent[] = []
  readonly #watched = new WeakSet<object>()
  #regulator: number | undefined
  #trouble: Send['trouble'] = 'none'

  constructor(init: NetworkInit, network: Network) {
    this.#init = init
    this.#network = network
  }

  async take(step: DocumentAction): Promise<void> {
    const { isSingle, groups } = this.#init.features
    // A shrunk plan may have lost these features.
    if (isSingle || groups[GROUP].hasDocuments !== true || groups[GROUP].access !== 'closed') return
    // The model must know the outcome of each call.
    this.#network.leaders[GROUP].cheat = undefined
    this.#watch()
    if (this.#regulator === undefined) await this.#regulate(3)
    const kept = this.#sent.filter(({ isErased }) => !isErased)
    const sent = 'which' in step ? kept.at(-1 - (step.which % kept.length)) : undefined
    if (step.action === 'send') await this.#send(step)
    else if (step.action === 'regulate') await this.#regulate(step.node)
    else if (sent === undefined) return
    else if (step.action === 'erase') await this.#erase(sent)
    else if (step.action === 'damage') this.#damage(sent)
    else await this.#intrude(sent)
    await this.#check()
  }

  /** Lets all periods end. */
  async settle(): Promise<void> {
    if (this.#sent.length === 0) return
    const { time } = this.#init
    await this.#check()
    const endMs = time.nowMs() + 1000 * BRIEF_SECONDS
    time.leap(1000 * BRIEF_SECONDS)
    for (const one of this.#sent) one.isErased ||= one.isBrief && time.nowMs() >= endMs
    await this.#check()
  }

  #user(member: number, node = member) {
    const network = this.#network
    const client = network.client(GROUP, network.transport(node))
    return { client, account: network.account(MEMBERS[member]!) }
  }

  #address(member: number): string {
    return `0x${this.#user(member).account.address}`
  }

  async #regulate(member: number): Promise<void> {
    await Promise.all(
      [0, 1, 2].map((one) =>
        new Documents(this.#user(one)).voteRegulators([this.#address(member)]),
      ),
    )
    this.#regulator = member
    await this.#network.agree(GROUP)
  }

  async #send({ node, to: wanted, bytes, isBrief, trouble }: Send): Promise<void> {
    const { time, report } = this.#init
    const to = wanted === node ? (node + 1) % 3 : wanted
    const regulator = this.#regulator!
    const documents = new Documents(this.#user(node))
    const content = utf8(String(this.#sent.length).padEnd(bytes, SECRET).slice(0, bytes))
    const terms = {
      to: [this.#address(to)],
      eraseAfterSeconds: isBrief ? BRIEF_SECONDS : undefined,
    }
    const send = () => documents.send({ ...terms, name: SECRET, content })
    this.#trouble = trouble
    const { id } = await (trouble === 'offline' ? this.#network.without(to, send) : send())
    const parties = new Set([node, to, regulator])
    this.#sent.push({ id, sender: node, parties, content, isBrief, isErased: false })
    if (regulator !== node && (trouble === 'withhold' || trouble === 'garble')) {
      await until(time, 'the chain shows that the regulator lacks a document', async () => {
        const { recipients } = await documents.get(id)
        const own = recipients.find(({ member }) => member === this.#address(regulator))
        if (own?.status === 'waiting') return false
        if (own?.status !== (trouble === 'garble' ? 'wrong' : 'missing'))
          report('documents', 'the chain hides that the regulator lacks a document', own?.status)
        return true
      })
    }
    this.#trouble = 'none'
  }

  /** Sees the pieces that nodes send, and spoils those for the regulator. */
  #watch(): void {
    const ids = this.#network.nodeIds(GROUP)
    for (const { network } of NODES.map((node) => this.#network.nodeAt(node))) {
      if (this.#watched.has(network)) continue
      this.#watched.add(network)
      const multicast = network.multicast.bind(network)
      network.multicast = (to, message) => {
        const { protocolId, payload } = message
        if (protocolId !== PROTOCOL || payload[0] !== 1) return multicast(to, message)
        const node = Math.max(0, ids.indexOf(to[0]!))
        const sent = this.#sent.find(({ id }) => id === `0x${toHex(payload.subarray(1, 33))}`)
        if (sent?.parties.has(node) === false)
          this.#init.report('documents', 'a node sends content to a member that is no party')
        const trouble = node === this.#regulator ? this.#trouble : 'none'
        const spoilt =
          trouble === 'withhold' ? Uint8Array.of(2, ...payload.subarray(1, 37)) : payload.slice()
        // Only the last piece, so that the manifest alone proves nothing.
        if (trouble === 'garble' && (payload[36] !== 0 || payload.length < 100)) spoilt[37]! ^= 1
        multicast(to, { ...message, payload: spoilt })
      }
    }
  }

  async #erase(sent: Sent): Promise<void> {
    await new Documents(this.#user(sent.sender)).erase(sent.id)
    sent.isErased = true
  }

  #folder(node: number): string {
    return join(this.#init.folder, `node${node}`, 'data', `group${GROUP}`, 'documents')
  }

  #damage({ id, sender }: Sent): void {
    const file = join(this.#folder(sender), id.slice(2))
    if (!existsSync(file)) return
    const bytes = readFileSync(file)
    bytes[bytes.length - 20]! ^= 1
    writeFileSync(file, bytes)
  }

  /** Members ask for what only others may do. */
  async #intrude({ id, sender, parties }: Sent): Promise<void> {
    const stranger = NODES.find((node) => !parties.has(node))!
    const recipient = [...parties][1]!
    const payload = Uint8Array.of(0, ...fromHex(id), 0, 0, 0, 0)
    this.#network.nodeAt(stranger).network.multicast(this.#network.nodeIds(GROUP), {
      protocolId: PROTOCOL,
      packetType: 0,
      payload,
    })
    const asSender = [this.#address(sender), id, 65_536, this.#address(stranger).slice(2), 0]
    for (const [by, signature, values] of [
      [recipient, 'erase(bytes32)', [id]],
      [recipient, 'acknowledge(bytes32)', [id]],
      [stranger, 'send(address,bytes32,uint256,string,uint256)', asSender],
    ] as const) {
      const done = new NativeContract(this.#user(by), DOCUMENTS_ADDRESS).readOutput({
        signature,
        values,
      })
      if (await done.catch(ignoreRefusal))
        this.#init.report('documents', 'the chain accepts a call without the right', signature)
    }
  }

  async #check(): Promise<void> {
    const { time, report } = this.#init
    await this.#network.agree(GROUP)
    const { client } = this.#user(1)
    const isSeated = !(await client.getSealerList()).includes(this.#network.nodeIds(GROUP)[0]!)
    for (const sent of this.#sent) {
      for (const node of NODES) await this.#checkCopy(sent, node, isSeated && node === 0 ? 5 : node)
    }
    const expected = this.#sent.map(({ id, parties, isErased }) => [id, parties.size - 1, isErased])
    const documents = new Documents({ client })
    await until(time, 'the list of documents equals the model', async () => {
      const listed = (await documents.list()).map(({ id, recipients, erasedBlock }) => [
        id,
        recipients.filter(({ status }) => status === 'received').length,
        erasedBlock !== undefined,
      ])
      return String(listed.toReversed()) === String(expected)
    })
    for (const node of NODES) {
      const kept = this.#sent.filter(({ sender, isErased }) => sender === node && !isErased)
      const units = kept.reduce(
        (sum, { content }) => sum + (Math.ceil(content.length / 65_536) || 1),
        0,
      )
      if ((await documents.usedBy(this.#address(node))) !== units * 65_536)
        report('documents', 'the used space differs from the model')
    }
  }

  async #checkCopy(
    { id, parties, content, isErased }: Sent,
    member: number,
    node: number,
  ): Promise<void> {
    const { time, report } = this.#init
    const read = () => new Documents(this.#user(member, node)).read(id).catch(ignoreRefusal)
    const folder = this.#folder(node)
    const files = (): readonly string[] =>
      (existsSync(folder) ? readdirSync(folder) : []).filter(
        (name) => name.startsWith(id.slice(2)) && !name.endsWith('.erased'),
      )
    if (isErased || !parties.has(member)) {
      if (await read())
        report('documents', 'a document can be read without the right, or after its erasure')
      return until(time, 'content leaves the disk', () => files().length === 0)
    }
    await until(time, 'a party can read its document', async () => {
      const got = await read()
      if (got && !equalBytes(got.content, content))
        report('documents', 'a party reads other content')
      return got !== undefined && files().join() === id.slice(2)
    })
    if (readFileSync(join(folder, id.slice(2))).includes(SECRET))
      report('documents', 'content is on a disk in plain text')
  }
}

function ignoreRefusal(error: unknown): undefined {
  if (!isBcosError(error, 'SDK_RPC_ERROR') && !isBcosError(error, 'SDK_CALL_FAILED')) throw error
}
