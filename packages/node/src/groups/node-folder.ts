import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { type NodeConfig, parseNodeConfig } from '../config/node-config.ts'
import { readText } from '../node-files.ts'
import { FileGroupRegistry } from './file-registry.ts'

/** The settings of a node and of its groups, for a process that needs no keys. */
export function readNodeFolder(configFile: string): {
  readonly folder: string
  readonly config: NodeConfig
  readonly registry: FileGroupRegistry
} {
  const folder = dirname(resolve(configFile))
  const hasGuomiKey = existsSync(join(folder, 'conf', 'gmnode.key'))
  const config = parseNodeConfig(readText(configFile), configFile, hasGuomiKey)
  const { configPath, dataPath } = config.group
  const folders = { config: resolve(folder, configPath), data: resolve(folder, dataPath) }
  return { folder, config, registry: new FileGroupRegistry(folders, config.rules) }
}
