/**
 * Checks new contracts against the artifacts of their deployed versions.
 * @module
 */
import { readFile } from 'node:fs/promises'
import { parseJsonText, recordOf } from '@bcos-ts/common/internal'
import { systemReasonOf, UnreadableFileError, UsageError } from '@bcos-ts/shell/internal'
import { layoutConflicts } from './compare-layouts.ts'
import { StorageConflictError } from './errors.ts'
import type { StoredVariable } from './storage-layout.ts'

/** A deployed version of a contract. */
export interface Upgrade {
  /** Path of its `NAME.json`, as `writeArtifacts` has written it. */
  readonly from: string
  /** Name of the new version. @default that of the deployed one */
  readonly contract?: string | undefined
}

interface LaidOut {
  readonly contractName: string
  readonly storage?: readonly StoredVariable[] | undefined
}

/** Returns the name of the new version. Throws `CLI_SOLIDITY_STORAGE_CONFLICT`, `CLI_FILE_UNREADABLE` or `CLI_USAGE`. */
export async function checkUpgrade(
  { from, contract }: Upgrade,
  compiled: readonly LaidOut[],
): Promise<string> {
  const old = await readLayout(from)
  const name = contract ?? old.contractName
  const next = compiled.find(({ contractName }) => contractName === name)
  if (next === undefined) {
    const reason = `no contract ${name} was compiled; name the new version as NAME=${from}`
    throw new UsageError('--upgrade-from', reason)
  }
  if (next.storage === undefined) {
    const reason = `the storage of ${name} is unknown, because that needs Solidity 0.6 or later`
    throw new UsageError('--upgrade-from', reason)
  }
  const conflicts = layoutConflicts(old.storage, next.storage)
  if (conflicts.length > 0) throw new StorageConflictError(name, from, conflicts)
  return name
}

async function readLayout(path: string) {
  let json: unknown
  try {
    json = parseJsonText((await readFile(path, 'utf8')).trim())
  } catch (error) {
    throw new UnreadableFileError(path, systemReasonOf(error), error)
  }
  const { contractName, storage } = recordOf(json)
  if (typeof contractName === 'string' && Array.isArray(storage) && storage.every(isVariable))
    return { contractName, storage }
  const reason =
    'it has no "storage": make it with "bcos-ts compile" from the deployed source, which needs Solidity 0.6 or later'
  throw new UnreadableFileError(path, reason)
}

function isVariable(value: unknown): value is StoredVariable {
  return isMember(value) && typeof recordOf(value)['place'] === 'string'
}

function isMember(value: unknown): boolean {
  const { name, type } = recordOf(value)
  return typeof name === 'string' && isType(type)
}

function isType(value: unknown): boolean {
  const { kind, members = [], values = [], uses = [], item } = recordOf(value)
  const hasParts =
    Array.isArray(values) &&
    [members, uses].every((list) => Array.isArray(list) && list.every(isMember))
  return typeof kind === 'string' && hasParts && (item === undefined || isType(item))
}
