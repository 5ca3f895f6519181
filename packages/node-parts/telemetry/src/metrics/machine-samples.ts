import { readFile, stat, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { diskSpaceOf } from '@bcos-ts/common/internal/files'
import type { KeyPair } from '@bcos-ts/protocol/ports'
import type { Sample } from './samples.ts'

/** An agent writes its status every few seconds. */
const AGENT_SILENCE_MS = 30_000

/** The files on which a node depends. */
export interface Machine {
  /** By their purpose. */
  readonly folders: Readonly<Record<'node' | 'data' | 'log', string>>
  /** When the certificates of each purpose expire. */
  readonly expiriesMs: Readonly<Record<string, readonly number[]>>
  /** The number of damaged files of each group. */
  readonly damagedFiles?: ReadonlyMap<number, number>
  readonly token: KeyPair['token']
  readonly nowMs: number
}

/** Disks, damage, certificates, the token and the agent. What does not exist has no series. */
export async function samplesOfMachine({
  folders,
  expiriesMs,
  damagedFiles = new Map(),
  token,
  nowMs,
}: Machine): Promise<readonly Sample[]> {
  const found = await Promise.allSettled([
    ...(['data', 'log'] as const).map((folder) => samplesOfDisk(folder, folders[folder])),
    samplesOfAgent(join(folders.node, 'agent.status'), nowMs),
    samplesOfBackups(join(folders.node, 'backup.status')),
    samplesOfLinks(join(folders.node, 'links.status')),
    samplesOfProduction(join(folders.node, 'production.status')),
  ])
  const certificates = Object.entries(expiriesMs)
    .filter(([, times]) => times.length > 0)
    .map(([certificate, times]): Sample => [
      'bcos_certificate_expiry_timestamp_seconds',
      Math.min(...times) / 1000,
      { certificate },
    ])
  const read = found.flatMap((one) => (one.status === 'fulfilled' ? one.value : []))
  const damage = Array.from(damagedFiles, ([group, count]): Sample => [
    'bcos_damaged_files',
    count,
    { group },
  ])
  return [...read, ...damage, ...certificates, ...samplesOfToken(token)]
}

function samplesOfToken(token: Machine['token']): readonly Sample[] {
  const status = token?.status?.()
  if (status === undefined) return []
  const { count = 0, ms = 0 } = status.signatures ?? {}
  return [
    ['bcos_token_up', Number(status.isUp)],
    ['bcos_token_failures_total', status.failures],
    ['bcos_token_signatures_total', count],
    ['bcos_token_signing_seconds_total', ms / 1000],
  ]
}

async function samplesOfDisk(folder: string, path: string): Promise<readonly Sample[]> {
  const { free, size } = diskSpaceOf(await statfs(path))
  return [
    ['bcos_disk_free_bytes', free, { folder }],
    ['bcos_disk_size_bytes', size, { folder }],
  ]
}

/** The file contains `ok` or `failing`. */
async function samplesOfAgent(file: string, nowMs: number): Promise<readonly Sample[]> {
  const [{ mtimeMs }, status] = await Promise.all([stat(file), readFile(file, 'utf8')])
  const isUp = Math.abs(nowMs - mtimeMs) < AGENT_SILENCE_MS
  return [
    ['bcos_agent_up', Number(isUp)],
    ['bcos_agent_failing', Number(isUp && status.trim() === 'failing')],
  ]
}

/** The file contains `ok` or `failing`, and the time of the last complete backup in seconds. */
async function samplesOfBackups(file: string): Promise<readonly Sample[]> {
  const [status, seconds] = (await readFile(file, 'utf8')).trim().split(' ')
  return [
    ['bcos_backup_failing', Number(status === 'failing')],
    ['bcos_backup_timestamp_seconds', Number(seconds) || 0],
  ]
}

/** The file is a JSON list of the alarms of an issuer's links. */
async function samplesOfLinks(file: string): Promise<readonly Sample[]> {
  const alarms: readonly { kind: string; count?: number }[] = JSON.parse(
    await readFile(file, 'utf8'),
  )
  const total = (...kinds: readonly string[]): number =>
    alarms.reduce((sum, { kind, count = 1 }) => sum + (kinds.includes(kind) ? count : 0), 0)
  return [
    ['bcos_transfers_overdue', total('overdue')],
    ['bcos_transfers_half_lost', total('lostOrder', 'lostDelivery')],
    ['bcos_links_low_stock', total('lowStock')],
  ]
}

/** Each line of the file has the name of a condition, and 1 if that holds. */
async function samplesOfProduction(file: string): Promise<readonly Sample[]> {
  const [{ mtimeMs }, text] = await Promise.all([stat(file), readFile(file, 'utf8')])
  const conditions = Array.from(
    text.matchAll(/^(\w+) ([01])$/gm),
    ([, check = '', holds]): Sample => ['bcos_production_ready', Number(holds), { check }],
  )
  return [...conditions, ['bcos_production_timestamp_seconds', Math.floor(mtimeMs / 1000)]]
}
