/**
 * The managed web console: a background process of a member that starts and stops with its node and its agent.
 * @module
 */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { memberPath, pathFromMember } from '@bcos-ts/shell/internal'
import {
  dropProcess,
  keepProcess,
  type ManagedProcess,
  managedOptionsOf,
} from './managed-process.ts'

const CONSOLE: ManagedProcess = {
  name: 'web',
  title: 'the web console',
  command: 'web',
  place: 'keptConsole',
  settings: 'consoleSettings',
  isReady: '[ -s link ]',
  leftovers: ['link'],
}
const PATHS = ['users', 'oidc', 'data', 'index', 'tokenFile', 'caFile'] as const
const ANSWER_MS = 10_000

type Paths = { readonly [TName in (typeof PATHS)[number]]?: string }

/** The options of `bcos-ts web` that are saved for the managed web console. */
export interface ConsoleSettings extends Paths {
  readonly host: string
  readonly port: string
  readonly allowHost: readonly string[]
  readonly otherUrl: readonly string[]
  readonly trustedProxy?: readonly string[]
}

const mapPaths = (paths: Paths, change: (path: string) => string): Paths =>
  Object.fromEntries(PATHS.flatMap((name) => (paths[name] ? [[name, change(paths[name])]] : [])))

/**
 * Reads the saved options of the managed web console, or returns `undefined` if the member has none. Throws
 * `CLI_FILE_UNREADABLE`.
 */
export function managedConsoleOf(folder: string): ConsoleSettings | undefined {
  const options = managedOptionsOf<ConsoleSettings>(folder, CONSOLE)
  return options && { ...options, ...mapPaths(options, (path) => resolve(folder, path)) }
}

/**
 * Starts the web console with these settings, now and at every start of the member. If it fails to start, the previous
 * settings stay.
 */
export async function keepConsole(folder: string, settings: ConsoleSettings): Promise<void> {
  const { host, port, allowHost, otherUrl, trustedProxy } = settings
  const paths = mapPaths(settings, (path) => pathFromMember(folder, path))
  await keepProcess(folder, CONSOLE, { host, port, allowHost, otherUrl, trustedProxy, ...paths })
}

/** Stops the managed web console, and no longer starts it with the member. */
export function dropConsole(folder: string): Promise<void> {
  return dropProcess(folder, CONSOLE)
}

/** Returns the login link of the managed web console, or `undefined` if the console does not answer. */
export async function linkOfConsole(folder: string): Promise<string | undefined> {
  try {
    const link = readFileSync(memberPath(folder, 'consoleLink'), 'utf8').trim()
    const init = { signal: AbortSignal.timeout(ANSWER_MS), headers: { connection: 'close' } }
    await (await fetch(new URL('metrics', link), init)).arrayBuffer()
    return link
  } catch {
    // The console is not running: a stopped one has no link file, and a crashed one does not answer.
    return undefined
  }
}
