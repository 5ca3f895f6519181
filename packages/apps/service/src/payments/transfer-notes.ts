/**
 * Reads the *note* that makes a payment part of a transfer between groups: the payer's order, the issuer's delivery to
 * the receiver, or its return to the payer (protocol/service §10). The note is encrypted in the same way as a payment's
 * reference text.
 * @module
 */
import { bareHex, equalBytes, fromUtf8Document, recordOf } from '@bcos-ts/common/internal'
import { SealedReference } from '@bcos-ts/privacy/internal'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import type { Payment, ReturnReason, TransferPart } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import type { Group } from '../chain/group.ts'
import { isLinkAccount, linkAt } from '../chain/links.ts'
import type { KnownAsset } from '../chain/names.ts'
import { memberOf } from '../chain/parties.ts'
import type { ReferenceReader } from '../chain/references.ts'
import { REASONS } from '../chain/transfer-texts.ts'
import { fail } from '../errors.ts'

const EXTRA_BYTES_MAX = 65_536
const NAME = String.raw`\P{C}{1,110}`
const ORDER = new RegExp(`^order (${NAME})$`, 'u')
const PAYOUT = new RegExp(`^(delivery|return) (0x[0-9a-f]{64}) (\\w+) (${NAME})?$`, 'u')

const isReason = (text: string): text is ReturnReason => Object.hasOwn(REASONS, text)

function membersIn(extraData: Uint8Array): Readonly<Record<string, unknown>> {
  try {
    return extraData.length > EXTRA_BYTES_MAX
      ? {}
      : recordOf(JSON.parse(fromUtf8Document(extraData)))
  } catch {
    // A payer can write any bytes into `extraData`, so invalid JSON just means that the payment is not part of a transfer
    // between groups.
    return {}
  }
}

/**
 * Reads from a payment's `extraData` what makes it part of a transfer between groups: the address of the link contract,
 * and the encrypted note. Only a direct `transfer` call of the asset counts, because that transaction contains exactly
 * one payment.
 */
export async function sealedNoteOf(
  group: Group,
  payment: IndexedTransfer,
): Promise<{ readonly link: string; readonly sealed: SealedReference | undefined } | undefined> {
  const { transactionHash: hash, token, standard, from, sender } = payment
  if (from !== sender) return undefined
  const { to, input, extraData } =
    (await group.client.getTransactionByHash(hash)) ??
    fail('SERVICE_UNAVAILABLE', `the node lacks the transaction ${hash}`)
  const signature = standard === 'hidden' ? HiddenSignature.transfer : 'transfer(address,uint256)'
  const isDirect =
    bareHex(to) === bareHex(token) &&
    equalBytes(input.subarray(0, 4), selectorOf(signature, group.suite))
  const { link, transfer } = isDirect ? membersIn(extraData) : {}
  if (typeof link !== 'string' || !/^0x[0-9a-f]{40}$/.test(link)) return undefined
  return { link, sealed: SealedReference.ofDigits(typeof transfer === 'string' ? transfer : '') }
}

/**
 * Works out whether a payment is part of a transfer between groups: the payer's order, the issuer's delivery to the
 * receiver, or its return to the payer. Every member recognises an order, but only those who can decrypt its note learn
 * the receiver. A delivery or a return counts only if the issuer has paid it.
 */
export async function partOf(
  scope: Scope,
  references: ReferenceReader,
  transfer: IndexedTransfer,
  { from, to, asset }: Pick<Payment, 'from' | 'to'> & { readonly asset: KnownAsset },
): Promise<TransferPart | undefined> {
  const isOfIssuer = (party: Payment['from']): boolean =>
    isLinkAccount(party) && memberOf(party) === memberOf(asset.issuer)
  const isPayout = isOfIssuer(from)
  const note = isPayout || isOfIssuer(to) ? await sealedNoteOf(scope.group, transfer) : undefined
  const link = note && (await linkAt(scope, note.link))
  if (link?.asset.id !== asset.id || (!isPayout && transfer.to !== link.account)) return undefined
  const found = note?.sealed && (await references.readSealed(note.sealed, transfer, asset))
  const text = found?.opened?.text ?? ''
  const part = isPayout ? payoutIn(text) : orderIn(text, transfer.transactionHash)
  return part && { ...part, link: link.address, group: link.otherGroupName }
}

type Content = Omit<TransferPart, 'link' | 'group'>

const orderIn = (text: string, id: string): Content => ({
  id,
  role: 'order',
  party: ORDER.exec(text)?.[1],
})

function payoutIn(text: string): Content | undefined {
  const [, role, id, reason = '', party] = PAYOUT.exec(text) ?? []
  if (id === undefined) return undefined
  if (role === 'delivery') return { id, role, party }
  return { id, role: 'return', party, reason: isReason(reason) ? reason : undefined }
}
