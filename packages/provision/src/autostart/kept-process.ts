/**
 * A further process of a member, which starts and stops with its node and its agent.
 * @module
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { UsageError } from '@bcos-ts/shell'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal'
import { runScript } from '../alliance/keys/next-node.ts'
import { readJson } from '../alliance/settings.ts'
import { startProcessScript, stopProcessScript } from '../process-scripts.ts'

/** The settings of a process that is not kept. */
const NONE = '{}\n'

export interface KeptProcess {
  /** Its name in the messages of its scripts, and that of the file with its process id. */
  readonly name: string
  readonly title: string
  /** The command of bcos-ts that has the options `--keep`, `--no-keep` and `--kept`. */
  readonly command: string
  readonly place: 'keptConsole' | 'keptRelay'
  readonly settings: 'consoleSettings' | 'relaySettings'
  /** A condition of the shell. */
  readonly isReady: string
  /** Files that the process leaves behind. */
  readonly leftovers: readonly string[]
}

/** `undefined` if the member does not keep the process. Throws `CLI_FILE_UNREADABLE`. */
export function keptOptionsOf<TOptions>(folder: string, kept: KeptProcess): TOptions | undefined {
  const file = memberPath(folder, kept.settings)
  return existsSync(file) ? readJson<{ readonly options?: TOptions }>(file).options : undefined
}

/** Starts the process with these options, now and with every start of the member. If that fails, the former options stay. */
export async function keepProcess(
  folder: string,
  kept: KeptProcess,
  options: object,
): Promise<void> {
  if (statSync(folder).uid !== process.geteuid?.())
    throw new UsageError('--keep', `run this as the owner of ${folder}`)
  const before = settingsText(folder, kept)
  const after = `${JSON.stringify({ options }, undefined, 2)}\n`
  writeScripts(memberPath(folder, kept.place), kept)
  try {
    await startWith(folder, kept, after)
  } catch (error) {
    // The first error says what the operator must correct.
    if (before !== after) await startWith(folder, kept, before).catch(() => {})
    throw error
  }
}

/** Stops the process for good. Its files stay, because backups would report them as lost. */
export async function dropProcess(folder: string, kept: KeptProcess): Promise<void> {
  if (existsSync(memberPath(folder, kept.settings))) await startWith(folder, kept, NONE)
}

function settingsText(folder: string, { settings }: KeptProcess): string {
  const file = memberPath(folder, settings)
  return existsSync(file) ? readFileSync(file, 'utf8') : NONE
}

async function startWith(folder: string, kept: KeptProcess, text: string): Promise<void> {
  const place = memberPath(folder, kept.place)
  if (text !== settingsText(folder, kept)) {
    await runScript(join(place, 'stop.sh'))
    writeMemberFile(folder, kept.settings, text)
  }
  await runScript(join(place, 'start.sh'))
}

function writeScripts(
  place: string,
  { name, title, command, isReady, leftovers }: KeptProcess,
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
