/**
 * One organisation with a first and a further node as processes, and the groups `loans` (2) and `bonds` (3).
 * @module
 */
import { join } from 'node:path'
import { reservePorts } from '@bcos-ts/testing/servers'
import { Machine } from './machines.ts'

export interface TwoNodes {
  readonly machine: Machine
  /** The JSON-RPC addresses of the first and of the further node. */
  readonly urls: readonly [string, string]
  /** The further node, as `group assign` takes it. */
  readonly further: string
}

/** `onMachine` receives the machine before it starts, so that the caller can stop it. */
export async function startTwoNodes(
  parent: string,
  onMachine: (machine: Machine) => void,
  flagsOfBonds: readonly string[] = [],
): Promise<TwoNodes> {
  const first = await reservePorts(8)
  const portsOf = (at: number): string => [0, 1, 2, 3].map((one) => first + 4 * at + one).join()
  const network = ['--host', '127.0.0.1', '--ports', portsOf(0)]
  const machine = new Machine(join(parent, 'bank'), undefined, network)
  onMachine(machine)
  await machine.create('bank')
  await machine.do('group', 'create', 'loans', '--documents')
  await machine.do('group', 'create', 'bonds', ...flagsOfBonds)
  await machine.do('add-node', 'alliance', '--ports', portsOf(1))
  const urls = [`http://127.0.0.1:${first + 2}`, `http://127.0.0.1:${first + 6}`] as const
  return { machine, urls, further: `127.0.0.1:${first + 4}` }
}
