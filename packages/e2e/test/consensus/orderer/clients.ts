/** Clients in the process of a member, so that no HTTP is measured. Each awaits one operation after the other. */
import { Buffer } from 'node:buffer'
import { randomUUID } from 'node:crypto'
import type { OrdererMember } from '@bcos-ts/consensus/orderer'
import { writeOf } from './key-values.ts'

type Operate = (orderer: OrdererMember<Uint8Array>, index: number) => Promise<unknown>

const OPERATIONS = {
  read: (orderer, index) => orderer.read(() => index),
  'empty value': (orderer) => orderer.order(new Uint8Array()),
  order: (orderer, index) => orderer.order(Buffer.from(writeOf(index))),
  'call with a key': (orderer, index) =>
    orderer.call(Buffer.from(writeOf(index)), { key: randomUUID() }),
} satisfies Record<string, Operate>

export type Operation = keyof typeof OPERATIONS

export interface ClientLoad {
  readonly operation: Operation
  readonly clients: number
  readonly durationMs: number
}

/** Resolves with the number of operations. Those that have begun within the duration are finished. */
export async function runClients(
  orderer: OrdererMember<Uint8Array>,
  { operation, clients, durationMs }: ClientLoad,
): Promise<number> {
  const end = AbortSignal.timeout(durationMs)
  let count = 0
  const client = async (): Promise<void> => {
    while (!end.aborted) await OPERATIONS[operation](orderer, count++)
  }
  await Promise.all(Array.from({ length: clients }, client))
  return count
}
