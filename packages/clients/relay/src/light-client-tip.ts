/**
 * Reads the state of the light client at one end of a channel: its newest verified block, and when it expires.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import { TRUST_ABI } from './abi.ts'
import type { ChainPort } from './chain-port.ts'
import type { TargetPort } from './target-port.ts'

/** The zero address, used as the light client of an end that only sends. No proof is accepted with it. */
export const NO_CLIENT: Address = '00'.repeat(20)

const READS_MAX = 10
const DATE_MAX = 8.64e15

interface ClientPlace {
  readonly port: TargetPort
  readonly client: Address
}

/** The newest block that a light client has verified. */
export interface Tip {
  readonly height: number
  readonly hash: string
}

export interface Trust {
  readonly needsQuorum: boolean
  /** When the light client expires unless it gets a newer header, in milliseconds since 1970. */
  readonly expiresAt: number
  /**
   * When to start warning that the light client will expire: after half of its trust period without a header. A running
   * relay sends one each day.
   */
  readonly warnsAt: number
}

/**
 * Reads the newest block that a light client has verified. Returns `undefined` if the address is not a light client.
 */
export async function tipOf({ port, client }: ClientPlace): Promise<Tip | undefined> {
  if (client === NO_CLIENT) return undefined
  const reader = port.lightClient(client)
  const found = await unlessRefused(
    readTogether(
      async () => Number((await reader.call('height'))[0]),
      async () => (await reader.call('hash'))[0],
    ),
  )
  return found && { height: found[0], hash: found[1] }
}

export async function hasBlock({ client }: ChainPort, { height, hash }: Tip): Promise<boolean> {
  if (height > (await client.getBlockNumber())) return false
  return (await client.getBlockHashByNumber(height)) === hash
}

/** Reads a light client's trust level and expiry. Returns `undefined` for version 1 of that contract, which never expires. */
export async function trustOf({ port, client }: ClientPlace): Promise<Trust | undefined> {
  if (client === NO_CLIENT) return undefined
  const reader = port.reader(client, TRUST_ABI)
  const names = ['needsQuorum', 'expiresAt', 'trustMs']
  const found = await unlessRefused(Promise.all(names.map((name) => reader.call(name))))
  if (found === undefined) return undefined
  const [needsQuorum, expiresAt, periodMs] = found.flat()
  return {
    needsQuorum: needsQuorum === true,
    expiresAt: Number(expiresAt),
    warnsAt: Number(expiresAt) - Number(periodMs) / 2,
  }
}

/**
 * Reads a counter and a value that changes with it as a consistent pair, retrying if a relay advances them between the
 * reads. Returns `undefined` if the counter changes during every attempt.
 */
export async function readTogether<T>(
  readCount: () => Promise<number>,
  readValue: () => Promise<T>,
): Promise<readonly [number, T] | undefined> {
  let count = await readCount()
  for (let reads = 0; reads < READS_MAX; reads++) {
    const [before, value] = [count, await readValue()]
    count = await readCount()
    if (count === before) return [count, value]
  }
  return undefined
}

/**
 * Awaits a contract call, and returns `undefined` if the contract rejects it, as when it lacks the function. Failures
 * of the node are rethrown, because they say nothing about the contract.
 */
export async function unlessRefused<T>(reading: Promise<T>): Promise<T | undefined> {
  try {
    return await reading
  } catch (error) {
    if (isBcosError(error, 'SDK_CALL_FAILED') || isBcosError(error, 'PROTOCOL_INVALID_ABI')) {
      return undefined
    }
    // Ethereum nodes have no standard error code for a revert, so match the message.
    if (isBcosError(error, 'SDK_RPC_ERROR') && /revert/i.test(error.message)) return undefined
    throw error
  }
}

export function dateOf(ms: number): string {
  return new Date(Math.min(ms, DATE_MAX)).toISOString()
}
