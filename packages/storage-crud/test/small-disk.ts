/** A disk of a few megabytes, which a test fills and empties. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const KIB = 1024

export function mount(folder: string, options: string): void {
  mkdirSync(folder, { recursive: true })
  execFileSync('mount', ['-t', 'tmpfs', '-o', options, 'none', folder], { stdio: 'ignore' })
}

export const unmount = (folder: string): void => void execFileSync('umount', [folder])

/** Only the administrator may do it, and not in every container. */
export const canMount = ((): boolean => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-disk-'))
  try {
    mount(folder, 'size=1m')
    unmount(folder)
    return true
  } catch {
    return false
  } finally {
    rmSync(folder, { recursive: true })
  }
})()

/** For the title of a test that needs it. */
export const mountNote = canMount ? '' : ' (skipped: a small disk needs root on Linux)'

/** Takes all the room that is left. */
export function fill(disk: string): void {
  for (let size = 1024 * KIB; size >= KIB; size /= 2) {
    try {
      for (let i = 0; ; i++) writeFileSync(join(disk, `filler ${size} ${i}`), new Uint8Array(size))
    } catch {
      // Smaller ones may still fit.
    }
  }
}

export function empty(disk: string): void {
  for (const name of readdirSync(disk)) if (name.startsWith('filler')) rmSync(join(disk, name))
}
