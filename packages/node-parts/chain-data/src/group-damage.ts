/**
 * The damage that checks and reads have found in the data of a group, which the node cannot make again by itself.
 * @module
 */
import { join } from 'node:path'
import { type Startable, whenLoaded } from '@bcos-ts/common/internal'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import type { BlockArchive } from '@bcos-ts/storage-crud/internal/archive'
import {
  clearRepaired,
  type Damage,
  damageIn,
  readsToEnd,
  ROWS,
} from '@bcos-ts/storage-crud/internal/maintenance'
import { lastArchived } from './archive/copy-blocks.ts'
import { databaseOf } from './group-data.ts'
import { type UnreadableVotes, VoteFile, votesFolder, votesSetAside } from './votes/vote-file.ts'

/** A damaged file, and where it belongs. */
export interface GroupDamage {
  readonly kind: 'database' | 'server' | 'archive' | 'votes'
  /** The file as far as it is known, otherwise its folder. In an archive, only the name. */
  readonly file: string
  readonly reason: string
}

/** What is damaged in a group, whether it runs or not. */
export function damageOfGroup(dataFolder: string): readonly GroupDamage[] {
  const database = databaseOf(dataFolder)
  return [
    ...damageIn(database).map(({ subject, reason }): GroupDamage => {
      const file = subject === ROWS ? database : join(database, subject)
      return { kind: 'database', file, reason: causeIn(reason, subject) }
    }),
    ...damageIn(dataFolder).map(({ subject, reason }): GroupDamage => {
      return { kind: subject === ROWS ? 'server' : 'archive', file: subject, reason }
    }),
    ...voteFolders(dataFolder).flatMap(votesSetAside).map(ofVotes),
  ]
}

/** The damaged votes of a stopped group, which its next start sets aside. */
export function damageOfStoppedVotes(dataFolder: string): readonly GroupDamage[] {
  return voteFolders(dataFolder)
    .flatMap(unreadableIn)
    .filter(({ state }) => state !== 'torn')
    .map(({ file }) => ofVotes(file))
}

function unreadableIn(folder: string): readonly UnreadableVotes[] {
  try {
    return new VoteFile(folder).unreadable()
  } catch (error) {
    // `inspectGroup` reports a file that cannot be opened.
    if (error instanceof Error && 'errno' in error) return []
    throw error
  }
}

const voteFolders = (dataFolder: string): readonly string[] =>
  (['pbft', 'raft'] as const).map((type) => votesFolder(dataFolder, type))

const ofVotes = (file: string): GroupDamage => ({
  kind: 'votes',
  file,
  reason: 'it has a wrong checksum',
})

/** A reason without the name of its file and the word "damaged", for a sentence that has both. */
function causeIn(reason: string, name: string): string {
  const start = `the file ${name} `
  if (!reason.startsWith(start)) return reason
  const rest = reason.slice(start.length)
  return /^is damaged \((.+)\)$/.exec(rest)?.[1] ?? `it ${rest}`
}

/** Removes the notes about an archive and a database server after their repair. An embedded database does that itself. */
export function watchRepairs(
  dataFolder: string,
  parts: {
    /** The rows as the database has them, without the archive. */
    readonly database: Pick<TableStorage, 'scan' | 'select' | 'committedBlock'>
    readonly openArchive: () => BlockArchive
  },
): Startable {
  const { database } = parts
  const stopping = new AbortController()
  const isRepaired = async ({ subject, block }: Damage): Promise<boolean> => {
    if (subject === ROWS) return readsToEnd(database.scan(), stopping.signal)
    // After a restore, the block is in the database again.
    const last = lastArchived(database, database.committedBlock() ?? 0)
    if (block === undefined || block > last) return true
    const archive = parts.openArchive()
    await whenLoaded(() => archive.block(block)).finally(() => archive.close())
    return true
  }
  return {
    start: () => void clearRepaired(dataFolder, isRepaired, stopping.signal),
    stop: () => stopping.abort(),
  }
}
