import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { messageOf } from '@bcos-ts/common/internal'
import { keepPrivate, makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import type { VersionRules } from '@bcos-ts/protocol'
import { genesisKeysOf } from '@bcos-ts/protocol/internal/groups'
import { parseGenesisFile, parseIni, withKeys } from '@bcos-ts/protocol/internal/ini'
import type { NewGroup } from '@bcos-ts/protocol/internal/ports'
import { genesisText, settingsText, withCppGuard } from '@bcos-ts/protocol/internal/templates'
import { parseGroupConfig } from '../config/group-config.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import { ConfigUnreadableError, InvalidGroupFileError } from '../errors.ts'
import { type NodeFiles, readText } from '../node-files.ts'
import { closestStatus, type GroupStatus } from './group-life.ts'
import { type GroupRegistry, SAFE_RULES, type SafeRules } from './group-registry.ts'

const STATUS_FILE = '.group_status'
const GENESIS_FILE = /^group\.([1-9]\d{0,4})\.genesis$/

/** The text of a new `group.N.ini`. It expects C++ sealers if the settings of group 1 in this folder say so. */
export function settingsOfNewGroup(configFolder: string): string {
  const file = join(configFolder, 'group.1.ini')
  const first = parseIni(existsSync(file) ? readText(file) : '', file)
  return settingsText(undefined, undefined, first.boolean('sync.cpp_members', false))
}

/** The groups of a node's folder. */
export function groupRegistryOf({ folder, config }: NodeFiles, cores?: number): FileGroupRegistry {
  return new FileGroupRegistry(
    {
      config: resolve(folder, config.group.configPath),
      data: resolve(folder, config.group.dataPath),
    },
    config.rules,
    cores,
  )
}

/** Group files of 2.x: `conf/group.N.genesis`, `conf/group.N.ini` and `data/groupN/.group_status`. */
export class FileGroupRegistry implements GroupRegistry {
  readonly #configFolder: string
  readonly #dataFolder: string
  readonly #rules: VersionRules | undefined
  readonly #cores: number | undefined

  /** `rules` are those of the chains' format version, by default 2.9. `cores` is the default number of lanes. */
  constructor(
    folders: { readonly config: string; readonly data: string },
    rules?: VersionRules,
    cores?: number,
  ) {
    this.#configFolder = folders.config
    this.#dataFolder = folders.data
    this.#rules = rules
    this.#cores = cores
  }

  ids(): readonly number[] {
    return listFolder(this.#configFolder)
      .map((name) => Number(GENESIS_FILE.exec(name)?.[1]))
      .filter((id) => !Number.isNaN(id))
      .toSorted((a, b) => a - b)
  }

  has(groupId: number): { readonly genesis: boolean; readonly settings: boolean } {
    const { genesis, settings } = this.#paths(groupId)
    return { genesis: existsSync(genesis), settings: existsSync(settings) }
  }

  /**
   * Denies the other users of the machine access to the data of these groups. Returns the folders that could not be protected. If the
   * common data folder cannot be protected, as in a volume that root owns, the folder of each group is protected instead.
   */
  protectData(groupIds: readonly number[] = this.ids()): readonly string[] {
    const holdsSettings = !relative(this.#dataFolder, this.#configFolder).startsWith('..')
    if (!holdsSettings && keepPrivate(this.#dataFolder)) return []
    return groupIds.map((id) => this.#paths(id).data).filter((folder) => !keepPrivate(folder))
  }

  status(groupId: number): string | undefined {
    const { status } = this.#paths(groupId)
    if (!existsSync(status)) return undefined
    // The file is read as Latin-1, because a damaged character may be invalid UTF-8.
    const text = readFileSync(status, 'latin1').trim()
    const known = closestStatus(text)
    if (known !== undefined && known !== text) replaceFile(status, known)
    return known ?? text
  }

  async setStatus(groupId: number, status: GroupStatus): Promise<void> {
    const paths = this.#paths(groupId)
    this.protectData([groupId])
    makeFolder(paths.data)
    replaceFile(paths.status, status)
  }

  /** Writes the files of a new group. It gets no owner, because the key of another group's owner may have been replaced since. */
  async create(
    group: NewGroup,
    isInUse: (name: SafeRules) => boolean = () => false,
  ): Promise<void> {
    const { genesis, settings } = this.#paths(group.groupId)
    const text = genesisText({ ...group, consensus: 'pbft' })
    const [first] = this.ids()
    const ofFirst = first === undefined ? [] : (this.read(first).genesis.extensions ?? [])
    const rules = SAFE_RULES.filter((name) => isInUse(name) || ofFirst.includes(name))
    const keys = genesisKeysOf(new Set(rules))
    makeFolder(this.#configFolder)
    replaceFile(settings, settingsOfNewGroup(this.#configFolder))
    replaceFile(genesis, withCppGuard(rules.length > 0 ? withKeys(text, 'extensions', keys) : text))
  }

  read(groupId: number): GroupSettings {
    const paths = this.#paths(groupId)
    const file = parseGenesisFile(readText(paths.genesis), paths.genesis, this.#rules)
    if (file.genesis.groupId !== groupId) {
      throw new InvalidGroupFileError(paths.genesis, groupId, file.genesis.groupId)
    }
    const text = existsSync(paths.settings) ? readText(paths.settings) : ''
    return {
      genesis: file.genesis,
      config: parseGroupConfig(text, paths.settings, this.#rules, this.#cores),
      events: { blockRangeMax: file.eventBlockRangeMax, blocksPerPass: file.eventBlocksPerPass },
      settingsFile: paths.settings,
      dataFolder: paths.data,
    }
  }

  #paths(groupId: number) {
    const data = join(this.#dataFolder, `group${groupId}`)
    return {
      genesis: join(this.#configFolder, `group.${groupId}.genesis`),
      settings: join(this.#configFolder, `group.${groupId}.ini`),
      data,
      status: join(data, STATUS_FILE),
    }
  }
}

function listFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
  } catch (error) {
    throw new ConfigUnreadableError(folder, messageOf(error), error)
  }
}
