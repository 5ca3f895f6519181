/**
 * A regulator asks the index of a node. Each list must equal the model, or say what it lacks.
 * @module
 */
import type { ChainIndex, IndexGap, IndexPage, PageFilter } from '@bcos-ts/protocol/ports'
import type { Books } from './books.ts'
import type { Report } from './findings.ts'
import { TABLE } from './group.ts'
import type { Payment } from './model.ts'
import { type Asset, HIDDEN_ASSETS, PARTIES, PUPPETS } from './plan.ts'
import { type Time, until } from './time.ts'

export interface AuditInit {
  readonly books: Books
  readonly index: ChainIndex
  /** Whether this node has always had its history. Then it has no reason to lack anything. */
  readonly isWhole: boolean
  readonly isLenient: boolean
  /** The rows of a query in the node's database, if it has one. */
  readonly select: ((query: string) => Promise<readonly (readonly unknown[])[]>) | undefined
  readonly time: Time
  readonly report: Report
}

export interface List<T> {
  readonly items: readonly T[]
  readonly gaps: readonly IndexGap[]
}

export async function listOf<T>(
  query: (page: PageFilter) => Promise<IndexPage<T>>,
): Promise<List<T>> {
  const [items, gaps]: [T[], IndexGap[]] = [[], []]
  for (let cursor: string | null | undefined; cursor !== null;) {
    const page = await query({ limit: 37, order: 'oldest', cursor })
    items.push(...page.items)
    gaps.push(...(page.gaps ?? []))
    cursor = page.next
  }
  return { items, gaps }
}

const covers = (gaps: readonly IndexGap[], kind: string, block: number): boolean =>
  gaps.some(
    (gap) =>
      gap.kind === kind &&
      gap.transactionHash === undefined &&
      gap.fromBlock <= block &&
      block <= gap.toBlock,
  )

/** The members of the first list that the second one lacks, each as often as it lacks them. */
function without<T>(
  all: readonly T[],
  others: readonly T[],
  textOf: (one: T) => string,
): readonly T[] {
  const rest = others.map(textOf)
  return all.filter((one) => {
    const index = rest.indexOf(textOf(one))
    return index < 0 || rest.splice(index, 1).length === 0
  })
}

const textOf = ({ transaction, asset, from, to, amount }: Payment): string =>
  `${HIDDEN_ASSETS.some((one) => one === asset) ? 'some' : amount} ${asset} from ${from} to ${to} in ${transaction}`

export async function audit(init: AuditInit): Promise<void> {
  const { books, index, time } = init
  await until(
    time,
    'the index reaches the latest block',
    async () => (await index.status()).indexedBlock >= books.height,
  )
  await auditPayments(init)
  await auditEvents(init)
  await auditRows(init)
}

async function auditPayments(init: AuditInit): Promise<void> {
  const { books, index, isWhole, report } = init
  const { group, model } = books
  const { items, gaps } = await listOf((page) =>
    index.transfers({ ...page, fromBlock: 1, toBlock: books.height }),
  )
  const listed = items.flatMap((one): Payment[] => {
    const name = one.asset === 'cny' ? 'hidden' : (one.asset ?? group.nameOf(one.token))
    const asset = [...books.assets, ...HIDDEN_ASSETS].find((known) => known === name)
    const [from, to] = [group.nameOf(one.from), group.nameOf(one.to)]
    // Code of a token that ran by DELEGATECALL reports the transfers of another token.
    return asset === undefined
      ? []
      : [
          {
            transaction: one.transactionHash,
            block: one.blockNumber,
            asset,
            from,
            to,
            amount: BigInt(one.amount),
          },
        ]
  })
  const marked = new Set(
    gaps.flatMap((gap) => (gap.kind === 'undone' ? (gap.transactionHash ?? []) : [])),
  )
  const isClear = ({ transaction }: Payment): boolean =>
    !marked.has(transaction) && !books.undone.has(transaction)
  const isUnseen = (kind: string, block: number): boolean => !isWhole && covers(gaps, kind, block)
  for (const { hash, blockNumber } of books.entries.map(({ transaction }) => transaction)) {
    const isMarked = marked.has(hash) || isUnseen('undone', blockNumber)
    if (books.undone.get(hash) === 'certain' && !isMarked)
      report('audit', 'undone writes are not marked', hash)
  }
  if (marked.size > 0 && !init.isLenient)
    report('audit', 'a transaction is marked that sealers must refuse')
  const missing = without(model.payments, listed, textOf).filter(
    (one) => isClear(one) && !(one.asset === 'coin' && isUnseen('calls', one.block)),
  )
  for (const one of missing)
    report('audit', `a payment in the asset ${one.asset} is missing`, textOf(one))
  for (const one of without(listed, model.payments, textOf).filter(isClear)) {
    report(
      'audit',
      `a payment in the asset ${one.asset} is listed, but did not happen`,
      textOf(one),
    )
  }
  for (const asset of books.assets) await auditBalances(init, asset)
}

async function auditBalances(
  { books, index, isWhole, report }: AuditInit,
  asset: Asset,
): Promise<void> {
  const { group, model } = books
  const { items, gaps } = await listOf((page) =>
    index.balances({ ...page, token: `0x${group.address(asset)}` }),
  )
  const isLate = (await index.status()).indexedBlock > books.height
  const isExcused = gaps.some(
    (gap) => (!isWhole && gap.kind !== 'negative-balance') || gap.transactionHash !== undefined,
  )
  if (isExcused || isLate || books.undone.size > 0) return
  for (const holder of PARTIES) {
    const listed = BigInt(items.find((one) => group.nameOf(one.holder) === holder)?.amount ?? 0)
    const right = model.balance(asset, holder)
    if (listed !== right)
      report(
        'audit',
        `a balance in the asset ${asset} is wrong`,
        `${holder} has ${right}, not ${listed}`,
      )
  }
}

/** `bank` has published the ABI of the puppet. The other parties run its code. */
async function auditEvents({ books, index, report }: AuditInit): Promise<void> {
  const { items, gaps } = await listOf((page) =>
    index.events({ ...page, event: 'Done', toBlock: books.height }),
  )
  for (const party of PARTIES) {
    const count = books.logs('done', party).length
    const listed = items.filter(
      (one) => books.group.nameOf(one.contract) === party && one.event === 'Done',
    ).length
    const kind = PUPPETS.find((one) => one === party) ?? 'delegated account'
    const isExcused = kind === 'delegated account' && gaps.some((gap) => gap.kind === 'undecoded')
    if (listed === count || (listed < count && isExcused)) continue
    report('audit', `events of a ${kind} are missing`, `${listed} of ${count}`)
  }
}

async function auditRows({
  books,
  index,
  isWhole,
  select,
  time,
  report,
}: AuditInit): Promise<void> {
  const { rows } = books.model
  const { items, gaps } = await listOf((page) =>
    index.rowChanges({ ...page, table: TABLE, toBlock: books.height }),
  )
  const isListed = ({ key, block }: (typeof rows)[number]): boolean =>
    items.some(
      (one) => one.key === key && one.blockNumber === block && one.after?.['note'] === '五元',
    )
  const missing = rows.find(
    (row) => !isListed(row) && (isWhole || !covers(gaps, 'rows', row.block)),
  )
  if (missing !== undefined)
    report('audit', 'a change of a row is missing', `in block ${missing.block}`)
  if (items.length > rows.length) report('audit', 'a change of a row is listed, but did not happen')
  if (select === undefined) return
  const reached = async () =>
    Number((await select('SELECT block_number FROM index_state').catch(() => []))[0]?.[0])
  await until(
    time,
    'the tables for reports reach the latest block',
    async () => (await reached()) >= books.height,
  )
  const changes = await select('SELECT block_number FROM index_rows')
  const blocks = new Set(changes.map(([block]) => Number(block)))
  const lacking = await select(
    "SELECT from_block, to_block FROM index_gaps WHERE kind = 'rows'",
  ).catch(() => [])
  const isKnown = (block: number): boolean =>
    blocks.has(block) || lacking.some(([from, to]) => Number(from) <= block && block <= Number(to))
  if (!rows.every(({ block }) => isKnown(block)))
    report('audit', 'the tables for reports lack a change of a row')
}
