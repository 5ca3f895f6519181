import type { Client } from '../client/client.ts'
import { address0x } from '../client/hex.ts'
import { Documents, type ListedDocument } from '../documents/documents.ts'
import type { ReportRow } from './audit.ts'
import { type Organisation, ownersIn } from './names.ts'
import { type Question, transactionFilter } from './question.ts'

const PAGE = 100

const timeOf = (ms: number | undefined): string =>
  ms === undefined ? '' : (new Date(ms).toJSON() ?? String(ms))

/** One row for each recipient of each document, by default the oldest first. It reads the state, so it needs no index and has no gaps. */
export async function* documentRows(
  client: Client,
  organisations: readonly Organisation[],
  question: Pick<Question, 'accounts' | 'since' | 'until'> & {
    readonly order?: 'newest' | 'oldest'
  } = {},
): AsyncIterable<readonly ReportRow[]> {
  const { fromTime = 0, toTime = Infinity } = transactionFilter(question)
  const accounts =
    question.accounts && new Set(question.accounts.map((one) => address0x(one).toLowerCase()))
  const owners = ownersIn(organisations, client.groupId)
  const isAsked = ({ sentMs, sender, account, recipients }: ListedDocument): boolean =>
    sentMs >= fromTime &&
    sentMs <= toTime &&
    [sender, account, ...recipients.map(({ member }) => member)].some(
      (one) => accounts?.has(one) !== false,
    )
  const rowsOf = (document: ListedDocument): readonly ReportRow[] =>
    document.recipients.map(
      ({ member, status, block, isRegulator, wrongFrom = '', note = '' }) => ({
        time: timeOf(document.sentMs),
        block: String(document.block),
        document: document.id,
        hash: document.hash,
        from: document.sender,
        from_organisation: owners.get(document.sender)?.organisation ?? '',
        sender: document.account,
        to: member,
        to_organisation: owners.get(member)?.organisation ?? '',
        is_regulator: String(isRegulator),
        status,
        status_block: String(block),
        wrong_from: wrongFrom,
        space: String(document.space),
        expires: timeOf(document.expiresMs),
        erased_block: String(document.erasedBlock ?? ''),
        note,
        erasure: document.erasure ?? '',
        retained_until: timeOf(document.retainedUntilMs),
      }),
    )
  const documents = new Documents({ client })
  const count = ((await documents.list({ limit: 1 }))[0]?.position ?? -1) + 1
  const isNewest = question.order === 'newest'
  for (let done = 0; done < count; done += PAGE) {
    const limit = Math.min(PAGE, count - done)
    const page = await documents.list({ before: isNewest ? count - done : done + limit, limit })
    yield (isNewest ? page : page.toReversed()).filter(isAsked).flatMap(rowsOf)
  }
}
