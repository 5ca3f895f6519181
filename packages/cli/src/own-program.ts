/**
 * What a process does only if it is the command itself, and not another program that calls `main`.
 * @module
 */
import { existsSync, realpathSync } from 'node:fs'
import { messageOf } from '@bcos-ts/common/internal'
import { updateLauncher } from '@bcos-ts/provision/internal/autostart'
import { MAIN_FILE } from './main-file.ts'

export function isOwnProcess(): boolean {
  const [, file = ''] = process.argv
  return existsSync(file) && realpathSync(file) === MAIN_FILE
}

/** Lets the scripts of a folder start this release with this Node.js from now on. */
export function keepRelease(folder: string, say: (text: string) => void): void {
  try {
    if (isOwnProcess() && updateLauncher(folder, [process.execPath, MAIN_FILE]))
      say(`The scripts in ${folder} now start ${MAIN_FILE} with ${process.execPath}`)
  } catch (error) {
    say(`Warning: the scripts in ${folder} may start another release: ${messageOf(error)}`)
  }
}
