/**
 * Reads the events of contracts for an alert from the index of the node.
 * @module
 */
import type { ChainIndex, IndexedEvent } from '@bcos-ts/protocol/internal/ports'
import { type Bookmark, bookmarkAfter, continueFrom } from '@bcos-ts/sdk/internal'
import type { NodeProxy } from '../node-proxy.ts'
import { gapNews } from './gap.ts'
import { eventText, type Language } from './texts.ts'
import { DETAILS_LENGTH_MAX, type News } from './webhook.ts'

const PAGE = 100

/** The contract events that an alert reports. Empty members match everything. */
export interface ChosenEvent {
  readonly group: number
  readonly contract: string
  readonly name: string
}

export interface EventPosition {
  /** The first block whose events are not among the messages yet. */
  nextBlock: number
  /** The bookmark of the reading. It counts only if it is at `nextBlock`, because a stored `nextBlock` can be ahead of it. */
  bookmark?: Bookmark
}

const positionOf = (bookmark: Bookmark): EventPosition => ({
  nextBlock: bookmark.nextBlock,
  bookmark,
})

/** The position after the latest block. Throws the errors of the index, also for a filter that it refuses. */
export function firstEventPosition(node: NodeProxy, chosen: ChosenEvent): Promise<EventPosition> {
  return node.withClient(chosen.group, async (client) => {
    const { latestBlock } = await client.index.status()
    await client.index.events({ ...filterOf(chosen), fromBlock: latestBlock + 1 })
    return positionOf(await bookmarkAfter(client, latestBlock))
  })
}

/** Reads the next events of an alert, always those of whole blocks. */
export function readEvents(
  node: NodeProxy,
  chosen: ChosenEvent,
  { nextBlock, bookmark, language }: EventPosition & { readonly language: Language },
): Promise<{ news: readonly News[]; position: EventPosition; hasMore: boolean }> {
  const { group } = chosen
  const from = bookmark?.nextBlock === nextBlock ? bookmark : { nextBlock }
  return node.withClient(group, async (client) => {
    const { fromBlock, gap, idOf, after } = await continueFrom(client, from)
    if (fromBlock === Infinity) return { news: [], position: positionOf(from), hasMore: false }
    const page = await nextEvents(client.index, chosen, fromBlock)
    const news = gapNews([gap], group, String(bookmark?.stamp), language)
    for (const event of page.events.map(shortened)) {
      const { blockNumber: block, transactionIndex, logIndex } = event
      news.push({
        id: await idOf(`${group}-${block}-${transactionIndex}-${logIndex}`, block),
        kind: 'event',
        state: 'once',
        text: eventText(language, group, event),
        details: { group, ...event },
      })
    }
    return { news, position: positionOf(await after(page.nextBlock - 1)), hasMore: page.hasMore }
  })
}

function filterOf({ contract, name }: ChosenEvent) {
  return { contract: contract || undefined, event: name || undefined }
}

/** Reads the events from a block on. The position is a block and no cursor, so that it stays valid when the index is rebuilt. */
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
