/** The load of `bcos-ts bench` for chains of other projects. */
import { setTimeout as sleep } from 'node:timers/promises'

export const LOAD = { batch: 50, concurrency: 8, window: 20_000, warmUp: 10_000 } as const

export interface OtherChain {
  readonly urls: readonly string[]
  readonly method: string
  /** Called in order. */
  readonly paramsOf: (index: number) => unknown
  /** Transactions of the load that are in blocks. */
  readonly committed: () => Promise<number>
}

const POLL_MS = 50
const WAIT_MS = 600_000

/** Sends a batch and returns its first result. Throws when a request is refused. */
export async function ask<T = string>(
  url: string,
  method: string,
  ...batch: readonly unknown[]
): Promise<T> {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(batch.map((params, id) => ({ jsonrpc: '2.0', id, method, params }))),
  })
  const answers: { result: T; error?: unknown }[] = [JSON.parse(await response.text())].flat()
  const refused = answers.find(({ error }) => error !== undefined)
  if (refused !== undefined) throw new Error(`${method}: ${JSON.stringify(refused.error)}`)
  return answers[0]!.result
}

/** Repeats a request until it has a result. */
export async function until<T>(
  what: string,
  look: () => Promise<T | false | null>,
  waitMs = 60_000,
): Promise<T> {
  for (const endMs = performance.now() + waitMs; performance.now() < endMs; await sleep(POLL_MS)) {
    const found = await look().catch(() => null)
    if (found !== null && found !== false) return found
  }
  throw new Error(`waited ${waitMs / 1000} s for ${what}`)
}

/** Transactions per second after the warm-up, from the first request to the last block. */
export async function throughputOf(chain: OtherChain, count: number): Promise<number> {
  await send(chain, 0, LOAD.warmUp)
  const tookMs = await send(chain, LOAD.warmUp, count)
  return Math.round((1000 * count) / tookMs)
}

async function send(chain: OtherChain, first: number, count: number): Promise<number> {
  const all = Array.from({ length: count }, (_, index) => chain.paramsOf(first + index))
  let [sent, done] = [0, 0]
  const startMs = performance.now()
  const lane = async (): Promise<void> => {
    while (sent < count) {
      if (sent - done >= LOAD.window) await sleep(POLL_MS)
      else {
        const url = chain.urls[(sent / LOAD.batch) % chain.urls.length]!
        await ask(url, chain.method, ...all.slice(sent, (sent += LOAD.batch)))
      }
    }
  }
  await Promise.all([
    until(
      'the last block',
      async () => (done = (await chain.committed()) - first) >= count,
      WAIT_MS,
    ),
    ...Array.from({ length: LOAD.concurrency }, lane),
  ])
  return performance.now() - startMs
}
