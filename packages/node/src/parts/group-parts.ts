import { dirname } from 'node:path'
/**
 * Chooses the parts of one group: the built-in ones, those of a module, or functions of the program.
 * @module
 */
import { embeddedEngineOf } from '@bcos-ts/chain-data/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { StorageEngine } from '@bcos-ts/protocol/ports'
import { levelEngine, rocksEngine } from '@bcos-ts/storage-crud/internal/level'
import type { ChainContracts } from '../chain-crypto.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import { InvalidPartsError } from '../errors.ts'
import { BUILT_IN_ENGINES } from './built-in-engines.ts'
import { databaseEngine } from './database-storage.ts'
import type { EnginePart, Parts } from './define-parts.ts'
import { firstNodeId } from './first-node-id.ts'
import { type LoadedParts, nameOfModule } from './load-parts.ts'
import type { ReplaceableParts } from './replaceable-parts.ts'

/** What a program has given to its node. */
export interface GivenParts extends ReplaceableParts {
  readonly parts?: LoadedParts | undefined
  readonly contracts?: ChainContracts
  readonly self?: NodeId
}

/** The parts of one group. */
export interface GroupParts {
  readonly storage: StorageEngine
  /** Where the storage comes from. `folder`: an engine of the node or of a module, which gets a folder. */
  readonly storageKind: 'folder' | 'server' | 'function'
  readonly engine: EnginePart
  readonly virtualMachine: Parts['virtualMachine']
  readonly voteStore: ReplaceableParts['voteStore']
  /** The parts that the program has given as functions, which no other thread can have. */
  readonly functions: readonly string[]
}

/** Throws `NODE_INVALID_PARTS` for a part that is given twice, and when the engine of the genesis file is missing. */
export function groupPartsOf(settings: GroupSettings, given: GivenParts): GroupParts {
  const { parts, contracts } = given
  const functions: string[] = (
    ['storage', 'engine', 'virtualMachine', 'voteStore'] as const
  ).filter((name) => given[name] !== undefined)
  if (contracts !== undefined && contracts.laneEntry === undefined) functions.push('contracts')
  if (parts !== undefined) {
    const hasOtherContracts = (parts.contracts ?? []).some(
      (one) => contracts !== undefined && contracts.custom?.includes(one) !== true,
    )
    const twice = hasOtherContracts
      ? 'contracts'
      : functions.find((name) => Reflect.get(parts, name) !== undefined)
    if (twice !== undefined) {
      throw new InvalidPartsError(
        nameOfModule(parts.module),
        `the program also passes "${twice}" as an option; remove one of them`,
      )
    }
  }
  return {
    ...storageOf(settings, given),
    engine: engineOf(settings, given),
    virtualMachine: given.virtualMachine ?? parts?.virtualMachine,
    voteStore: given.voteStore,
    functions,
  }
}

function storageOf(
  settings: GroupSettings,
  { storage, parts, self = '' }: GivenParts,
): Pick<GroupParts, 'storage' | 'storageKind'> {
  const { database } = settings.config.storage
  const { groupId, rules } = settings.genesis
  if (storage !== undefined) {
    return { storageKind: 'function', storage: { name: 'function', open: () => storage(settings) } }
  }
  return database === undefined
    ? { storageKind: 'folder', storage: parts?.storage ?? embeddedOf(settings) }
    : {
        storageKind: 'server',
        storage: databaseEngine(database, rules, {
          self: firstNodeId(dirname(settings.settingsFile), self),
          groupId,
        }),
      }
}

function embeddedOf({ config, dataFolder }: GroupSettings): StorageEngine {
  const { engine } = config.storage
  if (engine === undefined) return embeddedEngineOf(dataFolder)
  return engine === 'rocksdb' ? rocksEngine : levelEngine
}

/** The name of the engine that a group runs. */
const engineNameOf = ({ genesis }: GroupSettings): string => genesis.engine ?? genesis.consensusType

function engineOf(settings: GroupSettings, { engine, parts }: GivenParts): EnginePart {
  const { consensusType, groupId } = settings.genesis
  const builtIn = BUILT_IN_ENGINES[consensusType]
  const name = engineNameOf(settings)
  if (engine !== undefined) return { ...builtIn, name, create: engine }
  const found = [parts?.engine, builtIn].find((one) => one?.name === name)
  if (found !== undefined) return found
  const reason = `consensus.engine is "${name}", but this node has no such engine; name its module as parts.module in config.ini, or with --parts`
  throw new InvalidPartsError(`group.${groupId}.genesis`, reason)
}

/** Throws `NODE_INVALID_PARTS` when a node has groups, and none of them would use the engine or storage of its module. */
export function assertUsed(
  parts: LoadedParts | undefined,
  registry: { ids(): readonly number[]; read(groupId: number): GroupSettings },
): void {
  if (parts === undefined || registry.ids().length === 0) return
  const { storage, engine, module } = parts
  const groups = registry.ids().map((id) => registry.read(id))
  if (engine !== undefined && !groups.some((one) => engineNameOf(one) === engine.name)) {
    const remedy = `before the first start, add engine=${engine.name} to [consensus] in group.N.genesis on all members`
    throw new InvalidPartsError(
      nameOfModule(module),
      `no group uses its engine "${engine.name}"; ${remedy}`,
    )
  }
  if (
    storage !== undefined &&
    groups.every(({ config }) => config.storage.database !== undefined)
  ) {
    const reason = `no group uses its storage "${storage.name}", because storage.type names a database server`
    throw new InvalidPartsError(nameOfModule(module), reason)
  }
}
