/**
 * Gives new groups their committee, their contracts and their money, as the guides do.
 * @module
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex } from '@bcos-ts/common'
import type { SuiteName } from '@bcos-ts/crypto'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { compiledContract } from '@bcos-ts/relay'
import { type CompiledContract, Contract, NativeAddress, Tables } from '@bcos-ts/sdk'
import { compileContract, compileText, INCLUDED_FOLDER, sourcesOfFile } from '@bcos-ts/solidity'
import { type Group, type Message, TABLE } from './group.ts'
import type { Network } from './network.ts'
import { membersOf } from './node-files.ts'
import { type AccountName, ACCOUNTS, type Features, MEMBERS } from './plan.ts'

export const SUPPLY = 20_000_000
const SOURCE = readFileSync(join(import.meta.dirname, 'Contracts.sol'), 'utf8')
const SALE = await sourcesOfFile(join(INCLUDED_FOLDER, 'HiddenNftSale.sol'), INCLUDED_FOLDER)
const compiled = new Map<string, CompiledContract>()

/** Compile before the nodes start, because the compiler blocks the thread. */
export function contractOf(name: string, suite: SuiteName): CompiledContract {
  const contract =
    compiled.get(`${name} ${suite}`) ??
    (name === 'HiddenNftSale'
      ? compileContract({ ...SALE, suite })
      : compileText(SOURCE, name, suite))
  compiled.set(`${name} ${suite}`, contract)
  return contract
}

export function contractNames({ groups }: Features): readonly string[] {
  const isSettling = Object.values(groups).some(({ settles }) => settles !== undefined)
  const ofKeys = Object.values(groups).some(({ hasKeys }) => hasKeys) ? ['Titles'] : []
  return [
    'Puppet',
    'Proxy',
    'Wrapped',
    ...ofKeys,
    ...(isSettling ? ['Deeds', 'HiddenNftSale', 'SlowMaker'] : []),
  ]
}

export async function setUpRights(
  group: Group,
  network: Network,
  features: Features,
): Promise<void> {
  const { access, hasEthereum, gasPrice } = features.groups[group.id]
  const members = membersOf(features, group.id)
  const send = (by: readonly AccountName[], message: Message) =>
    Promise.all(by.map((name) => group.client.send(network.account(name), message)))
  const govern = (verb: string, name: AccountName): Message =>
    group.message(NativeAddress.chainGovernance, `${verb}(address)`, group.address(name))
  if (access === 'closed') {
    const accounts = ACCOUNTS.filter((name) => !members.includes(name)).map((name) =>
      group.address(name),
    )
    await send(
      ['member0'],
      group.message(GROUP_MEMBERS_ADDRESS, 'setAccounts(string,string)', accounts.join(), 'write'),
    )
  } else {
    for (const [index, name] of members.entries()) {
      await send(MEMBERS.slice(0, Math.max(1, index)), govern('grantCommitteeMember', name))
    }
  }
  if (access === 'restricted') await send(['member0'], govern('grantOperator', 'bank'))
  if (!hasEthereum) return
  const majority = members.slice(0, Math.floor(members.length / 2) + 1)
  await send(
    majority,
    group.message(BALANCES_ADDRESS, 'grantMinter(address)', group.address('bank')),
  )
  if (gasPrice > 0)
    await send(majority, group.message(BALANCES_ADDRESS, 'setGasPrice(uint256)', gasPrice))
}

/** Deploys a contract with its ABI, and gives the group its name. */
export async function deploy(
  group: Group,
  network: Network,
  { name, contract }: { readonly name: string; readonly contract: CompiledContract },
  args: readonly (string | number | readonly string[])[] = [],
): Promise<void> {
  const user = { client: group.client, account: network.account('bank'), abi: contract.abi }
  group.name(
    name,
    (await Contract.deploy(user, contract.code, args, { publish: { name } })).address,
  )
}

export async function setUpContracts(group: Group, network: Network): Promise<void> {
  const suite = network.suite.name
  const bank = network.account('bank')
  const own = (name: string, source: string, ...args: readonly string[]) =>
    deploy(group, network, { name, contract: contractOf(source, suite) }, args)
  const token = await compiledContract('Token', suite)
  await Promise.all([
    own('puppet', 'Puppet'),
    own('wrapped', 'Wrapped'),
    deploy(group, network, { name: 'token', contract: token }, ['Token', SUPPLY]),
    new Tables(group.client, bank).create(TABLE, 'id', ['note']),
  ])
  const puppet = group.address('puppet')
  // The bytes of EIP-1167.
  const clone = `3d602d80600a3d3981f3363d3d373d3d3d363d73${puppet}5af43d82803e903d91602b57fd5bf3`
  const [{ contractAddress }] = await Promise.all([
    group.client.send(bank, { data: fromHex(clone) }),
    own('proxy', 'Proxy', puppet),
  ])
  group.name('clone', contractAddress)
}
