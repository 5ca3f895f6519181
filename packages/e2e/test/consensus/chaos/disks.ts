/** Disks of nodes that can be full, and bits on them that change. */
import { execFileSync } from 'node:child_process'
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import type { SeededRandom } from './seeded-random.ts'

const DISK_MEGABYTES = 1500
const PIECE_BYTES = 1_048_576
const FILL = 'fill'

/** A disk of its own, in memory, for the data of a node. Needs the rights of root on Linux. */
export function mountDisk(nodeFolder: string): () => void {
  const place = join(nodeFolder, 'data')
  mkdirSync(place, { recursive: true })
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_MEGABYTES}m`, 'tmpfs', place])
  return () => void execFileSync('umount', ['--lazy', place])
}

/** Leaves no byte free. */
export function fillDisk(nodeFolder: string): void {
  const file = join(nodeFolder, 'data', FILL)
  writeFileSync(file, '')
  for (let size = PIECE_BYTES; size >= 1; size = Math.floor(size / 16)) {
    try {
      for (;;) appendFileSync(file, new Uint8Array(size))
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error
    }
  }
}

export function freeDisk(nodeFolder: string): void {
  rmSync(join(nodeFolder, 'data', FILL), { force: true })
}

/** Changes one bit of what the node has on disk, and tells where. */
export function flipBit(nodeFolder: string, draw: SeededRandom): string {
  const group = join(nodeFolder, 'data', 'group1')
  const files = readdirSync(group, { recursive: true, encoding: 'utf8' })
    .map((name) => join(group, name))
    .filter((file) => statSync(file).isFile() && statSync(file).size > 0)
    .toSorted()
  const file = draw.pick(files)
  const bytes = readFileSync(file)
  const place = draw.below(bytes.length)
  bytes[place]! ^= 1 << draw.below(8)
  writeFileSync(file, bytes)
  return `${file} at byte ${place}`
}
