import { bareHex, concatBytes, hasReason, toHex } from '@bcos-ts/common/internal'
import { type AbiValue, decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { TransactionStatus, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import {
  decodeDocumentLimits,
  decodeDocumentRecord,
  decodeDocumentRetention,
  DOCUMENT_PAGE,
  type DocumentCopy,
  DocumentError,
  documentId,
  type DocumentLimits,
  type DocumentRecord,
  type DocumentRetention,
  DOCUMENTS_ADDRESS,
  documentSpace,
} from '@bcos-ts/protocol/internal/documents'
import * as declared from '@bcos-ts/protocol/internal/methods'
import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'
import type { SigningAccount } from '../account.ts'
import { ask } from '../client/ask.ts'
import type { Client } from '../client/client.ts'
import type { TransactionReceipt } from '../receipt.ts'
import { type NativeCall, NativeContract, type NativeResult } from '../services/native-contract.ts'
import { SystemContract } from '../services/system-contract.ts'
import { type DocumentContent, openContent, type OpenDocument, Upload } from './content.ts'

const NO_SEAT =
  'this node does not hold the seat of a member in the group; send it through the node that does, such as the standby while that seals'
const SEND = 'send(address,bytes32,uint256,string,uint256)'
const COPIES: readonly DocumentCopy[] = ['here', 'missing', 'damaged', 'erased', 'restored']

/** A file or a record for some members of a group. */
export interface OutgoingDocument extends DocumentContent {
  /** The own accounts of up to 64 other members. The chain adds the regulators. */
  readonly to: readonly string[]
  /** @default it stays until its sender erases it */
  readonly eraseAfterSeconds?: number | undefined
}

/** A record of the chain, and what the node has of it. */
export interface ListedDocument extends DocumentRecord {
  /** Its place among the documents of the group, from 0. */
  readonly position: number
  readonly copy: DocumentCopy
}

/**
 * Documents for named members of a group with the extension `documents`. For content, the client needs a token with the
 * set `documents` for the node of its own organisation. Throws `PROTOCOL_DOCUMENT`, and the errors of `Client`.
 */
export class Documents {
  readonly #client: Client
  readonly #account: SigningAccount | undefined

  /** Reading needs no account. */
  constructor(user: { readonly client: Client; readonly account?: SigningAccount | undefined }) {
    this.#client = user.client
    this.#account = user.account
  }

  /** Stores the content on the own node, and puts its hash on the chain. The nodes of the recipients then fetch it. */
  async send(
    document: OutgoingDocument,
  ): Promise<{ readonly id: string; readonly receipt: TransactionReceipt }> {
    const { id, contract, call } = await uploadDocument(this.#client, document, () =>
      this.#contract(),
    )
    return { id, receipt: (await contract.write(call)).receipt }
  }

  /** What the chain says about one document. */
  async get(id: string): Promise<DocumentRecord> {
    return recordIn(await this.#view('get(bytes32)', 'string', idOf(id)))
  }

  /** The documents of all members, the newest first. `before` is a position. @default all of them */
  async list({
    before = Infinity,
    limit = Infinity,
  }: { readonly before?: number | undefined; readonly limit?: number | undefined } = {}): Promise<
    readonly ListedDocument[]
  > {
    if (before !== Infinity) requireWhole('before', before, 0)
    if (limit !== Infinity) requireWhole('limit', limit, 0)
    const end = Math.min(before, Number(await this.#view('count()', 'uint256')))
    const listed: ListedDocument[] = []
    for (let from = Math.max(0, end - limit); from < end; from += DOCUMENT_PAGE) {
      const records = (await this.#view('list(uint256,uint256)', 'string', from, end - from))
        .split('\n')
        .map(recordIn)
      const { copies } = await this.#copies(records.map(({ id }) => id))
      for (const [at, record] of records.entries()) {
        const copy = COPIES.find((one) => one === copies[at]) ?? 'none'
        listed.push({ ...record, position: from + at, copy })
      }
    }
    return listed.toReversed()
  }

  /** Opens a document: its name and size, and its content as a stream. */
  async open(id: string): Promise<OpenDocument> {
    return openContent(this.#client, await this.get(id))
  }

  /** Reads the whole content of a document into memory. */
  async read(id: string): Promise<{ readonly name: string; readonly content: Uint8Array }> {
    const document = await this.open(id)
    const pieces: Uint8Array[] = []
    for await (const piece of document.pieces()) pieces.push(piece)
    return { name: document.name, content: concatBytes(...pieces) }
  }

  /**
   * Ends the access of the parties. Only the sending member can. `SDK_SYSTEM_CONTRACT_ERROR` with -52012: it was erased before. With the extension
   * `ownership`, the regulators keep their copies, and `erasure` of the record says which other ones remain.
   */
  async erase(id: string): Promise<NativeResult> {
    return this.#write({ signature: 'erase(bytes32)', values: [idOf(id)] })
  }

  /** The own account of the member whose node answers. */
  async member(): Promise<string | undefined> {
    const { member } = await this.#copies([])
    return member ?? undefined
  }

  /** The group's limits for documents, and its regulators. `regulators` is absent until the sealers have voted on them. Nobody can send before. */
  async rules(): Promise<DocumentLimits & { readonly regulators: readonly string[] | undefined }> {
    const text = await this.#view('regulators()', 'string')
    const regulators =
      text === '' ? undefined : (text.match(/\w{40}/g) ?? []).map((one) => `0x${one}`)
    return { regulators, ...decodeDocumentLimits(await this.#view('limits()', 'string')) }
  }

  /** The bytes of its quota that a member has used. */
  async usedBy(member: string): Promise<number> {
    return Number(await this.#view('usedBy(address)', 'uint256', member))
  }

  /** Votes on who receives every later document. Code -54000: more votes are needed. In an alliance the agents do this. */
  async voteRegulators(members: readonly string[]): Promise<NativeResult> {
    const values = [members.length === 0 ? 'none' : members.map(bareHex).join()]
    return this.#write({ signature: 'setRegulators(string)', values })
  }

  /** Votes on the limits of later documents. Code -54000: more votes are needed. */
  async voteLimits({ quotaBytes, keepSeconds }: DocumentLimits): Promise<NativeResult> {
    return this.#write({
      signature: 'setLimits(uint256,uint256)',
      values: [quotaBytes, keepSeconds],
    })
  }

  /** What the regulators keep after an erasure. `undefined` in a group without the extension `ownership`. */
  async retention(): Promise<DocumentRetention | undefined> {
    try {
      return decodeDocumentRetention(await this.#view('retention()', 'string'))
    } catch (error) {
      if (hasReason(error, 'noSuchFunction')) return undefined
      throw error
    }
  }

  /** The bytes that a member has erased, and that regulators still keep. It needs the extension `ownership`, as do the three votes below. */
  async retainedOf(member: string): Promise<number> {
    await this.#requireOwnership()
    return Number(await this.#view('retainedOf(address)', 'uint256', member))
  }

  /** Votes on what the regulators keep of later documents. Code -54000: more votes are needed. */
  voteRetention({ retainedBytes, retainedSeconds }: DocumentRetention): Promise<NativeResult> {
    return this.#voteWithOwnership('setRetention(uint256,uint256)', retainedBytes, retainedSeconds)
  }

  /** Votes that erasures no longer wait for a former regulator. */
  voteRelease(member: string): Promise<NativeResult> {
    return this.#voteWithOwnership('releaseRegulator(address)', `0x${bareHex(member)}`)
  }

  /** Votes that an erased document, which nobody can supply, no longer waits for the regulators that have reported it. */
  async voteWaiver(id: string): Promise<NativeResult> {
    return this.#voteWithOwnership('waiveDelivery(bytes32)', idOf(id))
  }

  async #voteWithOwnership(
    signature: string,
    ...values: readonly AbiValue[]
  ): Promise<NativeResult> {
    await this.#requireOwnership()
    return this.#write({ signature, values })
  }

  async #write(call: NativeCall): Promise<NativeResult> {
    return new SystemContract(await this.#contract(), DOCUMENTS_ADDRESS).write(call)
  }

  async #requireOwnership(): Promise<void> {
    if ((await this.retention()) !== undefined) return
    throw new DocumentError(
      `group ${this.#client.groupId} lacks the extension ownership; see bcos-ts extension --help`,
    )
  }

  #copies(ids: readonly string[]): Promise<declared.ResultOf<typeof declared.getDocumentCopies>> {
    return ask(this.#client, declared.getDocumentCopies, ids.join())
  }

  async #contract(): Promise<NativeContract> {
    const [client, account] = [this.#client, this.#account]
    if (account === undefined)
      throw new InvalidOptionError('account', 'an account that signs', 'undefined')
    // Reading first proves that the group has the contract: with the extension `ethereum`, a transaction to an empty address succeeds.
    await this.#view('count()', 'uint256')
    return new NativeContract({ client, account }, DOCUMENTS_ADDRESS)
  }

  async #view(signature: string, type: string, ...values: readonly AbiValue[]): Promise<string> {
    const client = this.#client
    const types = signature.match(/\w+(?=[,)])/g) ?? []
    const data = concatBytes(selectorOf(signature, await client.suite()), encodeAbi(types, values))
    const { status, output } = await client.call(ZERO_ADDRESS, DOCUMENTS_ADDRESS, data)
    if (status === TransactionStatus.callAddressError || (status === 0 && output.length === 0))
      throw new DocumentError(
        `group ${client.groupId} lacks the extension documents; see bcos-ts extension --help`,
      )
    // After a failed call, `client.read` repeats it and throws the reason.
    return String(
      decodeAbi(
        [type],
        status === 0 ? output : await client.read(ZERO_ADDRESS, DOCUMENTS_ADDRESS, data),
      )[0],
    )
  }
}

/** Stores the content on the own node. Resolves with the call that puts its hash on the chain. */
export async function uploadDocument(
  client: Client,
  document: OutgoingDocument,
  openContract: () => Promise<NativeContract>,
): Promise<{ readonly id: string; readonly contract: NativeContract; readonly call: NativeCall }> {
  const { to, eraseAfterSeconds: seconds } = document
  if (seconds !== undefined) requireWhole('eraseAfterSeconds', seconds, 1)
  const upload = new Upload(client, document)
  const contract = await openContract()
  const { address: account, suite } = contract.account
  const member = await new Documents({ client }).member()
  if (member === undefined) throw new DocumentError(NO_SEAT)
  const sender = bareHex(member)
  const callOf = (hash: Uint8Array) => ({
    signature: SEND,
    values: [sender, hash, documentSpace(upload.size), to.map(bareHex).join(), seconds ?? 0],
  })
  // What the chain would refuse is not uploaded.
  await contract.readOutput(callOf(client.random.bytes(32)))
  const hash = await upload.run(account)
  const id = `0x${documentId({ sender, account, hash: toHex(hash) }, suite)}`
  return { id, contract, call: callOf(hash) }
}

function requireWhole(name: string, value: number, min: number): void {
  if (!Number.isSafeInteger(value) || value < min)
    throw new InvalidOptionError(name, `a whole number from ${min}`, value)
}

function idOf(text: string): string {
  if (/^(?:0x)?[0-9a-f]{64}$/i.test(text)) return `0x${bareHex(text)}`
  throw new DocumentError('the id of a document has 64 hexadecimal digits')
}

function recordIn(text: string): DocumentRecord {
  const record = decodeDocumentRecord(text, '0x')
  if (record === undefined) throw new DocumentError('the node returns no record of a document')
  return record
}
