/**
 * Keeps the launcher of a folder at the release that runs there, so that an upgrade outlasts the next reboot.
 * @module
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { LAUNCHER, launcherCall } from '../build-chain/scripts.ts'

const PATH = String.raw`'/(?:[^']|'\\'')*'`
/** A call of Node.js and one file, as every release has written it. An operator has chosen any other call. */
const GENERATED_CALL = new RegExp(
  String.raw`^missing=\nfor part in (${PATH} (${PATH})); do\n[^]*?^    exec \1 "\$@"\n[^]*?^exit 127\n`,
  'm',
)
const SCRIPT_BYTES_MAX = 65_536

function launcherText(folder: string): string {
  const file = join(folder, LAUNCHER)
  const stats = existsSync(file) ? statSync(file) : undefined
  return stats?.isFile() === true && stats.size < SCRIPT_BYTES_MAX ? readFileSync(file, 'utf8') : ''
}

/** The main file of the release that the scripts of a folder start. `undefined` for a launcher that an operator has written. */
export function launchedProgram(folder: string): string | undefined {
  const quoted = GENERATED_CALL.exec(launcherText(folder))?.[2]
  return quoted?.slice(1, -1).replaceAll(String.raw`'\''`, "'")
}

/** Returns whether the launcher has changed. Only its owner changes it, who may be unable to read the program of another user. */
export function updateLauncher(folder: string, command: readonly string[]): boolean {
  const before = launcherText(folder)
  const after = before.replace(GENERATED_CALL, () => launcherCall(command))
  if (after === before) return false
  const file = join(folder, LAUNCHER)
  const { uid, mode } = statSync(file)
  if (uid !== process.geteuid?.()) return false
  replaceFile(file, after, mode)
  return true
}
