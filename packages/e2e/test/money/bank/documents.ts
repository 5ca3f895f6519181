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
const UNIT = 65_536
const SEND = 'send(address,bytes32,uint256,string,uint256)'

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
  /** It keeps its copy after an erasure. A sender is no regulator of its own document. */
  readonly regulator: number | undefined
  isErased: boolean
  /** A file beside the last copy. It disappears when an operator replaces the data of that node. */
  witness?: string
}

type Send = DocumentAction & { readonly action: 'send' }

export class DocumentSteps {
  readonly #init: NetworkInit
  readonly #network: Network
  readonly #sent: Sent[] = []
  readonly #watched = new WeakSet<object>()
  #regulator: number | undefined
  #trouble: Send['trouble'] = 'none'
  /** The node that does not answer the regulator. */
  #silent: number | undefined
  /** The ids of hashes without content. */
  readonly #empty = new Set<string>()
  #quotaBytes = 0

  constructor(init: NetworkInit, network: Network) {
    this.#init = init
    this.#network = network
  }

  get latestId(): string | undefined {
    return this.#sent.at(-1)?.id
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
    this.#quotaBytes = (100 + member) * UNIT
    await Promise.all([
      this.#vote((one) => one.voteRegulators([this.#address(member)])),
      this.#vote((one) => one.voteLimits({ quotaBytes: this.#quotaBytes, keepSeconds: 0 })),
    ])
    this.#regulator = member
    await this.#network.agree(GROUP)
  }

  async #vote(cast: (documents: Documents) => Promise<unknown>): Promise<void> {
    await Promise.all([0, 1, 2].map((one) => cast(new Documents(this.#user(one)))))
  }

  async #send({ node, to: wanted, bytes, text, isBrief, trouble, trick }: Send): Promise<void> {
    const { time, report } = this.#init
    const to = wanted === node ? (node + 1) % 3 : wanted
    const regulator = this.#regulator!
    const documents = new Documents(this.#user(node))
    const content = utf8((text ?? String(this.#sent.length)).padEnd(bytes, SECRET).slice(0, bytes))
    const terms = {
      to: [this.#address(to)],
      eraseAfterSeconds: isBrief ? BRIEF_SECONDS : undefined,
    }
    const isEarly = trick === 'erase' && regulator !== node
    const send = async (): Promise<Sent> => {
      const { id } = await documents.send({ ...terms, name: SECRET, content })
      const parties = new Set([node, to, regulator])
      const keeper = regulator === node ? undefined : regulator
      const sent = {
        id,
        sender: node,
        parties,
        content,
        isBrief,
        regulator: keeper,
        isErased: false,
      }
      this.#sent.push(sent)
      if (isEarly) await this.#eraseEarly(sent, to)
      return sent
    }
    this.#trouble = trouble
    if (trick === 'starve' && regulator !== node && regulator !== to)
      return this.#starve(node, send)
    const { id } = await (trouble === 'offline'
      ? this.#network.without(isEarly ? regulator : to, send)
      : send())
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

  async #hasStatus(
    { id, sender }: Pick<Sent, 'id' | 'sender'>,
    member: number,
    status: string,
  ): Promise<boolean> {
    const { recipients } = await new Documents(this.#user(sender)).get(id)
    return recipients.some((one) => one.member === this.#address(member) && one.status === status)
  }

  /** The sender waits for the receipt of its recipient, and erases while the regulator has nothing. */
  async #eraseEarly(sent: Sent, to: number): Promise<void> {
    const { time, report } = this.#init
    if (to === sent.regulator) return
    await until(time, 'a recipient acknowledges', () => this.#hasStatus(sent, to, 'received'))
    const documents = new Documents(this.#user(sent.sender))
    const used = await documents.usedBy(this.#address(sent.sender))
    await this.#erase(sent)
    if ((await documents.usedBy(this.#address(sent.sender))) !== used)
      report('documents', 'a sender frees its quota before the regulator has the content')
  }

  /** The recipient must supply the regulator. Then the sealers give up the hashes without content. */
  async #starve(sender: number, send: () => Promise<Sent>): Promise<void> {
    const { time } = this.#init
    const [user, regulator] = [this.#user(sender), this.#regulator!]
    const documents = new Documents(user)
    this.#silent = sender
    await Promise.all(
      NODES.map((at) => {
        const hash = user.account.suite.hash(utf8(`${this.#sent.length} ${at}`))
        const values = [this.#address(sender), hash, UNIT, this.#address(regulator).slice(2), 0]
        return new NativeContract(user, DOCUMENTS_ADDRESS).write({ signature: SEND, values })
      }),
    )
    const ids = (await documents.list({ limit: NODES.length })).map(({ id }) => id)
    const sent = await send()
    await until(time, 'a recipient supplies the regulator', () =>
      this.#hasStatus(sent, regulator, 'received'),
    )
    for (const id of ids) {
      this.#empty.add(id)
      await until(time, 'the chain shows a hash without content', () =>
        this.#hasStatus({ id, sender }, regulator, 'missing'),
      )
    }
    this.#silent = undefined
    await Promise.all(ids.map((id) => documents.erase(id)))
    await this.#network.agree(GROUP)
    await Promise.all(ids.map((id) => this.#vote((one) => one.voteWaiver(id))))
  }

  /** Sees the pieces that nodes send, and spoils those for the regulator. */
  #watch(): void {
    const ids = this.#network.nodeIds(GROUP)
    for (const from of NODES) {
      const { network } = this.#network.nodeAt(from)
      if (this.#watched.has(network)) continue
      this.#watched.add(network)
      const multicast = network.multicast.bind(network)
      network.multicast = (to, message) => {
        const { protocolId, payload } = message
        if (protocolId !== PROTOCOL || payload[0] === 0) return multicast(to, message)
        const node = Math.max(0, ids.indexOf(to[0]!))
        if (from === this.#silent && node === this.#regulator) return
        if (payload[0] !== 1) return multicast(to, message)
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
      [stranger, SEND, asSender],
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
      const listed = (await documents.list())
        .filter(({ id }) => !this.#empty.has(id))
        .map(({ id, recipients, erasedBlock }) => [
          id,
          // A new root key has an entry of its own, behind that of the former key.
          recipients.filter(
            ({ status }, at) => status === 'received' && recipients[at - 1]?.note !== 'replaced',
          ).length,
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
      await this.#checkQuota(node, this.#quotaBytes - units * UNIT)
    }
    await this.#checkReceipts()
  }

  async #checkQuota(member: number, freeBytes: number): Promise<void> {
    if (member === 3) return
    const contract = new NativeContract(this.#user(member, 1), DOCUMENTS_ADDRESS)
    for (const space of [freeBytes, freeBytes + UNIT]) {
      const values = [
        this.#address(member),
        new Uint8Array(32),
        space,
        this.#address((member + 1) % 3).slice(2),
        0,
      ]
      const output = await contract.readOutput({ signature: SEND, values }).catch(ignoreRefusal)
      if ((output === undefined) !== space > freeBytes)
        this.#init.report('documents', 'the quota differs from the vote')
    }
  }

  async #checkReceipts(): Promise<void> {
    const contract = new NativeContract(this.#user(1), DOCUMENTS_ADDRESS)
    const signature = 'hasReceived(bytes32,address)'
    for (const { id, sender, parties } of this.#sent) {
      for (const member of NODES) {
        const [has] = await contract.read({
          signature,
          values: [id, this.#address(member)],
          outputs: ['bool'],
        })
        if (has !== (member !== sender && parties.has(member)))
          this.#init.report('documents', 'hasReceived differs from the model')
      }
    }
  }

  async #checkCopy(sent: Sent, member: number, node: number): Promise<void> {
    const { time, report } = this.#init
    const { id, parties, content, isErased, regulator, witness } = sent
    const documents = new Documents(this.#user(member, node))
    const read = () => documents.read(id).catch(ignoreRefusal)
    const folder = this.#folder(node)
    const files = (): readonly string[] =>
      (existsSync(folder) ? readdirSync(folder) : []).filter(
        (name) => name.startsWith(id.slice(2)) && !name.endsWith('.erased'),
      )
    if (member === regulator && witness !== undefined && !existsSync(witness)) {
      return until(time, 'the chain shows that a regulator has lost the last copy', async () => {
        const { recipients } = await documents.get(id)
        return recipients.some(({ note }) => note === 'lost') || (await read()) !== undefined
      })
    }
    if ((isErased && member !== regulator) || !parties.has(member)) {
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
    if (isErased) writeFileSync((sent.witness = join(folder, `witness of ${id}`)), '')
  }
}

function ignoreRefusal(error: unknown): undefined {
  if (!isBcosError(error, 'SDK_RPC_ERROR') && !isBcosError(error, 'SDK_CALL_FAILED')) throw error
}
