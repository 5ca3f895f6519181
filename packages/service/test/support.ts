import { systemClock, systemTimers } from '@bcos-ts/common'
import { httpTransport, NoConnectionError, type Transport } from '@bcos-ts/sdk/internal'
import { expect } from 'vitest'
import type { ServiceInit } from '../src/index.ts'
import type { Api, Kind, Operation, ServiceClient } from '../src/internal.ts'
import { GROUP as group } from './members.ts'

/** Pauses pass quickly. No result depends on them, because an operation counts its tries. */
export const quickTime: NonNullable<NonNullable<ServiceInit['parts']>['time']> = {
  nowMs: () => systemClock.nowMs(),
  after: (delayMs, run) => systemTimers.after(delayMs === 1000 ? 20 : delayMs, run),
}

/** The keys also have the id of this process, because a fixture has those of the process that has recorded it. */
let keys = 0

/** A write that has succeeded. A wait can end first on a slow machine, so the request is repeated. */
export async function write<TKind extends Kind>(
  service: ServiceClient,
  kind: TKind,
  request: Omit<Api[TKind][0], 'group'>,
  key = `key-${process.pid}-${keys++}`,
): Promise<Operation> {
  for (;;) {
    const operation: Operation = await service.call<Kind>(kind, Object({ group, ...request }), {
      key,
    })
    if (operation.outcome !== 'unknown' || operation.state === 'awaitingApproval') return operation
  }
}

export async function expectBalance(
  service: ServiceClient,
  asset: string,
  amount: string,
): Promise<void> {
  const { items } = await service.call('listBalances', { group, asset })
  expect(items.find(({ account }) => account === 'main')?.amount).toBe(amount)
}

/** A link to the node that keeps back the transactions while `isHolding`, as a leader can. */
export class HoldingLink implements Transport {
  isHolding = false
  readonly held: string[] = []
  readonly #node: Transport

  constructor(url: string, token?: string) {
    this.#node = httpTransport({ url, ...(token !== undefined && { token }) })
  }

  async request(method: string, params: readonly unknown[]): Promise<unknown> {
    if (method !== 'sendRawTransaction' || !this.isHolding)
      return this.#node.request(method, params)
    if (!this.held.includes(String(params[1]))) this.held.push(String(params[1]))
    throw new NoConnectionError('the node', 'the answer is lost', { wasSent: true })
  }

  close(): Promise<void> {
    return this.#node.close()
  }
}
