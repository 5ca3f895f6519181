import type { Address } from '@bcos-ts/protocol'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import { Contract } from '@bcos-ts/sdk'
import { compileText } from '@bcos-ts/solidity'
import { BENCH_SOURCE } from './contracts.ts'
import type { WorkloadSetup } from './workload-types.ts'

/** Compiles one of the contracts of the workloads, and deploys it. */
export async function deploy(
  name: string,
  { client, accounts, suite }: WorkloadSetup,
): Promise<{ readonly abi: readonly AbiItem[]; readonly address: Address }> {
  const [account] = accounts
  if (account === undefined) throw new RangeError('a bench has an account')
  const { abi, code } = compileText(BENCH_SOURCE, name, suite.name)
  const { address } = await Contract.deploy({ client, account, abi }, code)
  return { abi, address }
}

export function itemOf(abi: readonly AbiItem[], name: string): AbiItem {
  const item = abi.find((one) => one.name === name)
  if (item === undefined) throw new RangeError(`the contract has a function ${name}`)
  return item
}
