/**
 * What the extension `ownership` changes in the execution of a transaction (protocol/ownership §4, §5).
 * @module
 */
import { EMPTY_BYTES, toHex, utf8 } from '@bcos-ts/common/internal'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { type Address, EXTENSION_KEYS, type LogEntry } from '@bcos-ts/protocol/internal'
import { SUCCESSOR_EVENT, SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import type { SuccessorCall } from '@bcos-ts/protocol/internal/ports'
import { committedConfig } from './committed-config.ts'
import type { ExecutableTransaction } from './executable.ts'
import type { World } from './world.ts'

const ECRECOVER: Address = '1'.padStart(40, '0')
const ADDRESS_BYTES = 20

/**
 * The key of a retired account is out of use, and a successor account may act in its name. If the
 * transaction is such a call, returns the call to run instead. The signer still pays the gas.
 */
export function successorCallOf(
  { origin, to, value, data }: ExecutableTransaction,
  { native, accounts }: World,
): SuccessorCall | undefined {
  if (to !== SUCCESSORS_ADDRESS || value !== 0n) return undefined
  const call = native.successorCall(origin, data)
  // A frozen signer may not act for a retired account. Its transaction runs as an ordinary one, and
  // so fails.
  return call === undefined || accounts.isFrozen(origin) ? undefined : call
}

/** The log that records for audits which signer has acted for the retired account. */
export function logOfSuccessor(
  { account }: SuccessorCall,
  signer: Address,
  { suite }: World,
): LogEntry {
  const parties = [account, signer].map((one) => encodeAbi(['address'], [one]))
  const topics = [suite.hash(utf8(SUCCESSOR_EVENT)), ...parties]
  return { address: SUCCESSORS_ADDRESS, topics, data: EMPTY_BYTES }
}

/**
 * Runs a precompiled contract of Ethereum. With the extension `ownership`, ECRECOVER finds no
 * signer for a key that is frozen or retired (out of use), so that the permits and orders signed
 * with it are void.
 */
export function runPrecompiled(
  address: Address,
  input: Uint8Array,
  { ethereum, native, tables, accounts }: World,
): Uint8Array | undefined {
  const output = ethereum.run(address, input)
  if (address !== ECRECOVER || output === undefined || output.length === 0) return output
  if (committedConfig(tables, EXTENSION_KEYS.ownership) === undefined) return output
  const signer = toHex(output.subarray(-ADDRESS_BYTES))
  const isVoid = native.retirementOf(signer) !== undefined || accounts.isFrozen(signer)
  return isVoid ? EMPTY_BYTES : output
}
