/**
 * The members of the demonstration, as real organisations on this machine.
 * @module
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type AllianceView, invitePartners } from '@bcos-ts/alliance/internal'
import { freePorts, isFree } from '@bcos-ts/chain-builder/internal'
import { messageOf, sleep, systemClock, systemTimers } from '@bcos-ts/common/internal'
import { moveFile } from '@bcos-ts/common/internal/files'
import {
  createOrganisation,
  type OrganisationRequest,
  startOrganisation,
} from '@bcos-ts/provision/internal'
import { connectAgent, filesOf, readSettings } from '@bcos-ts/provision/internal/organisation'
import { OutputExistsError, PortInUseError, ProbeFailedError } from '@bcos-ts/shell/internal'
import { obstacleIn } from '../commands/approve/await-group.ts'
import type { DemoInit } from './demo.ts'

export const MEMBERS = ['bank-a', 'bank-b', 'bank-c', 'authority'] as const
export type MemberName = (typeof MEMBERS)[number]
export const GROUP = 'business'

const HOST = '127.0.0.1'
const POLL_MS = 100
const DEADLINE_MS = 180_000
/** The names of the files that mark the folder of a demonstration. Only the folder of an unfinished one is ever removed. */
const [UNFINISHED, FINISHED] = ['.demo-unfinished', '.demo-finished']
/**
 * A shell script that stops the members when its input ends, which also happens when this process gets `kill -9`. The members run in the
 * background, and would otherwise outlive this process. If the input ends without a line, a member may still be starting, so the script
 * stops all again after ten seconds.
 */
const WATCHDOG =
  'stop() { for one; do sh "$one" & done; wait; }; read -r line || { stop "$@"; sleep 10; }; stop "$@"'

export interface AllianceInit extends DemoInit {
  readonly firstPort: number | undefined
}

/** The four ports of each member. The ports of all members are chosen before any starts, because a member opens some of its ports only later. */
async function portsFrom(first: number | undefined): Promise<readonly string[]> {
  const { length } = MEMBERS
  const { p2p, channel, rpc } =
    first === undefined
      ? await freePorts({ nodeCount: 2 * length })
      : { p2p: first, channel: first + 2 * length, rpc: first + 3 * length }
  return MEMBERS.map((_, at) => [p2p, channel, rpc, p2p + length].map((port) => port + at).join())
}

export class LocalAlliance {
  readonly #init: AllianceInit
  #stopAll: (() => Promise<unknown>) | undefined
  #creating: Promise<unknown> = Promise.resolve()
  #isStopped = false
  #ports: readonly string[] = []

  constructor(init: AllianceInit) {
    this.#init = init
  }

  folderOf(name: MemberName): string {
    return join(this.#init.folder, name)
  }

  /**
   * Starts the members, and resolves when their group runs. Throws `CLI_PORT_IN_USE` if the members run already, and `CLI_OUTPUT_EXISTS`
   * for another folder.
   */
  async start(say: (line: string) => void): Promise<void> {
    const { folder } = this.#init
    const files = existsSync(folder) ? readdirSync(folder) : []
    if (files.length > 0 && !files.includes(FINISHED) && !files.includes(UNFINISHED))
      throw new OutputExistsError(folder, '--output')
    await this.#assertNoneRuns()
    this.#watch()
    if (files.includes(FINISHED)) {
      say(`Using the members in ${folder}`)
      for (const name of MEMBERS)
        await this.#launch(async () => startOrganisation(this.folderOf(name)))
    } else {
      for (const file of files.filter((one) =>
        /^(?:bank-[abc]|authority|backups)(?:\.recovery)?$/.test(one),
      ))
        rmSync(join(folder, file), { recursive: true })
      mkdirSync(join(folder, 'backups'), { recursive: true })
      writeFileSync(join(folder, UNFINISHED), '')
      await this.#found(say)
      moveFile(join(folder, UNFINISHED), join(folder, FINISHED))
    }
    for (const name of MEMBERS)
      await this.#until(name, 'runs the group', ({ groups }) =>
        groups.some(
          ({ chain, status }) => status === 'running' && obstacleIn(chain, name) === undefined,
        ),
      )
    say(`All four seal the group "${GROUP}". Only the banks write.`)
  }

  /** Stops all members. It can be called at any time, also during `start`. */
  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#creating.catch(() => {})
    await this.#stopAll?.()
  }

  /** Repeats an attempt until it has a result, because each member learns of the others' steps a moment later. */
  async retry<T>(what: string, attempt: () => Promise<T | undefined | false>): Promise<T> {
    const endMs = systemClock.nowMs() + DEADLINE_MS
    for (let reason = ''; ; await sleep(systemTimers, POLL_MS)) {
      this.#assertRunning()
      const result = await attempt().catch((error: unknown) => {
        reason = `: ${messageOf(error)}`
        return undefined
      })
      if (result !== undefined && result !== false) return result
      if (systemClock.nowMs() > endMs)
        throw new ProbeFailedError(`waited ${DEADLINE_MS / 1000} s until ${what}${reason}`)
    }
  }

  #assertRunning(): void {
    if (this.#isStopped) throw new Error('the demonstration has stopped')
  }

  async #assertNoneRuns(): Promise<void> {
    for (const folder of MEMBERS.map((name) => this.folderOf(name))) {
      if (!existsSync(filesOf(folder).settings)) continue
      for (const port of Object.values(readSettings(folder).ports))
        if (!(await isFree(HOST, port))) throw new PortInUseError(port, this.#init.folder)
    }
  }

  #watch(): void {
    this.#assertRunning()
    const scripts = MEMBERS.map((name) => filesOf(this.folderOf(name)).stopAll)
    const watchdog = spawn('sh', ['-c', WATCHDOG, 'sh', ...scripts], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    })
    const ended = once(watchdog, 'exit')
    ended.catch(() => {})
    this.#stopAll = () => {
      watchdog.stdin.on('error', () => {}).end('\n')
      return ended
    }
  }

  /** Runs a step that starts a process. `stop` waits for it, so that no process starts after the others have stopped. */
  async #launch(start: () => Promise<unknown>): Promise<void> {
    // The short sleep lets a pending signal arrive, which happens only between two turns of the event loop.
    await sleep(systemTimers, 1)
    this.#assertRunning()
    await (this.#creating = start())
  }

  #until(
    name: MemberName,
    what: string,
    holds: (view: AllianceView) => boolean,
  ): Promise<AllianceView> {
    return this.retry(`${name} ${what}`, async () => {
      const view = await connectAgent(this.folderOf(name)).view()
      return holds(view) && view
    })
  }

  #create(
    name: MemberName,
    origin: OrganisationRequest['origin'],
    say: (line: string) => void,
  ): Promise<void> {
    const { folder, isGuomi, command } = this.#init
    const isFounder = origin.kind === 'founder'
    const request: OrganisationRequest = {
      name,
      origin,
      isGuomi,
      folder: this.folderOf(name),
      host: HOST,
      ports: this.#ports[MEMBERS.indexOf(name)],
      // One member is enough to show backups, and nothing in the demo has a value.
      backups: isFounder && { destination: join(folder, 'backups') },
    }
    return this.#launch(() =>
      createOrganisation(request, {
        command: [process.execPath, command],
        clock: systemClock,
        onProgress: () => {},
        onBackups: ({ words }) => say(`${name} has backups. Their passphrase is: ${words}`),
      }),
    )
  }

  async #found(say: (line: string) => void): Promise<void> {
    this.#ports = await portsFrom(this.#init.firstPort)
    const [founder, ...partners] = MEMBERS
    const banks = partners.filter((name) => name !== 'authority')
    await this.#create(founder, { kind: 'founder', title: 'Demo alliance', approvals: 1 }, say)
    await this.#until(founder, 'has created the alliance', ({ phase }) => phase === 'member')
    say(`${founder} has created the alliance in ${this.#init.folder}, and invites the others.`)
    const invitations = await invitePartners(
      connectAgent(this.folderOf(founder)),
      { founder, group: GROUP, banks, regulators: ['authority'], participants: [], witnesses: [] },
      1,
    )
    let admitted = Promise.resolve()
    for (const name of partners) {
      const invitation = invitations.find((one) => one.name === name)?.text ?? ''
      await this.#create(name, { kind: 'candidate', invitation }, say)
      // The admission is not awaited here, so that the next member starts meanwhile.
      admitted = admitted.then(() => this.#admit(name, say))
      admitted.catch(() => {})
    }
    await admitted
    for (const name of banks)
      await this.retry(`${name} accepts the group`, async () => {
        await connectAgent(this.folderOf(name)).answer({ groups: [GROUP], isYes: true })
        return true
      })
  }

  async #admit(name: MemberName, say: (line: string) => void): Promise<void> {
    const isOwn = (one: { readonly name: string }): boolean => one.name === name
    const { phrase: words = '' } = await this.#until(
      name,
      'has its words',
      ({ phrase }) => !!phrase,
    )
    const { requests } = await this.#until('bank-a', `has the request of ${name}`, (view) =>
      view.requests.some(isOwn),
    )
    const request = requests.find(isOwn)?.id ?? ''
    await connectAgent(this.folderOf('bank-a')).vote({ request, isFor: true, words })
    await this.#until(name, 'is a member', ({ phase }) => phase === 'member')
    say(`${name} has joined with its own keys, node and agent.`)
  }
}
