/**
 * One organisation with a first and a further node as processes, and the groups `loans` (2) and `bonds` (3).
 * @module
 */
import type { TestAlliance } from './fixture.ts'
import type { Machine } from './machines.ts'

export interface TwoNodes {
  readonly machine: Machine
  /** The JSON-RPC addresses of the first and of the further node. */
  readonly urls: readonly [string, string]
  /** The further node, as `group assign` takes it. */
  readonly further: string
}

export async function startTwoNodes(
  alliance: TestAlliance,
  flagsOfBonds: readonly string[] = [],
): Promise<TwoNodes> {
  const machine = alliance.addMachine('bank')
  await machine.create('bank')
  await machine.do('group', 'create', 'loans', '--documents')
  await machine.do('group', 'create', 'bonds', ...flagsOfBonds)
  await machine.do('add-node', 'alliance', '--ports', alliance.portsOf(1).join())
  const urls = [alliance.rpcUrlOf(0), alliance.rpcUrlOf(1)] as const
  return { machine, urls, further: `127.0.0.1:${alliance.portsOf(1)[0]}` }
}
