/**
 * Decides whether an uploaded file is a new version of an earlier payment list, begins a new list, or is rejected. A
 * file with exactly the rows of an unfinished batch resumes that batch. A new version replaces the rows whose payments
 * have not begun, and is rejected if it may have changed a paid row. Every other file is a new list, and is rejected if
 * it may be an earlier list or repeats a payment. Only a match in `pairs.ts` marks a row as paid; a mere resemblance
 * can only reject the file.
 * @module
 */
import type { ListStop } from '../api/list-types.ts'
import { refuse } from '../errors.ts'
import { MAIN } from '../host.ts'
import { type BatchRecord, isUnfinished } from './batch-store.ts'
import { compare, type Comparison, likeliest } from './comparison.ts'
import { rejectionOfContinued } from './continued-list.ts'
import { RECENT_MS, SAME_DAY_MS } from './entries.ts'
import type { History } from './history.ts'
import { continuesLegacyList } from './legacy/matching.ts'
import { ID_LENGTH, type ListName } from './listed-file.ts'
import { rejectionOfNew } from './new-list.ts'

export interface Decision {
  /** The payment list of which the uploaded file is a new version, or which it begins. */
  readonly list: Comparison
  readonly resumed?: BatchRecord | undefined
  readonly stop?: ListStop | undefined
}

/**
 * Decides which payment list the uploaded file belongs to, and whether it is rejected. Throws `SERVICE_INVALID_REQUEST`
 * if `--continue` names no list of which the file can be a version.
 */
export async function decide(history: History): Promise<Decision> {
  const { file } = history
  const own = await compare(
    file,
    await history.withBareKeys(await history.read(await namedList(history))),
  )
  const isNamed = own.batch !== ''
  const isRelated = own.sharedCount + own.missing.length + own.earlierBatches.length > 0
  if (file.continued !== undefined || (isNamed && isRelated)) return continueList(history, own)
  const others: Comparison[] = []
  for (const name of await history.candidates())
    if (name.id !== own.id) others.push(await compare(file, await history.read(name)))
  const same = isNamed
    ? undefined
    : likeliest([...others, own].filter((list) => isContinuedByName(history, list)))
  if (same !== undefined)
    return continueList(
      history,
      same === own ? own : await compare(file, await history.withBareKeys(same)),
    )
  const begun = others.filter(({ payments, waiting }) => payments.length + waiting.length > 0)
  return { list: own, stop: await rejectionOfNew(history, own, begun) }
}

async function namedList(history: History): Promise<ListName> {
  const { own, continued, account = MAIN } = history.file
  const id = continued?.slice(0, ID_LENGTH) ?? own.id
  if (id === own.id) return own
  const list = (await history.find(id)) ?? refuse('noListToContinue')
  if (list.account !== account) refuse('listOfOtherAccount', { account: list.account })
  if (own.batch !== '' && own.batch !== list.batch) refuse('listOfOtherName')
  return list
}

/**
 * Whether a file that was uploaded without `--batch` and `--continue` is a new version of this payment list, judged by
 * shared rows, the file name and the list's age.
 */
function isContinuedByName({ file, nowMs }: History, list: Comparison): boolean {
  const ageMs = nowMs - list.lastMs
  if (list.sharedCount === 0) return false
  if (list.last === undefined) return continuesLegacyList(list.pairs.keys(), ageMs)
  if (list.last.file !== file.name) return false
  const isInterrupted = list.accepted !== undefined && (list.isIncomplete || list.isUnreported)
  return list.batches.some(isUnfinished) || ageMs < (isInterrupted ? RECENT_MS : SAME_DAY_MS)
}

async function continueList(history: History, list: Comparison): Promise<Decision> {
  const { contentDigest, name, continued } = history.file
  const resumed = list.earlierBatches.find(
    (batch) =>
      batch.edition === contentDigest &&
      (continued !== undefined || batch.file === name) &&
      (batch.state === 'awaitingApproval' || batch.state === 'running'),
  )
  return resumed === undefined
    ? { list, stop: await rejectionOfContinued(history, list) }
    : { list, resumed }
}
