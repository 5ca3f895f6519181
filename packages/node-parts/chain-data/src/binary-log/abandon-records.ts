import { copyFileSync, mkdirSync, statSync, truncateSync } from 'node:fs'
import { basename, join } from 'node:path'
import { moveFile, publishFile, setAside, syncFolder } from '@bcos-ts/common/internal/files'
import { binaryLogOf } from '../former-node.ts'
import { hashIn } from './binary-log.ts'
import { LogFolder } from './log-folder.ts'

/**
 * Takes the records after a height out of the binary log, and returns the folder that has them now. The earlier ones
 * stay, because a C++ node needs them to reach that height.
 */
export function abandonRecords(
  dataFolder: string,
  height: number,
  isAbandoned: (block: number, hash: string | undefined) => boolean,
): string | undefined {
  const path = binaryLogOf(dataFolder)
  const log = new LogFolder(path)
  const last = log.lastBlock()
  const shared = Math.min(last, height)
  if (isAbandoned(shared, hashIn(log.read(shared) ?? []))) {
    setAside(path)
    return `${path}.former`
  }
  if (last <= height) return undefined
  const aside = `${path}.abandoned`
  setAside(aside)
  mkdirSync(aside)
  syncFolder(dataFolder)
  // From the end, so that an interruption leaves no gap.
  for (const file of log.files.toReversed()) {
    const from = log.pathOf(file)
    const to = join(aside, basename(from))
    if (file > height) {
      moveFile(from, to)
      continue
    }
    const bytes = log.endOf(file, height)
    if (bytes !== undefined && bytes < statSync(from).size) {
      copyFileSync(from, to)
      publishFile(to, to)
      truncateSync(from, bytes)
      publishFile(from, from)
    }
    break
  }
  for (const folder of [aside, path]) syncFolder(folder)
  return aside
}
