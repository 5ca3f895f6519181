/**
 * The databases that a group has moved out of. Their blocks and votes are old, so a node must not start on them.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join, resolve } from 'node:path'
import { replaceFile } from '@bcos-ts/common/internal/files'
import type { EngineStorage } from '@bcos-ts/protocol/ports'
import { DataMovedError } from '../errors.ts'
import type { GroupData } from '../group-data.ts'

const fileOf = ({ dataFolder }: GroupData): string => join(dataFolder, 'moved-from')
const lineOf = ({ storage }: GroupData): string => storage?.remote ?? 'embedded'

function linesOf(data: GroupData): readonly string[] {
  const text = existsSync(fileOf(data)) ? readFileSync(fileOf(data), 'utf8') : ''
  return text.split(/\r?\n/).filter((line) => line !== '')
}

export function setLeftBehind(data: GroupData, isLeft: boolean): void {
  const lines = linesOf(data)
  const own = lineOf(data)
  if (lines.includes(own) === isLeft) return
  const next = isLeft ? [...lines, own] : lines.filter((line) => line !== own)
  replaceFile(fileOf(data), next.map((line) => `${line}\n`).join(''))
}

const placeOf = (data: GroupData): string => `${resolve(fileOf(data))} on ${hostname()}`

/** Also marks a database on a server, because a standby does not have the file. */
export async function leaveBehind(data: GroupData, storage: EngineStorage): Promise<void> {
  setLeftBehind(data, true)
  await storage.movedBy?.write(placeOf(data))
}

/** Call it with a started storage. Throws `NODE_DATA_MOVED` when a move has left its blocks behind. */
export async function assertNotMoved(data: GroupData, storage: EngineStorage): Promise<void> {
  const mover = storage.movedBy?.read() ?? ''
  if (storage.committedBlock() === undefined) setLeftBehind(data, false)
  else if (linesOf(data).includes(lineOf(data))) {
    throw new DataMovedError(lineOf(data), fileOf(data))
  } else if (mover !== '' && mover !== placeOf(data)) throw new DataMovedError(lineOf(data), mover)
  if (mover !== '') await storage.movedBy?.write('')
}
