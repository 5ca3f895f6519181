import { existsSync } from 'node:fs'
import type { Terminal } from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import { isBusiness } from './command-list.ts'

/** They write nothing for the node. What they create in the current folder, such as keys, belongs to their user. */
const CLIENTS: ReadonlySet<string> = new Set(['console', 'compile', 'account'])

/** For root: returns what gives new files in the folders of the nodes that a command names to the owners of these. */
export async function guardOwners(
  command: Command,
  terminal: Terminal,
): Promise<(() => void) | undefined> {
  const isClient = [command, command.parent].some((one) => CLIENTS.has(one?.name() ?? ''))
  // The agent restores the owners for the process of its service.
  if (command.name() === 'run-service') return undefined
  // The service writes into the folder of its member for `account open`.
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
