/**
 * Methods that show the pool.
 * @module
 */
import type { Transaction } from '@bcos-ts/protocol'
import { isHeartbeat } from '@bcos-ts/protocol/internal/ethereum'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
import type { GroupService } from '@bcos-ts/protocol/ports'
import { addressText, quantity } from '../views/format.ts'
import type { Context, Methods } from './context.ts'
import { overLimit } from './errors.ts'
import { readAddress } from './params.ts'
import { hasExtension } from './settings.ts'
import { pendingView } from './views.ts'

/** Maximum number of transactions in an answer of `txpool_content`. */
const CONTENT_MAX = 10_000

export function isListedPending({ chain }: GroupService, transaction: Transaction): boolean {
  return !isHeartbeat(transaction) || !hasExtension(chain)
}

/** Splits the pool into `pending` and `queued`. Transactions after a gap in the nonces of their sender are `queued`. */
function poolParts({ group, suite }: Context, from?: string) {
  const parts = { pending: [] as Transaction[], queued: [] as Transaction[] }
  const next = new Map<string, bigint | undefined>()
  for (const transaction of group.pool.pending()) {
    const sender = transaction.sender(suite) ?? ''
    if ((from ?? sender) !== sender || !isListedPending(group, transaction)) continue
    const nonce = transaction.ethereum?.nonce
    if (nonce !== undefined && !next.has(sender)) next.set(sender, group.pool.nextNonce(sender))
    const isQueued = nonce !== undefined && nonce > (next.get(sender) ?? nonce)
    parts[isQueued ? 'queued' : 'pending'].push(transaction)
  }
  return parts
}

/** The transactions of the pool by sender and nonce. Transactions of 2.x stand under their random nonce. */
function contentOf(context: Context, from?: string) {
  const { suite } = context
  const { pending, queued } = poolParts(context, from)
  if (pending.length + queued.length > CONTENT_MAX) {
    throw overLimit(`more than ${CONTENT_MAX} transactions wait: use txpool_status`)
  }
  const view = (transactions: readonly Transaction[]) => {
    const bySender: Record<string, Record<string, JsonObject>> = {}
    for (const one of transactions) {
      const ofSender = (bySender[addressText(one.sender(suite) ?? '')] ??= {})
      ofSender[String(one.nonce)] = pendingView(one, suite)
    }
    return bySender
  }
  return { pending: view(pending), queued: view(queued) }
}

export const poolMethods: Methods = {
  txpool_status: {
    access: 'node',
    target: 'group',
    run: (context) => {
      const { pending, queued } = poolParts(context)
      return { pending: quantity(pending.length), queued: quantity(queued.length) }
    },
  },
  txpool_content: { access: 'node', target: 'group', run: (context) => contentOf(context) },
  txpool_contentFrom: {
    access: 'node',
    target: 'group',
    run: (context, [given]) => {
      const from = readAddress(given, 'address')
      const { pending, queued } = contentOf(context, from)
      return { pending: pending[addressText(from)] ?? {}, queued: queued[addressText(from)] ?? {} }
    },
  },
}
