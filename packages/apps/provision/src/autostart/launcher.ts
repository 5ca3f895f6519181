/**
 * Updates a folder's launcher, the script `bcos-ts` through which its other scripts call the program. It then names the
 * release that last ran there, so an upgrade survives the next reboot.
 * @module
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { LAUNCHER, launcherCall } from '@bcos-ts/chain-builder/internal/scripts'
import { replaceFile } from '@bcos-ts/common/internal/files'

const PATH = String.raw`'/(?:[^']|'\\'')*'`
/**
 * Matches the part of a generated launcher that calls Node.js with one file, in the form that every release has
 * written. A launcher that does not match was edited by an operator, and is left alone.
 */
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

/** The path of the main file that a folder's launcher runs. `undefined` if an operator has edited the launcher. */
export function launchedProgram(folder: string): string | undefined {
  const quoted = GENERATED_CALL.exec(launcherText(folder))?.[2]
  return quoted?.slice(1, -1).replaceAll(String.raw`'\''`, "'")
}

/**
 * Points the folder's launcher at `command`, and returns whether that changed it. Does nothing unless this user owns
 * the launcher, because its owner may be unable to read another user's installation.
 */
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
