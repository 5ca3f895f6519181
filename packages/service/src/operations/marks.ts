/**
 * What ties a transaction to its operation (protocol/service §2): its nonce, and the mark in its `extraData`. Both come from the
 * secret of the service, so they are the same after a restore, and tell other members nothing.
 * @module
 */
import { Buffer } from 'node:buffer'
import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  createSecretKey,
  type KeyObject,
} from 'node:crypto'
import { fromHex, systemRandom } from '@bcos-ts/common'
import { z } from 'zod'
import { Result, Terms } from '../api/schemas.ts'
import { type Ending, isKind, type OnChainRequest, type RecordBase } from './record.ts'

const [FINGERPRINT_BYTES, ID_BYTES, ROUND_BYTES, IV_BYTES, TAG_BYTES] = [4, 16, 4, 12, 16]
const HEAD_BYTES = FINGERPRINT_BYTES + ID_BYTES + ROUND_BYTES
const CIPHER = 'aes-256-gcm'
/** A hidden amount has up to 20 digits, a leading zero and a point. */
const AMOUNT_LENGTH = 24
/** As in the encrypted reference itself. */
const TEXT_STEP_BYTES = 64
const MARK = /"operation":"([\w-]{70,})"\}$/
const MARK_LENGTH_MAX = 32_768

/** A thief of the secret can have written anything, and no list may fail on it. */
const FACTS = z.object({
  key: z.string(),
  digest: z.string(),
  kind: z.string().refine(isKind),
  terms: Terms,
  requestedBy: z.string(),
  approvedBy: z.array(z.string()),
  timeMs: z.int().min(0).max(8e15),
  result: Result.optional(),
  endsAs: z.enum(['declined', 'refused']).optional(),
})

/** What the mark of a transaction says. */
export interface Mark {
  /** Of the secret that has made it. */
  readonly fingerprint: string
  /** Whether the service has that secret. */
  readonly hasSecret: boolean
  readonly id: string
  readonly round: number
  /** `undefined` if none of the keys opens them. */
  readonly request?: OnChainRequest
  /** For a cancellation. */
  readonly endsAs?: Ending['as'] | undefined
}

export class Marks {
  readonly fingerprint: string
  readonly #secret: KeyObject
  readonly #publicCipherKey: Buffer
  #former: readonly Marks[] = []

  constructor(secret: Uint8Array) {
    this.#secret = createSecretKey(secret)
    this.fingerprint = this.#derive('fingerprint').toString('hex', 0, FINGERPRINT_BYTES)
    this.#publicCipherKey = this.#cipherKey(new Uint8Array())
  }

  /** The secrets from before a new root key, in hexadecimal digits. A thief may have them, so they only find earlier operations. */
  setFormerSecrets(secrets: readonly string[]): void {
    this.#former = secrets.map((secret) => new Marks(fromHex(secret)))
  }

  /** The ids of a key under the present secret and under each former one. */
  idsOf(group: number, key: string): readonly string[] {
    return [this, ...this.#former].map((one) => one.idOf(group, key))
  }

  idOf(group: number, key: string): string {
    return this.#derive(`id ${group} ${key}`).toString('hex', 0, ID_BYTES)
  }

  /** Stands for a text in the log of the alliance. Other members can neither read it nor test a guess. */
  tagOf(text: string): string {
    return this.#derive(`guards ${text}`).toString('hex', 0, ID_BYTES)
  }

  /** All transactions of an operation have it, until the chain shows that it is used. So at most one of them is executed. */
  nonceOf({ id, round, taken }: RecordBase): bigint {
    return BigInt(
      `0x${this.#derive(`nonce ${id} ${round} ${taken?.count ?? 0}`).toString('hex', 0, 31)}`,
    )
  }

  /**
   * The `extraData` of a transaction: JSON, or a further member of the description of a new contract. The request of a hidden
   * amount also needs its viewing key, so it is closed to a thief once that is replaced.
   */
  write(
    record: RecordBase & { readonly ending?: Ending | undefined },
    {
      viewingKey,
      description,
    }: {
      readonly viewingKey?: Uint8Array | undefined
      readonly description?: Uint8Array | undefined
    },
  ): Uint8Array {
    const { key, digest, kind, terms, requestedBy, approvedBy, timeMs, result } = record
    const amounts = [terms.amount ?? '', terms.owedAmount ?? []].flat()
    const padding =
      viewingKey === undefined
        ? ''
        : amounts.map(({ length }) => ' '.repeat(Math.max(0, AMOUNT_LENGTH - length))).join('')
    const facts = [key, digest, kind, terms, requestedBy, approvedBy, timeMs, result]
    const text =
      JSON.stringify(record.ending ? [...facts, record.ending.as] : facts) +
      padding +
      paddingOf(terms.reference) +
      paddingOf(terms.transfer && terms.to) +
      paddingOf(terms.transfer?.party) +
      paddingOf(terms.invoiceNumber) +
      paddingOf(terms.creditor) +
      paddingOf(terms.list?.invoice) +
      paddingOf(terms.list?.reference)
    const head = Buffer.from(
      this.fingerprint + record.id + record.round.toString(16).padStart(2 * ROUND_BYTES, '0'),
      'hex',
    )
    const iv = systemRandom.bytes(IV_BYTES)
    const cipher = createCipheriv(
      CIPHER,
      viewingKey === undefined ? this.#publicCipherKey : this.#cipherKey(viewingKey),
      iv,
    ).setAAD(head)
    const mark = Buffer.concat([
      head,
      iv,
      cipher.update(text),
      cipher.final(),
      cipher.getAuthTag(),
    ]).toString('base64url')
    if (description === undefined) return Buffer.from(`{"operation":"${mark}"}`)
    return Buffer.concat([description.subarray(0, -1), Buffer.from(`,"operation":"${mark}"}`)])
  }

  /** `undefined` for a transaction without a mark. Call it only for those that an account of the service has signed. */
  read(extraData: Uint8Array, viewingKeys: () => Iterable<Uint8Array>): Mark | undefined {
    const [, text] =
      MARK.exec(Buffer.from(extraData.subarray(-MARK_LENGTH_MAX)).toString('latin1')) ?? []
    if (text === undefined) return undefined
    const bytes = Buffer.from(text, 'base64url')
    const fingerprint = bytes.toString('hex', 0, FINGERPRINT_BYTES)
    const maker = this.#former.find((one) => one.fingerprint === fingerprint) ?? this
    let content = opened(bytes, maker.#publicCipherKey)
    if (content === undefined)
      for (const key of viewingKeys()) content ??= opened(bytes, maker.#cipherKey(key))
    return {
      fingerprint,
      hasSecret: fingerprint === maker.fingerprint,
      id: bytes.toString('hex', FINGERPRINT_BYTES, FINGERPRINT_BYTES + ID_BYTES),
      round: bytes.readUInt32BE(HEAD_BYTES - ROUND_BYTES),
      ...content,
    }
  }

  #cipherKey(viewingKey: Uint8Array): Buffer {
    return this.#derive(`facts ${Buffer.from(viewingKey).toString('hex')}`)
  }

  #derive(text: string): Buffer {
    return createHmac('sha256', this.#secret).update(text).digest()
  }
}

/** Texts of one step get the same room, which is doubled for the escapes of JSON. Only many control characters need more. */
function paddingOf(text = ''): string {
  if (text === '') return ''
  const room = 2 * TEXT_STEP_BYTES * Math.ceil(Buffer.byteLength(text) / TEXT_STEP_BYTES)
  const used = Buffer.byteLength(JSON.stringify(text).slice(1, -1))
  return ' '.repeat(room * Math.ceil(used / room) - used)
}

function opened(bytes: Buffer, cipherKey: Buffer): Pick<Mark, 'request' | 'endsAs'> | undefined {
  const start = HEAD_BYTES + IV_BYTES
  try {
    const cipher = createDecipheriv(CIPHER, cipherKey, bytes.subarray(HEAD_BYTES, start))
    cipher.setAAD(bytes.subarray(0, HEAD_BYTES)).setAuthTag(bytes.subarray(-TAG_BYTES))
    const text = Buffer.concat([
      cipher.update(bytes.subarray(start, -TAG_BYTES)),
      cipher.final(),
    ]).toString()
    const [key, digest, kind, terms, requestedBy, approvedBy, timeMs, result, endsAs] =
      JSON.parse(text)
    const request = {
      key,
      digest,
      kind,
      terms,
      requestedBy,
      approvedBy,
      timeMs,
      result: result ?? undefined,
    }
    return FACTS.safeParse({ ...request, endsAs }).success ? { request, endsAs } : undefined
  } catch {
    // The key is another one.
    return undefined
  }
}
