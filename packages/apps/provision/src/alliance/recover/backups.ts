/**
 * Sets up and runs an organisation's backups, by connecting the package `recovery` to the node and the agent.
 * @module
 */
import { join } from 'node:path'
import type { AllianceAgent } from '@bcos-ts/alliance/internal/agent'
import { type Clock, type Logger, type Startable, systemClock, systemTimers } from '@bcos-ts/common'
import { openNodeFolder } from '@bcos-ts/node/internal'
import {
  backUpAll,
  backUpDocumentKey,
  type BackupIndex,
  type BackupRequest,
  BackupSchedule,
  chainSourceOf,
  clientOfRunning,
  type NodeData,
  planBackups,
  readBackupSettings,
  startBackups,
} from '@bcos-ts/recovery/internal'
import type { Client } from '@bcos-ts/sdk'
import { ProbeFailedError, UsageError } from '@bcos-ts/shell/internal'
import { urlOfNode } from '../../url-of-node.ts'
import { isWaiting } from '../agent/twin-files.ts'
import { type AllianceSettings, filesOf, readSettings } from '../settings.ts'

/** The result of setting up backups: the destination, recovery file and passphrase, which the user must keep safe. */
export interface BackupsStarted {
  readonly destination: string
  readonly recoveryFile: string
  /** The passphrase, if one was generated for a new recovery file. */
  readonly words: string | undefined
  readonly isNewFile: boolean
}

/**
 * Validates a request for backups, which is possible before the organisation's folder exists. Resolves with a function
 * that starts them. Both throw `RECOVERY_…`.
 */
export async function prepareBackups(
  folder: string,
  { name, isGuomi }: Pick<AllianceSettings, 'name' | 'isGuomi'>,
  request: BackupRequest,
): Promise<(clock: Clock) => Promise<BackupsStarted>> {
  const plan = await planBackups({ folder, name, suite: isGuomi ? 'guomi' : 'standard' }, request)
  return async (clock) => {
    await startBackups(plan, clock)
    const { words, continued, settings } = plan
    return {
      destination: settings.file.destination,
      recoveryFile: settings.recoveryFile,
      words,
      isNewFile: continued === undefined,
    }
  }
}

/** Starts the backups of an existing organisation, or changes their destination. Throws `RECOVERY_…` and `CLI_…`. */
export async function setUpBackups(
  folder: string,
  request: BackupRequest,
  clock: Clock,
): Promise<BackupsStarted> {
  const settings = readSettings(folder)
  if (settings.furtherNodeOf !== undefined)
    throw new UsageError(
      folder,
      'this is a further node, which "add-node" makes again; back up the first node',
    )
  const start = await prepareBackups(folder, settings, request)
  return start(clock)
}

/** Makes a complete backup now, of a running or stopped node. Throws `CLI_USAGE` for an organisation without backups. */
export async function backUpNow(folder: string, clock: Clock): Promise<BackupIndex> {
  readSettings(folder)
  const settings = readBackupSettings(folder)
  if (settings === undefined)
    throw new UsageError(
      folder,
      'it has no backups yet; name their folder or bucket with --backup-to',
    )
  return backUpAll({ folder, settings, clock }, () => openNodeData(folder))
}

export async function openNodeData(
  folder: string,
): Promise<NodeData & { readonly isRunning: boolean }> {
  const node = await openNodeFolder(filesOf(folder).config)
  const url = urlOfNode(node.files)
  const client = await clientOfRunning(node.files, url)
  return {
    node,
    source: chainSourceOf(node, client && { client, url }),
    isRunning: client !== undefined,
  }
}

/** Creates the schedule on which the agent makes regular backups. */
export function backupsOfAgent(
  folder: string,
  agent: AllianceAgent,
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
): Startable {
  return new BackupSchedule({
    folder,
    clock,
    logger,
    timers: systemTimers,
    isActive: () => !isWaiting(filesOf(folder).node, clock.nowMs()),
    isNodeReady: () => agent.statuses.size > 0 || agent.phase === 'former',
    open: async () => {
      const data = await openNodeData(folder)
      // Back up only through a running node. Opening a stopped node's database would lock it, and block the node's
      // start.
      if (!data.isRunning) throw new ProbeFailedError('the node does not answer')
      return data
    },
  })
}

/** Creates the key for the documents of a new group, and backs it up. Throws `RECOVERY_KEY_NOT_BACKED_UP`. */
export function prepareDocumentKey(folder: string, group: number): Promise<void> {
  return backUpDocumentKey(
    folder,
    systemClock,
    join(filesOf(folder).conf, `documents.${group}.key`),
  )
}

/**
 * The agent's reply to a recovering member that wants to verify its backup: the hash of a block, and this node's
 * height.
 */
export async function blockAnswerOf(
  client: Client,
  number: number,
): Promise<{ readonly hash: string; readonly height: number }> {
  return { hash: await client.getBlockHashByNumber(number), height: await client.getBlockNumber() }
}
