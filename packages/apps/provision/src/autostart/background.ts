import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { EXIT_STILL_STARTING } from '@bcos-ts/chain-builder/internal/scripts'
import { messageOf } from '@bcos-ts/common/internal'
import { EXIT_FAILURE, EXIT_OK } from '@bcos-ts/shell/internal'
import { isLocked, unlockMember } from '@bcos-ts/shell/internal/secrets'

/** Starts all processes of a member, and leaves them running. Resolves with the exit status of `start_all.sh`. */
export async function startInBackground(
  folder: string,
  say?: (text: string) => void,
): Promise<number> {
  const scripts = readdirSync(folder)
    .filter((name) => !name.startsWith('.'))
    .map((name) => join(folder, name, 'start.sh'))
    .filter((script) => existsSync(script))
  const children = scripts.map((script) => spawn('sh', [script], { stdio: 'inherit' }))
  await Promise.all([
    ...children.map((child) => once(child, 'exit')),
    warnOfKeyManager(folder, say),
  ])
  const codes = children.map(({ exitCode }) => exitCode).filter((code) => code !== EXIT_OK)
  if (codes.length === 0) return EXIT_OK
  return codes.every((code) => code === EXIT_STILL_STARTING) ? EXIT_STILL_STARTING : EXIT_FAILURE
}

/**
 * Tells the user if the start is waiting for an unreachable key manager, since the scripts only say "still starting". A
 * key manager inside the folder is not checked, because it starts with the other processes.
 */
async function warnOfKeyManager(folder: string, say?: (text: string) => void): Promise<void> {
  if (existsSync(join(folder, 'key-manager'))) return
  await unlockMember(folder).catch((error: unknown) => {
    // Ignore other errors, such as an invalid config.ini, which the node reports itself.
    if (isLocked(error)) say?.(` the start waits: ${messageOf(error)}`)
  })
}
