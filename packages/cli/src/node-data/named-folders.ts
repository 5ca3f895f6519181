import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { readNodeFolder } from '@bcos-ts/node/internal'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'

/** The folders of the node or the organisation that a path of a command line names; none for other paths. */
export function foldersOfNode(path: string): readonly string[] {
  const isConfig = basename(path).endsWith('.ini')
  const file = isConfig ? path : join(nodeFolderOf(path), 'config.ini')
  if (!existsSync(file)) return []
  const top = isConfig ? dirname(path) : path
  try {
    const { folder, config } = readNodeFolder(file)
    const { group, certificates, log } = config
    const named = [group.dataPath, group.configPath, certificates.path, log.path]
    return [top, ...named.map((one) => resolve(folder, one))]
  } catch (error) {
    // The command itself reports what is wrong with the file.
    if (!isBcosError(error)) throw error
    return [top]
  }
}
