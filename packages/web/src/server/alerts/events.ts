/**
 * Reads the events of contracts for an alert from the index of the node.
 * @module
 */
import type { ChainIndex, IndexedEvent } from '@bcos-ts/protocol/ports'
import type { NodeProxy } from '../node-proxy.ts'
import { eventText, type Language } from './texts.ts'
import { DETAILS_LENGTH_MAX, type News } from './webhook.ts'

const PAGE = 100

/** Empty members match everything. */
export interface ChosenEvent {
  readonly group: number
  readonly contract: string
  readonly name: string
}

/** The block after the latest one. Throws the errors of the index, also for a filter that it refuses. */
export function firstEventBlock(node: NodeProxy, chosen: ChosenEvent): Promise<number> {
  return withIndex(node, chosen.group, async (index) => {
    const { latestBlock } = await index.status()
    await index.events({ ...filterOf(chosen), fromBlock: latestBlock + 1 })
    return latestBlock + 1
  })
}

/** Takes the events of whole blocks. */
export async function readEvents(
  node: NodeProxy,
  chosen: ChosenEvent,
  { nextBlock, language }: { readonly nextBlock: number; readonly language: Language },
): Promise<{ news: readonly News[]; nextBlock: number; hasMore: boolean }> {
  const { group } = chosen
  const { events, ...rest } = await withIndex(node, group, (index) =>
    nextEvents(index, chosen, nextBlock),
  )
  const news = events.map(shortened).map((event): News => ({
    id: `${group}-${event.blockNumber}-${event.transactionIndex}-${event.logIndex}`,
    kind: 'event',
    state: 'once',
    text: eventText(language, group, event),
    details: { group, ...event },
  }))
  return { news, ...rest }
}

async function withIndex<T>(
  node: NodeProxy,
  groupId: number,
  ask: (index: ChainIndex) => Promise<T>,
): Promise<T> {
  const client = node.client(groupId)
  try {
    return await ask(client.index)
  } finally {
    await client.close()
  }
}

function filterOf({ contract, name }: ChosenEvent): {
  contract: string | undefined
  event: string | undefined
} {
  return { contract: contract || undefined, event: name || undefined }
}

/** The position is a block and no cursor, so that it stays valid when the index is rebuilt. */
async function nextEvents(
  index: ChainIndex,
  chosen: ChosenEvent,
  fromBlock: number,
): Promise<{ events: readonly IndexedEvent[]; nextBlock: number; hasMore: boolean }> {
  const found: IndexedEvent[] = []
  for (let cursor: string | undefined; ;) {
    const page = await index.events({
      ...filterOf(chosen),
      fromBlock,
      cursor,
      order: 'oldest',
      limit: PAGE,
    })
    found.push(...page.items)
    if (page.next === null)
      return {
        events: found,
        nextBlock: Math.max(fromBlock, page.indexedBlock + 1),
        hasMore: false,
      }
    const nextBlock = found.at(-1)?.blockNumber ?? fromBlock
    const events = found.filter(({ blockNumber }) => blockNumber < nextBlock)
    if (events.length > 0) return { events, nextBlock, hasMore: true }
    cursor = page.next
  }
}

function shortened(event: IndexedEvent): IndexedEvent & { readonly isShortened?: true } {
  if (JSON.stringify(event).length <= DETAILS_LENGTH_MAX) return event
  return {
    ...event,
    event: event.event?.slice(0, 100) ?? null,
    data: '0x',
    arguments: null,
    isShortened: true,
  }
}
