/**
 * The web console as a process of a member, which starts and stops with its node and its agent.
 * @module
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { UsageError } from '@bcos-ts/shell'
import { memberPath, pathFromMember, writeMemberFile } from '@bcos-ts/shell/internal'
import { runScript } from '../alliance/keys/next-node.ts'
import { readJson } from '../alliance/settings.ts'
import { startProcessScript, stopProcessScript } from '../process-scripts.ts'

const CONSOLE = { name: 'web', pidFile: 'web.pid', file: 'settings.json' }
const PATHS = ['users', 'oidc', 'data', 'index', 'tokenFile', 'caFile'] as const
const ANSWER_MS = 10_000

type Paths = { readonly [TName in (typeof PATHS)[number]]?: string }

/** The options of `bcos-ts web` that a member keeps. */
export interface ConsoleSettings extends Paths {
  readonly host: string
  readonly port: string
  readonly allowHost: readonly string[]
  readonly otherUrl: readonly string[]
  readonly trustedProxy?: readonly string[]
}

const mapPaths = (paths: Paths, change: (path: string) => string): Paths =>
  Object.fromEntries(PATHS.flatMap((name) => (paths[name] ? [[name, change(paths[name])]] : [])))

/** `undefined` if the member keeps no console. Throws `CLI_FILE_UNREADABLE`. */
export function keptConsoleOf(folder: string): ConsoleSettings | undefined {
  const file = memberPath(folder, 'consoleSettings')
  if (!existsSync(file)) return undefined
  const { options } = readJson<{ readonly options?: ConsoleSettings }>(file)
  return options && { ...options, ...mapPaths(options, (path) => resolve(folder, path)) }
}

/** Starts the console with these settings, now and with every start of the member. If that fails, the former settings stay. */
export async function keepConsole(folder: string, settings: ConsoleSettings): Promise<void> {
  if (statSync(folder).uid !== process.geteuid?.())
    throw new UsageError('--keep', `run this as the owner of ${folder}`)
  const { host, port, allowHost, otherUrl, trustedProxy } = settings
  const paths = mapPaths(settings, (path) => pathFromMember(folder, path))
  const options = { host, port, allowHost, otherUrl, trustedProxy, ...paths }
  const [before, after] = [settingsText(folder), `${JSON.stringify({ options }, undefined, 2)}\n`]
  writeScripts(memberPath(folder, 'keptConsole'))
  try {
    await startWith(folder, after)
  } catch (error) {
    // The first error says what the operator must correct.
    if (before !== after) await startWith(folder, before).catch(() => {})
    throw error
  }
}

/** Stops the console for good. Its files stay, because backups would report them as lost. */
export async function dropConsole(folder: string): Promise<void> {
  if (existsSync(memberPath(folder, 'consoleSettings'))) await startWith(folder, '{}\n')
}

/** The link that logs in to the kept console, or `undefined` if that does not answer. */
export async function linkOfConsole(folder: string): Promise<string | undefined> {
  try {
    const link = readFileSync(memberPath(folder, 'consoleLink'), 'utf8').trim()
    const init = { signal: AbortSignal.timeout(ANSWER_MS), headers: { connection: 'close' } }
    await (await fetch(new URL('metrics', link), init)).arrayBuffer()
    return link
  } catch {
    // A console that has crashed leaves its file, and one that was stopped does not.
    return undefined
  }
}

function settingsText(folder: string): string {
  const file = memberPath(folder, 'consoleSettings')
  return existsSync(file) ? readFileSync(file, 'utf8') : '{}\n'
}

async function startWith(folder: string, text: string): Promise<void> {
  const place = memberPath(folder, 'keptConsole')
  if (text !== settingsText(folder)) {
    await runScript(join(place, 'stop.sh'))
    writeMemberFile(folder, 'consoleSettings', text)
  }
  await runScript(join(place, 'start.sh'))
}

function writeScripts(place: string): void {
  const start = startProcessScript(CONSOLE, {
    remark: 'Starts the web console in the background, unless "web --no-keep" has ended that.',
    prepare: `rm -f link\n[ "$(cat settings.json)" != '{}' ] || exit 0`,
    command: '../bcos-ts web --kept "$folder/settings.json"',
    isReady: '[ -s link ]',
    seconds: 60,
  })
  const remark = 'Stops the web console and waits until it has ended.'
  const stop = stopProcessScript(CONSOLE, { remark, leftovers: ['link'] })
  makeFolder(place)
  replaceFile(join(place, 'start.sh'), start, 0o755)
  replaceFile(join(place, 'stop.sh'), stop, 0o755)
}
