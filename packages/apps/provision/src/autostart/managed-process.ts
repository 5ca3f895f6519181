/**
 * A managed process: an optional background process of a member, such as the web console or the relay, that starts and
 * stops with its node and its agent.
 * @module
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { startProcessScript, stopProcessScript } from '@bcos-ts/chain-builder/internal/scripts'
import { makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { memberPath, UsageError, writeMemberFile } from '@bcos-ts/shell/internal'
import { runScript } from '../alliance/keys/next-node.ts'
import { readJson } from '../alliance/settings.ts'

/** The content of the settings file of a process that is switched off. Its start script then does nothing. */
const NONE = '{}\n'

export interface ManagedProcess {
  /** The process's name in the messages of its scripts, and the base name of its pid file. */
  readonly name: string
  readonly title: string
  /** The bcos-ts command that runs the process. It must have the options `--keep`, `--no-keep` and `--kept`. */
  readonly command: string
  readonly place: 'keptConsole' | 'keptRelay'
  readonly settings: 'consoleSettings' | 'relaySettings'
  /** A shell condition that is true once the process is ready. */
  readonly isReady: string
  /** Files that the process leaves behind, which its scripts remove. */
  readonly leftovers: readonly string[]
}

/**
 * Reads the saved options of a managed process, or returns `undefined` if it is switched off. Throws
 * `CLI_FILE_UNREADABLE`.
 */
export function managedOptionsOf<TOptions>(
  folder: string,
  managed: ManagedProcess,
): TOptions | undefined {
  const file = memberPath(folder, managed.settings)
  return existsSync(file) ? readJson<{ readonly options?: TOptions }>(file).options : undefined
}

/**
 * Starts a managed process with these options, now and at every start of the member. If it fails to start, the previous
 * options stay.
 */
export async function keepProcess(
  folder: string,
  managed: ManagedProcess,
  options: object,
): Promise<void> {
  if (statSync(folder).uid !== process.geteuid?.())
    throw new UsageError('--keep', `run this as the owner of ${folder}`)
  const before = settingsText(folder, managed)
  const after = `${JSON.stringify({ options }, undefined, 2)}\n`
  writeScripts(memberPath(folder, managed.place), managed)
  try {
    await startWith(folder, managed, after)
  } catch (error) {
    // Go back to the previous options. Ignore a second failure, because the first error is the one to correct.
    if (before !== after) await startWith(folder, managed, before).catch(() => {})
    throw error
  }
}

/**
 * Stops a managed process, and no longer starts it with the member. Its files stay, or backups would report them as
 * lost.
 */
export async function dropProcess(folder: string, managed: ManagedProcess): Promise<void> {
  if (existsSync(memberPath(folder, managed.settings))) await startWith(folder, managed, NONE)
}

function settingsText(folder: string, { settings }: ManagedProcess): string {
  const file = memberPath(folder, settings)
  return existsSync(file) ? readFileSync(file, 'utf8') : NONE
}

async function startWith(folder: string, managed: ManagedProcess, text: string): Promise<void> {
  const place = memberPath(folder, managed.place)
  if (text !== settingsText(folder, managed)) {
    await runScript(join(place, 'stop.sh'))
    writeMemberFile(folder, managed.settings, text)
  }
  await runScript(join(place, 'start.sh'))
}

function writeScripts(
  place: string,
  { name, title, command, isReady, leftovers }: ManagedProcess,
): void {
  const background = { name, pidFile: `${name}.pid`, file: 'settings.json' }
  const start = startProcessScript(background, {
    remark: `Starts ${title} in the background, unless "${command} --no-keep" has ended that.`,
    prepare: [
      ...leftovers.map((file) => `rm -f ${file}`),
      `[ "$(cat settings.json)" != '{}' ] || exit 0`,
    ].join('\n'),
    command: `../bcos-ts ${command} --kept "$folder/settings.json"`,
    isReady,
    seconds: 60,
  })
  const remark = `Stops ${title} and waits until it has ended.`
  makeFolder(place)
  replaceFile(join(place, 'start.sh'), start, 0o755)
  replaceFile(join(place, 'stop.sh'), stopProcessScript(background, { remark, leftovers }), 0o755)
}
