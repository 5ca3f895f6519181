/**
 * Reads receipts, payments, offers and documents for an alert from the service of the member.
 * @module
 */
import type { Message, ServiceClient } from '@bcos-ts/service/internal'
import { UsageError } from '@bcos-ts/shell/internal'
import { businessText } from './business-texts.ts'
import { gapNews } from './gap.ts'
import type { Language } from './texts.ts'
import { DETAILS_LENGTH_MAX, type News, type Webhook } from './webhook.ts'

export type BusinessKind = Message['kind']

export interface ChosenBusiness {
  readonly group: number
  readonly kinds: readonly BusinessKind[]
  /** Whether a chat robot gets amounts and the names of documents. The format JSON always has them. */
  readonly showsAmounts: boolean
}

/** The position in the messages of the service that follows the waiting ones. */
export interface BusinessPosition {
  /** The cursor in the messages of the service. Without one, the reading starts now. */
  cursor?: string | undefined
  /** The whole cursor with its stamp, which a stored position can have. It counts only if `cursor` is its part before the stamp. */
  stampedCursor?: string | undefined
}

interface Reader extends Pick<Webhook, 'format'>, BusinessPosition {
  readonly language: Language
}

/** Reads the next page of the service's messages for an alert. Throws `CLI_USAGE` without a service, and the errors of the service. */
export async function readBusiness(
  service: ServiceClient | undefined,
  { group, kinds, showsAmounts }: ChosenBusiness,
  { format, language, cursor = 'now', stampedCursor = '' }: Reader,
): Promise<{ news: readonly News[]; position: BusinessPosition }> {
  if (service === undefined)
    throw new UsageError(kinds.join(', '), 'start the console with the folder of the organisation')
  const from = stampedCursor.startsWith(`${cursor}_`) ? stampedCursor : cursor
  const page = await service.call('listMessages', { group: String(group), cursor: from })
  const { items, next, gaps = [] } = page
  const news = items
    .filter(({ kind }) => kinds.includes(kind))
    .map((message): News => ({
      id: message.id,
      kind: message.kind,
      state: 'once',
      text: businessText(language, message, format === 'json' || showsAmounts),
      details: format === 'json' ? { group, ...detailsOf(message) } : {},
    }))
  return {
    news: [...gapNews(gaps, group, from, language), ...news],
    position: { cursor: next, stampedCursor: undefined },
  }
}

/** The details of a message for a webhook. If they are too long, the values of a contract call are left out: only those can be long. */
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
