import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { EXIT_FAILURE, EXIT_OK } from '@bcos-ts/shell'
import { EXIT_STILL_STARTING } from '../process-scripts.ts'

/** Starts all processes of a member, and leaves them running. Resolves with the exit status of `start_all.sh`. */
export async function startInBackground(folder: string): Promise<number> {
  const scripts = readdirSync(folder)
    .filter((name) => !name.startsWith('.'))
    .map((name) => join(folder, name, 'start.sh'))
    .filter((script) => existsSync(script))
  const children = scripts.map((script) => spawn('sh', [script], { stdio: 'inherit' }))
  await Promise.all(children.map((child) => once(child, 'exit')))
  const codes = children.map(({ exitCode }) => exitCode).filter((code) => code !== EXIT_OK)
  if (codes.length === 0) return EXIT_OK
  return codes.every((code) => code === EXIT_STILL_STARTING) ? EXIT_STILL_STARTING : EXIT_FAILURE
}
