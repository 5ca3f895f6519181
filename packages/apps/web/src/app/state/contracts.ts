/**
 * What is known about the contract at an address, and values as text.
 * @module
 */
import { type Clock, monotonicClock } from '@bcos-ts/common/internal'
import { TOKEN_ABIS } from '@bcos-ts/protocol/internal/abi'
import type { ContractRegistration } from '@bcos-ts/protocol/internal/ports'
import type { AnyAbi, Client } from '@bcos-ts/sdk'
import { useEffect, useState } from 'preact/hooks'
import { isFailedRequest } from '../net/node-errors.ts'
import { type Chain, useChain } from './chain.ts'
import { keptContracts } from './kept-contracts.ts'

const OBJECT = /^0x0{34}(?!00)[0-9a-f]{6}$/
const FIRST_OBJECT = 0x1_0000
const NATIVE = /^0x0{36}[1-9a-f][0-9a-f]{3}$/
/** While a page shows an address, it is looked up again after these times: one for an unknown contract, and one for a known one. */
const UNKNOWN_MS = 4000
const KNOWN_MS = 60_000
const CACHED_MAX = 2000

export interface KnownContract {
  /** The contract's address: `0x` and 40 digits. */
  readonly address: string
  /** The contract's name. A token that nobody has registered has none. Anybody can choose any name. */
  readonly name: string | undefined
  readonly abi: AnyAbi
  /** Where the name and the ABI come from. */
  readonly origin: 'native' | 'registered' | 'browser' | 'token'
  readonly registration?: ContractRegistration | undefined
}

interface Entry {
  found: KnownContract | undefined
  /** Why the last question has no answer. */
  failure?: Error | undefined
  dueMs: number
  readonly listeners: Set<() => void>
}

const entries = new Map<string, Entry>()

function entryOf({ groupId }: Pick<Chain, 'groupId'>, address: string): Entry {
  const key = `${groupId}:${address}`
  if (entries.size > CACHED_MAX && !entries.has(key)) {
    for (const [old, { listeners }] of entries) if (listeners.size === 0) entries.delete(old)
  }
  const entry = entries.get(key) ?? { found: undefined, dueMs: 0, listeners: new Set() }
  entries.set(key, entry)
  return entry
}

/**
 * The contract at an address: a native one, a registered one, one of this browser, or a standard token. The component is
 * rendered again when the answer of the index arrives. Questions of the same moment travel in one request.
 */
export function useContract(
  given: string,
  clock: Clock = monotonicClock,
): KnownContract | undefined {
  const chain = useChain()
  const address = given.toLowerCase()
  const entry = entryOf(chain, address)
  const [, setTurn] = useState(0)
  const shown = entry.found
  useEffect(() => {
    const listener = (): void => setTurn((before) => before + 1)
    entry.listeners.add(listener)
    if (entry.found !== shown) listener()
    return () => entry.listeners.delete(listener)
  }, [entry])
  useEffect(() => {
    if (clock.nowMs() >= entry.dueMs) void refreshContract(chain, address, clock)
  })
  return contractAt(chain, address)
}

/** The number, from 1 on, of the table, row or condition object that has this address while its block runs; 0 for other addresses. */
export function objectNumber(address: string): number {
  return OBJECT.test(address) ? Number(address) - FIRST_OBJECT : 0
}

/** Looks the contract at an address up again, such as after a registration. */
export async function refreshContract(
  chain: Chain,
  address: string,
  clock: Clock = monotonicClock,
): Promise<void> {
  const entry = entryOf(chain, address)
  entry.dueMs = Infinity
  try {
    entry.found = await lookUp(chain.client, address)
    entry.failure = undefined
  } catch (error) {
    // A node without an index refuses. Pages then show what this browser knows.
    entry.failure = isFailedRequest(error) ? error : undefined
  }
  const isFinal =
    entry.failure === undefined && entry.found !== undefined && entry.found.origin !== 'token'
  entry.dueMs = clock.nowMs() + (isFinal ? KNOWN_MS : UNKNOWN_MS)
  for (const listener of entry.listeners) listener()
}

/** Like `refreshContract`, but throws when the request fails. It is for a page that would otherwise say that nothing is known about the contract. */
export async function loadContract(chain: Chain, address: string): Promise<void> {
  await refreshContract(chain, address)
  const { failure } = entryOf(chain, address)
  if (failure !== undefined) throw failure
}

function contractAt(chain: Chain, address: string): KnownContract | undefined {
  const { found } = entryOf(chain, address)
  if (found?.origin === 'native' || found?.registration?.isByDeployer === true) return found
  // A name and ABI that this browser keeps win over published ones: the user's own choice counts more than that of a stranger.
  const kept = keptContracts(chain).find((one) => one.address === address)
  return kept === undefined ? found : { ...found, ...kept, origin: 'browser' }
}

async function lookUp(client: Client, address: string): Promise<KnownContract | undefined> {
  if (!/^0x[0-9a-f]{40}$/.test(address)) return undefined
  if (NATIVE.test(address) || objectNumber(address) > 0) return nativeContract(address)
  const { registration, token, creation, ...known } = await client.index.address({ address })
  const ofProxy = known.proxy?.abi ?? []
  const abi = ofProxy.length > 0 ? ofProxy : known.abi
  const standard = token?.standard
  // A registration counts only for a contract: the CNS accepts any address, so a member could give a name to the account of another.
  const isContract = async () => creation !== null || (await client.getCode(address)).length > 0
  if (registration !== null && abi !== null && (await isContract())) {
    return { address, name: registration.name, abi, origin: 'registered', registration }
  }
  if (ofProxy.length > 0) return { address, name: undefined, abi: ofProxy, origin: 'token' }
  return standard && { address, name: undefined, abi: TOKEN_ABIS[standard], origin: 'token' }
}

async function nativeContract(address: string): Promise<KnownContract | undefined> {
  const { default: all } = await import('@bcos-ts/solidity/native/native-contracts.json')
  if (objectNumber(address) > 0) {
    const abi: unknown = Object.values(all).flatMap((one): unknown[] =>
      'address' in one ? [] : one.abi,
    )
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- JSON has no literal types
    return { address, name: undefined, abi: abi as AnyAbi, origin: 'native' }
  }
  const [name, found] =
    Object.entries(all).find(([, one]) => 'address' in one && one.address === address) ?? []
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- JSON has no literal types
  return found && { address, name, abi: found.abi as AnyAbi, origin: 'native' }
}
