import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { type AllianceView, decodeInvitation } from '@bcos-ts/alliance/internal'
import { messageOf, systemClock } from '@bcos-ts/common/internal'
import { readNodeFiles } from '@bcos-ts/node'
import { connectAgent, filesOf, urlOfNode } from '@bcos-ts/provision/internal/organisation'
import type { Setup, SetupRequest, SetupState } from '@bcos-ts/web/internal'
import { MAIN_FILE } from '../../main-file.ts'

const PATIENCE_MS = 180_000
const FAILURE = /^error: (.*?)(?: \([A-Z_]+\))?$/m
const INVITATION = /^bcos-ts alliance join (\S+)$/gm
const RECOVERY = /^Recovery file: (.+)\nPassphrase: (.+)$/m
const JOIN_COMMAND = /^\s*(?:npx\s+)?bcos-ts\s+alliance\s+join\s+/

/**
 * Creates an organisation with the commands `alliance create` and `alliance join`. They run in a session of their own, so
 * that Ctrl-C ends the web console only, and not the node.
 */
export class SetupProcess implements Setup {
  readonly #folder: string
  #child: ChildProcess | undefined
  #problem: string | undefined
  #failure: string | undefined
  #troubledSinceMs: number | undefined
  #isMember = false
  /** What the command has printed. */
  #printed = ''
  #url: string | undefined

  constructor(folder: string) {
    this.#folder = folder
  }

  get nodeUrl(): string {
    if (this.#isMember) this.#url ??= urlOfNode(readNodeFiles(filesOf(this.#folder).config))
    return this.#url ?? ''
  }

  /** Lets this process end. What has been created continues without it. */
  release(): void {
    this.#child?.unref()
    this.#child?.stdout?.destroy()
    this.#child?.stderr?.destroy()
  }

  async state(): Promise<SetupState> {
    if (this.#isMember) return this.#finalState()
    const view = await this.#view()
    if (this.#child === undefined && view?.phase === 'member') {
      this.#isMember = true
      // The agent has answered, so only a failure of the command is still a problem.
      this.#problem = this.#failure
      return this.#finalState()
    }
    return this.#child === undefined && view === undefined
      ? { stage: 'new', problem: this.#problem }
      : {
          stage: 'working',
          phrase: view?.phrase,
          digits: view?.digits,
          recovery: this.#recovery(),
          problem: this.#ifPersistent(view?.problem),
        }
  }

  start(request: SetupRequest): void {
    if (this.#child !== undefined) return
    const words = wordsOf(request, this.#folder)
    const child = spawn(process.execPath, [MAIN_FILE, ...words], {
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let messages = ''
    this.#printed = ''
    child.stdout.setEncoding('utf8').on('data', (piece: string) => (this.#printed += piece))
    child.stderr.setEncoding('utf8').on('data', (piece: string) => (messages += piece))
    const end = (problem: string | undefined): void => {
      this.#child = undefined
      this.#problem = this.#failure = problem
    }
    child.once('error', (error) => end(messageOf(error)))
    child.once('close', (code) => end(code === 0 ? undefined : reasonIn(messages)))
    this.#child = child
  }

  forgetSecrets(): void {
    this.#printed = ''
    this.#problem = undefined
  }

  #finalState(): SetupState {
    const invitations = Array.from(this.#printed.matchAll(INVITATION), ([, text = '']) => ({
      name: decodeInvitation(text).name,
      text,
    }))
    return { stage: 'member', invitations, recovery: this.#recovery(), problem: this.#problem }
  }

  #recovery(): SetupState['recovery'] {
    const [, file, passphrase = ''] = RECOVERY.exec(this.#printed) ?? []
    return file === undefined ? undefined : { file: resolve(file), passphrase }
  }

  /** Returns `problem` only once it has persisted, because the agent always reports one while its node is starting. */
  #ifPersistent(problem: string | undefined): string | undefined {
    const nowMs = systemClock.nowMs()
    this.#troubledSinceMs = problem === undefined ? undefined : (this.#troubledSinceMs ?? nowMs)
    return nowMs - (this.#troubledSinceMs ?? nowMs) >= PATIENCE_MS ? problem : undefined
  }

  /** The agent's view of the alliance; `undefined` while no agent answers. */
  async #view(): Promise<AllianceView | undefined> {
    if (!existsSync(filesOf(this.#folder).settings)) return undefined
    try {
      return await connectAgent(this.#folder).view()
    } catch (error) {
      if (this.#child === undefined) this.#problem = messageOf(error)
      return undefined
    }
  }
}

/** The command line for a setup request. Texts from the page stand after an equals sign or after `--`, so that none becomes an option. */
function wordsOf(request: SetupRequest, folder: string): readonly string[] {
  const common = [`--folder=${folder}`, ...(request.host === '' ? [] : [`--host=${request.host}`])]
  if (request.displayName) common.push(`--display-name=${request.displayName}`)
  if (request.backupTo?.trim()) common.push(`--backup-to=${request.backupTo.trim()}`)
  if (request.isWithoutBackups === true) common.push('--without-backups')
  if (request.trustee?.trim()) common.push(`--trustee=${request.trustee.trim()}`)
  if (request.kind === 'join') {
    const invitation = request.invitation.replace(JOIN_COMMAND, '').replaceAll(/\s/g, '')
    return ['alliance', 'join', ...common, '--', invitation]
  }
  const { name, title, isGuomi, banks = '', regulator = '' } = request
  const own = [`--title=${title}`, ...(isGuomi ? ['--guomi'] : [])]
  if (banks.trim() !== '') own.push(`--invite=${banks}`)
  if (regulator.trim() !== '') own.push(`--regulator=${regulator}`)
  return ['alliance', 'create', ...common, ...own, '--', name]
}

function reasonIn(messages: string): string {
  return FAILURE.exec(messages)?.[1] ?? messages.trim()
}
