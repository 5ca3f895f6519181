/**
 * Ties a transaction to its operation (protocol/service §2), by its nonce and by an encrypted *mark* in its `extraData`. Both are
 * derived from the service's secret, so they are the same after a restore, and tell other members nothing.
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
/**
 * In a transaction's encrypted copy of its request, hidden amounts are padded to this length, so that the ciphertext's
 * length does not reveal them. An amount has up to 20 digits, a leading zero and a point.
 */
const AMOUNT_LENGTH = 24
/** Free texts are padded in steps of this many bytes before encryption, the same step as for a payment's encrypted reference. */
const TEXT_STEP_BYTES = 64
const MARK = /"operation":"([\w-]{70,})"\}$/
const MARK_LENGTH_MAX = 32_768

/**
 * Validates the request that was decrypted from a transaction's `extraData`. Somebody who has stolen the service's
 * secret can have written anything there, and that must not break the listing of operations.
 */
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

/**
 * A parsed *mark*: the tag that the service puts into each transaction's `extraData`. It says which operation, and
 * which attempt (`round`) of it, the transaction belongs to.
 */
export interface Mark {
  /** Identifies the service secret with which the transaction's tag was encrypted. */
  readonly fingerprint: string
  /** Whether this service has the secret with that fingerprint, as its present secret or an inherited one. */
  readonly hasSecret: boolean
  readonly id: string
  readonly round: number
  /** The operation's request, decrypted from the transaction. `undefined` if none of the member's keys decrypts it. */
  readonly request?: OnChainRequest
  /** Set if the transaction only cancels its operation by using up the nonce: the state in which the operation then ends. */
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

  /**
   * Sets the secrets that the service had before the member's root key was replaced, in hexadecimal. A thief may have
   * them, so they are used only to recognise earlier operations, and never for new ones.
   */
  setFormerSecrets(secrets: readonly string[]): void {
    this.#former = secrets.map((secret) => new Marks(fromHex(secret)))
  }

  /**
   * Returns the operation ids that an idempotency key has under the service's present secret, and under each secret
   * from before a change of the root key.
   */
  idsOf(group: number, key: string): readonly string[] {
    return [this, ...this.#former].map((one) => one.idOf(group, key))
  }

  idOf(group: number, key: string): string {
    return this.#derive(`id ${group} ${key}`).toString('hex', 0, ID_BYTES)
  }

  /**
   * Returns a digest of a text, keyed with the service's secret, that can be published in the alliance's log. Other
   * members can neither read the text nor test a guess.
   */
  tagOf(text: string): string {
    return this.#derive(`guards ${text}`).toString('hex', 0, ID_BYTES)
  }

  /**
   * Derives the nonce of an operation. All its transactions share this nonce until the chain shows that it is used, so at most one
   * of them is executed.
   */
  nonceOf({ id, round, taken }: RecordBase): bigint {
    return BigInt(
      `0x${this.#derive(`nonce ${id} ${round} ${taken?.count ?? 0}`).toString('hex', 0, 31)}`,
    )
  }

  /**
   * Builds the `extraData` of a transaction: JSON with the operation's id and encrypted request (its *mark*), merged
   * into `description` if there is one. For a hidden amount, the encryption key also depends on the viewing key, so
   * that the service's secret alone does not reveal the amount.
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

  /**
   * Parses the operation's id and encrypted request (the *mark*) from a transaction's `extraData`, or returns
   * `undefined` if there is none. Call this only for transactions that an account of the service has signed.
   */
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

/**
 * Returns blanks that hide the exact length of a text in its ciphertext. The length is rounded up to a multiple of
 * `TEXT_STEP_BYTES`, and doubled to leave room for JSON escapes. Only a text with many control characters needs more.
 */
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
    // Decryption throws if this is the wrong key. The caller then tries its other keys.
    return undefined
  }
}
