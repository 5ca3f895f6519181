/**
 * The terms of an invoice (number, amount, asset and due date) as the chain stores them: encrypted, and with a hash
 * commitment to asset and amount that a repayment must match (ADR 0047).
 * @module
 */
import { Buffer } from 'node:buffer'
import { createCipheriv, createDecipheriv, createHmac } from 'node:crypto'
import { fromHex, systemRandom, to0x } from '@bcos-ts/common'
import { publicViewingKey } from '@bcos-ts/privacy'
import { handSecret, idOfInvoice, takeSecret } from '@bcos-ts/privacy/internal'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { z } from 'zod'
import { dueDate, invoiceNumber } from '../api/fields.ts'
import { hiddenNameIn } from '../chain/asset-claims.ts'
import { findContent } from '../chain/documents.ts'
import type { OpenedTerms } from '../chain/group-memory.ts'
import type { Group } from '../chain/group.ts'
import { unlessRefused } from '../errors.ts'
import type { Claim } from './claims.ts'

const CIPHER = 'aes-256-gcm'
const [IV_BYTES, TAG_BYTES, HANDED_BYTES] = [12, 16, 65]
/**
 * Before encryption, an invoice's terms are padded to a multiple of 256 bytes, and its amount to the 78 digits of
 * 2^256, so that the length does not reveal the amount.
 */
const [PADDED_BYTES, UNITS_DIGITS] = [256, 78]

/**
 * The schema of an invoice's decrypted terms. They must be validated, because a dishonest creditor can have encrypted
 * anything.
 */
const STORED = z.tuple([invoiceNumber, z.string().regex(/^\d{78}$/), z.string(), dueDate])

type InvoiceTerms = Omit<OpenedTerms, 'key'>

const derived = (key: Uint8Array, purpose: string): Buffer =>
  createHmac('sha256', key).update(`bcos-ts invoice v1 ${purpose}`).digest()

const keyOf = (salt: string, sealed: Uint8Array): Buffer =>
  derived(fromHex(salt), to0x(sealed.subarray(0, IV_BYTES)))

/** Derives the blinding factor that hides the amount in the commitment. */
export const blindingOf = ({ key }: OpenedTerms): Uint8Array => derived(key, 'blinding')

function debtOf({ suite }: Pick<Group, 'suite'>, terms: OpenedTerms): string {
  const [{ assetId, units }, blinding] = [terms, blindingOf(terms)]
  const hidden = hiddenNameIn(assetId)
  const encoded =
    hidden === undefined
      ? encodeAbi(['address', 'uint256', 'bytes32'], [assetId, units, blinding])
      : encodeAbi(['string', 'bytes32'], [hidden, idOfInvoice(units, blinding)])
  return to0x(suite.hash(encoded))
}

/**
 * Encrypts the terms of an invoice, and computes their commitment. The key comes from the document's `salt`, so every reader of the
 * document can decrypt them.
 */
export function sealTerms(
  group: Pick<Group, 'suite'>,
  terms: InvoiceTerms,
  salt: string,
): { readonly debt: string; readonly sealed: Uint8Array; readonly key: Uint8Array } {
  const units = String(terms.units).padStart(UNITS_DIGITS, '0')
  const text = JSON.stringify([terms.invoiceNumber, units, terms.assetId, terms.dueDate])
  const padded = text + ' '.repeat(PADDED_BYTES - (Buffer.byteLength(text) % PADDED_BYTES))
  const iv = systemRandom.bytes(IV_BYTES)
  const key = keyOf(salt, iv)
  const cipher = createCipheriv(CIPHER, derived(key, 'terms'), iv)
  const sealed = Buffer.concat([iv, cipher.update(padded), cipher.final(), cipher.getAuthTag()])
  return { debt: debtOf(group, { ...terms, key }), sealed, key }
}

/**
 * Decrypts the terms of an invoice. Returns `undefined` for a wrong key, and for terms that differ from the commitment that a
 * repayment must meet.
 */
export function openTerms(
  group: Pick<Group, 'suite'>,
  { debt, sealed, key }: ReturnType<typeof sealTerms>,
): OpenedTerms | undefined {
  try {
    const cipher = createDecipheriv(CIPHER, derived(key, 'terms'), sealed.subarray(0, IV_BYTES), {
      authTagLength: TAG_BYTES,
    }).setAuthTag(sealed.subarray(-TAG_BYTES))
    const text = Buffer.concat([
      cipher.update(sealed.subarray(IV_BYTES, -TAG_BYTES)),
      cipher.final(),
    ])
    const [number, units, assetId, date] = STORED.parse(JSON.parse(text.toString()))
    const terms = { invoiceNumber: number, units: BigInt(units), assetId, dueDate: date, key }
    const isId = /^(?:hidden:.+|0x[\da-f]{40})$/.test(assetId)
    return isId && terms.units > 0n && debtOf(group, terms) === debt ? terms : undefined
  } catch {
    // The key is wrong, or the creditor has encrypted something other than terms.
    return undefined
  }
}

/**
 * Decrypts the terms of an invoice. The key comes from a copy on the chain that is encrypted for this member, or else
 * from the invoice document. `isKept` is true if this member has stored that copy itself, so that no other member can
 * take it away.
 */
export async function findTerms(
  group: Group,
  { contract, number, document, debt }: Claim,
): Promise<(OpenedTerms & { readonly isKept: boolean }) | undefined> {
  if (debt === undefined) return undefined
  const [bytes, found] = await group.hidden.at(contract).read({
    signature: 'termsOf(uint256,address[])',
    values: [number, await group.parties.namedAddresses()],
    outputs: ['bytes', 'bytes[]'],
  })
  const sealed = fromHex(String(bytes))
  for (const [at, text] of [found].flat().entries()) {
    const handed = fromHex(String(text))
    if (handed.length !== HANDED_BYTES) continue
    for (const viewingKey of group.keys.viewingKeys().values()) {
      const terms = openTerms(group, { debt, sealed, key: takeSecret(handed, viewingKey) })
      if (terms !== undefined) return { ...terms, isKept: at % 2 === 0 }
    }
  }
  const content = await findContent(group, document).catch(unlessRefused)
  const terms = content && openTerms(group, { debt, sealed, key: keyOf(content.salt, sealed) })
  return terms && { ...terms, isKept: false }
}

/** Like {@link findTerms}, but cached and without `isKept`. It is for callers that only show the invoice's terms. */
export async function knownTerms(group: Group, claim: Claim): Promise<OpenedTerms | undefined> {
  const opened = group.invoices.terms
  // The cache key includes the hash of the invoice's terms, because after the chain is restored from a backup, the same
  // receivable number can belong to another invoice.
  const name = `${claim.number} ${claim.debt}`
  const terms = opened.get(name) ?? (await findTerms(group, claim))
  if (terms !== undefined) opened.set(name, terms)
  return terms
}

/**
 * Encrypts the key that decrypts an invoice's terms for this member's viewing key, so that it can be stored on the
 * chain. Also returns that viewing key.
 */
export async function keptKey(
  group: Group,
  key: Uint8Array,
): Promise<{ readonly handed: Uint8Array; readonly viewingKey: Uint8Array }> {
  const viewingKey = await group.keys.firstViewingKey()
  return { handed: handSecret(key, publicViewingKey(viewingKey)), viewingKey }
}
