import { existsSync } from 'node:fs'
import type { Terminal } from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import { isBusiness } from './command-list.ts'

/** The commands that write nothing for the node. What they create in the current folder, such as keys, belongs to their user. */
const CLIENTS: ReadonlySet<string> = new Set(['console', 'compile', 'account'])

/** When root runs a command: returns a function that gives new files in the folders of the named nodes to the owners of those folders. */
export async function guardOwners(
  command: Command,
  terminal: Terminal,
): Promise<(() => void) | undefined> {
  const isClient = [command, command.parent].some((one) => CLIENTS.has(one?.name() ?? ''))
  // `run-service` is not guarded here, because the agent that starts it restores the owners of its files.
  if (command.name() === 'run-service') return undefined
  // `account open` is guarded although it is a client command, because the service then writes into the folder of its member.
  if (process.geteuid?.() !== 0 || (isClient && command.name() !== 'open')) return undefined
  const given: readonly unknown[] = [command.processedArgs, Object.values(command.opts())].flat(2)
  const paths = given.filter((one): one is string => typeof one === 'string' && existsSync(one))
  if (paths.length === 0) return undefined
  const { keepOwners } = await import('@bcos-ts/shell/internal/client')
  return keepOwners(await writtenFolders(command, paths), (text) =>
    terminal.say(`warning: ${text}`),
  )
}

async function writtenFolders(command: Command, paths: readonly string[]): Promise<string[]> {
  // The service writes only into the folder of its member, so its commands need not load the code of the node.
  if (isBusiness(command)) {
    const { organisationOf } = await import('./organisation-of.ts')
    return paths.flatMap((path) => organisationOf(path) ?? [])
  }
  const { foldersOfNode } = await import('./node-data/named-folders.ts')
  return paths.flatMap(foldersOfNode)
}
