/**
 * Reads receipts, payments, offers and documents for an alert from the service of the member.
 * @module
 */
import type { Message, ServiceClient } from '@bcos-ts/service/internal'
import { UsageError } from '@bcos-ts/shell'
import { businessText } from './business-texts.ts'
import type { Language } from './texts.ts'
import { DETAILS_LENGTH_MAX, type News, type Webhook } from './webhook.ts'

export const BUSINESS_KINDS = [
  'receipt',
  'payment',
  'redemption',
  'offer',
  'document',
  'receivable',
] as const

export interface ChosenBusiness {
  readonly group: number
  readonly kinds: readonly Message['kind'][]
  /** Whether a chat robot gets amounts and the names of documents. The format JSON always has them. */
  readonly showsAmounts: boolean
}

interface Reader extends Pick<Webhook, 'format'> {
  readonly language: Language
  /** Without one, the reading starts now. */
  readonly cursor?: string | undefined
}

/** Takes the next page. Throws `CLI_USAGE` without a service, and the errors of the service. */
export async function readBusiness(
  service: ServiceClient | undefined,
  { group, kinds, showsAmounts }: ChosenBusiness,
  { format, language, cursor = 'now' }: Reader,
): Promise<{ news: readonly News[]; cursor: string }> {
  if (service === undefined)
    throw new UsageError(kinds.join(', '), 'start the console with the folder of the organisation')
  const { items, next } = await service.call('listMessages', { group: String(group), cursor })
  const news = items
    .filter(({ kind }) => kinds.includes(kind))
    .map((message): News => ({
      id: message.id,
      kind: message.kind,
      state: 'once',
      text: businessText(language, message, format === 'json' || showsAmounts),
      details: format === 'json' ? { group, ...detailsOf(message) } : {},
    }))
  return { news, cursor: next }
}

/** Only the values of a contract can be long. */
function detailsOf({ operation, payment, offer, document, receivable, buyer }: Message): object {
  if (operation === undefined || JSON.stringify(operation).length <= DETAILS_LENGTH_MAX)
    return { operation, payment, offer, document, receivable, buyer }
  const { terms, result, problem } = operation
  return {
    operation: {
      ...operation,
      terms: { ...terms, arguments: undefined },
      result: result && { ...result, values: undefined },
      problem: problem && { ...problem, message: problem.message.slice(0, 1000) },
    },
    isShortened: true,
  }
}
