import { createWriteStream, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import {
  assertSameHistory,
  backupFileName,
  backupsIn,
  checkBackup,
  failedWrite,
  seriesOf,
} from '@bcos-ts/chain-data/internal'
import type { Clock } from '@bcos-ts/common'
import { publishFile } from '@bcos-ts/common/internal/files'
import type { NodeFolder } from '@bcos-ts/node/internal'
import { ownKeysOf } from '@bcos-ts/provision/internal/keys'
import { isOrganisation } from '@bcos-ts/provision/internal/organisation'
import { type Terminal } from '@bcos-ts/shell/internal'
import { copyDocuments } from '../node-data/copy-documents.ts'
import { groupsFor, openNode } from '../node-data/node-folder.ts'
import { blockHashes, openBackup } from '../node-data/open-backup.ts'
import { prepareTarget } from '../node-data/target-folder.ts'
import { backupCommandOf } from './alliance/backups.ts'
import type { CommandContext } from './context.ts'

const MEGABYTE = 1_000_000
const STATUS_MS = 5000

interface BackupOptions {
  readonly to: string
  readonly group?: string
  readonly full?: boolean
}

export function addBackup({ program, terminal, clock }: CommandContext): void {
  program
    .command('backup')
    .argument('<folder>', 'folder of the node')
    .requiredOption('-t, --to <folder>', 'folder for the backups')
    .option('-g, --group <id>', 'only this group')
    .option('--full', 'everything again, not only the changes')
    .action(async (folder: string, { to, group, full = false }: BackupOptions) => {
      const node = await openNode(folder)
      const groups = groupsFor('backup', node, group, terminal)
      prepareTarget(to)
      for (const { genesis } of groups) {
        await backUp(terminal, { node, clock, to, groupId: genesis.groupId, full })
      }
      const nodeKey = node.files.node.key
      for (const one of groups) await copyDocuments(terminal, 'backup', { group: one, nodeKey }, to)
      if (isOrganisation(folder)) terminal.say(whatIsLacking(folder))
    })
}

function whatIsLacking(folder: string): string {
  const lack =
    'This backup is not complete: it has no settings and no keys, neither of the organisation nor of its accounts and their hidden money.'
  return ownKeysOf(folder)?.hasBackups() === true
    ? `${lack} The agent makes complete ones; "bcos-ts alliance backup --folder ${folder}" makes one now.`
    : `${lack} For complete backups and one recovery file, run: ${backupCommandOf(folder)}`
}

interface BackupTask {
  readonly node: NodeFolder
  readonly clock: Clock
  readonly to: string
  readonly groupId: number
  readonly full: boolean
}

/** Returns a function that takes a count of bytes, and shows it every few seconds. The count stands still while unchanged rows are read. */
function progressOf(terminal: Terminal, clock: Clock, what: string) {
  const startMs = clock.nowMs()
  let shownMs = startMs
  return (bytes: number): void => {
    if (clock.nowMs() - shownMs < STATUS_MS) return
    shownMs = clock.nowMs()
    const seconds = Math.round((shownMs - startMs) / 1000)
    terminal.status(`${what} ${Math.floor(bytes / MEGABYTE)} MB in ${seconds} s`)
  }
}

async function backUp(
  terminal: Terminal,
  { node, clock, to, groupId, full }: BackupTask,
): Promise<void> {
  const files = backupsIn(to, groupId)
  const heights = files.map(({ header }) => header.height)
  assertSameHistory(files, await blockHashes(node, groupId, heights))
  const last = full ? undefined : seriesOf(files).at(-1)
  const draft = join(to, `group${groupId}.partial`)
  try {
    const source = await openBackup(node, groupId, last?.header.height)
    const written = progressOf(terminal, clock, `group ${groupId}: written`)
    let bytes = 0
    const counted = async function* (): AsyncIterable<Uint8Array> {
      for await (const piece of source) {
        written((bytes += piece.length))
        yield piece
      }
    }
    await pipeline(Readable.from(counted()), createWriteStream(draft, { mode: 0o600 }))
    const checked = progressOf(terminal, clock, `group ${groupId}: read back`)
    const header = await checkBackup(draft, node.encryption?.entries, checked)
    terminal.clearStatus()
    if (last !== undefined && header.height === last.header.height) {
      terminal.print(`group ${groupId}: no new block since ${last.path}`)
      return
    }
    const path = join(to, backupFileName(header))
    publishFile(draft, path)
    const { size } = statSync(path)
    terminal.print(`group ${groupId}: up to block ${header.height}, ${size} bytes in ${path}`)
  } catch (error) {
    failedWrite(to, error)
  } finally {
    rmSync(draft, { force: true })
  }
}
