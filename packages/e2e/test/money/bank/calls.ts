/**
 * Counts how often each function of a native or shipped contract has succeeded, and how often it was refused. It sees the
 * outermost call of each transaction.
 * @module
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { bareHex, toHex } from '@bcos-ts/common/internal'
import { folderOf } from '@bcos-ts/fixtures/packages'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { selectorOf } from '@bcos-ts/protocol/abi'
import type { Books } from './books.ts'

interface AbiParameter {
  readonly type: string
}

export interface AbiItem {
  readonly type?: string
  readonly name?: string
  readonly inputs?: readonly AbiParameter[]
  readonly stateMutability?: string
}

const readJson = (name: string, ...path: readonly string[]) =>
  JSON.parse(readFileSync(join(folderOf(name), ...path), 'utf8'))

export const NATIVE_CONTRACTS: Readonly<
  Record<string, { readonly address?: string; readonly abi: readonly AbiItem[] }>
> = readJson('solidity', 'native', 'native-contracts.json')

export const relayAbiOf = (name: string): readonly AbiItem[] =>
  readJson('relay', 'artifacts', `${name}.json`).abi

/** The signatures of the functions that can change the state. */
export function writingFunctions(abi: readonly AbiItem[]): readonly string[] {
  return abi.flatMap(({ type, name, inputs = [], stateMutability = '' }) =>
    type === 'function' && !['view', 'pure'].includes(stateMutability)
      ? `${name}(${inputs.map((one) => one.type).join()})`
      : [],
  )
}

export const nameOf = (signature: string): string => signature.slice(0, signature.indexOf('('))

/** The shipped contracts that a plan deploys, by their names in a group. */
const DEPLOYED: Readonly<Record<string, readonly [contract: string, readonly string[]]>> = {
  token: ['Token', writingFunctions(relayAbiOf('Token'))],
  bridged: ['BridgedToken', writingFunctions(relayAbiOf('BridgedToken'))],
  messenger: ['Messenger', writingFunctions(relayAbiOf('Messenger'))],
  vault: ['HiddenVault', ['deposit(uint256)', 'withdraw(uint256,bytes,bytes,bytes)']],
  sale: ['HiddenNftSale', ['sell(bytes32,address,uint256)']],
}

/** One text for each transaction, such as `call Token.transfer` or `refused call Token.transfer`. */
export function callsIn({ group, entries }: Books, suite: CryptoSuite): readonly string[] {
  const names = new Map<string, string>()
  const add = (address: string, contract: string, signatures: readonly string[]): void => {
    for (const one of signatures)
      names.set(bareHex(address) + toHex(selectorOf(one, suite)), `${contract}.${nameOf(one)}`)
  }
  for (const [contract, { address, abi }] of Object.entries(NATIVE_CONTRACTS))
    if (address !== undefined) add(address, contract, writingFunctions(abi))
  for (const [name, deployed] of Object.entries(DEPLOYED))
    if (group.has(name)) add(group.address(name), ...deployed)
  return entries.flatMap(({ transaction: { to, input }, receipt: { status, output } }) => {
    const name = names.get(bareHex(to) + toHex(input.subarray(0, 4)))
    // Native contracts of 2.x refuse with a negative number. So they also answer a vote that does not yet decide.
    const isRefused = status !== 0 || (output.length === 32 && output[0] === 0xff)
    return name === undefined ? [] : `${isRefused ? 'refused ' : ''}call ${name}`
  })
}
