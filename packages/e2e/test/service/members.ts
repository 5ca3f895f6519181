/**
 * Members as processes, each with its web console and an API token. The first one seals the group `trade`, and the others write.
 * @module
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { serviceInitOf } from '@bcos-ts/provision/internal/service'
import { httpTransport } from '@bcos-ts/sdk'
import type { ServiceInit } from '@bcos-ts/service'
import { LOCAL_ACTOR, ServiceClient, ServiceGateway } from '@bcos-ts/service/internal'
import type { TestAlliance } from '../members/fixture.ts'
import type { Machine } from '../members/machines.ts'

export const GROUP = 2
/** A stalled console closes an idle connection before it reads the next request from it. */
const NO_KEEP_ALIVE = { Connection: 'close' } as const

export interface Answer {
  readonly status: number
  // oxlint-disable-next-line typescript/no-explicit-any -- tests compare the JSON of any route
  readonly json: any
}

function runsService(pid: number): boolean {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('run-service')
  } catch {
    return false
  }
}

export class Member {
  readonly name: string
  readonly machine: Machine
  readonly url: string
  readonly nodeUrl: string
  token = ''
  console: ChildProcess | undefined
  #printed = ''

  constructor(alliance: TestAlliance, name: string) {
    const slot = alliance.machines.length
    const [backups, passphrase] = [
      join(alliance.folder, 'backups'),
      join(alliance.folder, 'passphrase'),
    ]
    this.name = name
    this.machine = alliance.addMachine(
      name,
      '--backup-to',
      backups,
      '--passphrase-file',
      passphrase,
    )
    this.nodeUrl = alliance.rpcUrlOf(slot)
    this.url = `http://127.0.0.1:${alliance.sparePortOf(slot)}`
    alliance.beforeDisposal(() => this.killConsole())
  }

  pathOf(path: string): string {
    return join(this.machine.folder, 'alliance', path)
  }

  async startConsole(...options: readonly string[]): Promise<void> {
    const words = [
      this.machine.program,
      'web',
      'alliance',
      '--port',
      new URL(this.url).port,
      ...options,
    ]
    const child = spawn(process.execPath, words, {
      cwd: this.machine.folder,
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    this.console = child
    this.#printed = ''
    child.stdout.on('data', (piece) => (this.#printed += String(piece)))
    await until(
      'the console runs',
      () => child.exitCode !== null || this.#printed.includes('#login='),
    )
  }

  /** Adds an administrator to the file `users`. */
  async addUser(name: string): Promise<void> {
    const password = join(this.machine.folder, 'password')
    writeFileSync(password, `the password of ${name}`)
    await this.machine.do(
      'web',
      '--users',
      'users',
      '--add-user',
      name,
      '--role',
      'administrator',
      '--password-file',
      password,
    )
  }

  async killConsole(): Promise<void> {
    const child = this.console
    this.console = undefined
    if (child?.kill('SIGKILL') === true) await once(child, 'close')
  }

  agentPid(): number {
    return Number(readFileSync(this.pathOf('agent/agent.pid'), 'utf8'))
  }

  /** Waits until the agent has a process for its service, other than `former`. */
  async servicePid(former?: number): Promise<number> {
    const agent = this.agentPid()
    let pid = 0
    await until('the agent starts its service', () => {
      const children = readFileSync(`/proc/${agent}/task/${agent}/children`, 'utf8').split(' ')
      pid = children.map(Number).find((one) => one !== former && runsService(one)) ?? 0
      return pid > 0
    })
    return pid
  }

  async killService(): Promise<void> {
    process.kill(await this.servicePid(), 'SIGKILL')
  }

  /**
   * Lets this process run the service, with a link and a clock of its own. The agent's process for the service stands still until
   * `release`, so the returned `open` can also start further services.
   */
  async takeService(parts: ServiceInit['parts']) {
    const open = (given: ServiceInit['parts']): ServiceClient => {
      const init = {
        ...serviceInitOf(this.pathOf(''))!,
        isRunByAgent: undefined,
        parts: given ?? {},
      }
      return new ServiceClient(new ServiceGateway(init, { hasThread: false }), LOCAL_ACTOR)
    }
    const former = await this.servicePid()
    const client = open(parts)
    process.kill(this.agentPid(), 'SIGSTOP')
    try {
      process.kill(former, 'SIGKILL')
      await client.gateway.send({ name: 'greet' })
    } finally {
      process.kill(this.agentPid(), 'SIGCONT')
    }
    const next = await this.servicePid(former)
    process.kill(next, 'SIGSTOP')
    return { client, open, release: () => void process.kill(next, 'SIGCONT') }
  }

  async killNode(): Promise<void> {
    process.kill(Number(readFileSync(this.pathOf('node0/node.pid'), 'utf8')), 'SIGKILL')
    await until('the node has ended', () =>
      fetch(this.nodeUrl).then(
        () => false,
        () => true,
      ),
    )
  }

  async startNode(): Promise<void> {
    await until('the node runs', async () => {
      await once(spawn('sh', [this.pathOf('node0/start.sh')], { stdio: 'ignore' }), 'close')
      return fetch(this.nodeUrl).then(
        () => true,
        () => false,
      )
    })
  }

  localToken(): string {
    return readFileSync(this.pathOf('node0/local.token'), 'utf8').trim()
  }

  /** The result of a JSON-RPC method of its node, in the group. */
  async askNode(method: string, ...params: readonly unknown[]): Promise<unknown> {
    const transport = httpTransport({ url: this.nodeUrl, token: this.localToken() })
    try {
      return await transport.request(method, [GROUP, ...params])
    } finally {
      await transport.close()
    }
  }

  /** One request of the API. A path is relative to the group. */
  async ask(path: string, body?: object, key?: string): Promise<Answer> {
    const response = await fetch(new URL(path, `${this.url}/api/v1/groups/trade/`), {
      method: body === undefined ? 'GET' : 'POST',
      headers: {
        ...NO_KEEP_ALIVE,
        Authorization: `Bearer ${this.token}`,
        ...(key !== undefined && { 'Idempotency-Key': key }),
      },
      ...(body && { body: JSON.stringify(body) }),
    })
    return { status: response.status, json: await response.json() }
  }

  /** Repeats a write as the guide says, and also while what it needs from other members is on its way. */
  async write(path: string, body: object, key: string): Promise<Answer['json']> {
    let answer: Answer | undefined
    await until(`${key} has an outcome`, async () => {
      answer = await this.ask(`${path}?retry=true`, body, key).catch(() => undefined)
      return (
        answer !== undefined &&
        ![202, 404, 429, 503].includes(answer.status) &&
        answer.json.code !== 'SERVICE_NOT_READY'
      )
    })
    if (answer?.status !== 200) throw new Error(`${key}: ${JSON.stringify(answer)}`)
    return answer.json
  }

  /** A request of the console, as the user of its link. */
  async administer(path: string, body: object): Promise<void> {
    const token = /#login=(\w+)/.exec(this.#printed)?.[1]
    const login = await fetch(`${this.url}/api/login`, {
      method: 'POST',
      headers: NO_KEEP_ALIVE,
      body: JSON.stringify({ token }),
    })
    const headers = {
      ...NO_KEEP_ALIVE,
      Cookie: login.headers.get('set-cookie')?.split(';')[0] ?? '',
      'Idempotency-Key': path,
    }
    const response = await fetch(this.url + path, {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    })
    if (!response.ok) throw new Error(await response.text())
  }
}

export async function startMembers(
  alliance: TestAlliance,
  names: readonly string[],
): Promise<Member[]> {
  writeFileSync(join(alliance.folder, 'passphrase'), 'a passphrase for tests')
  const members = names.map((name) => new Member(alliance, name))
  const [founder, ...others] = [members[0]!, ...members.slice(1)]
  await founder.machine.create(founder.name, '--approvals', '1')
  for (const { machine, name } of others) await alliance.admit(machine, name, '--participant')
  const writers = others.length > 0 ? ['--writers', names.slice(1).join()] : []
  await alliance.createGroup('trade', '--business', ...writers)
  await Promise.all(
    members.map(async (member) => {
      member.token = (
        await member.machine.do('web', 'alliance', '--add-token', 'erp', '--role', 'application')
      ).trim()
      await member.startConsole()
      await until('the group runs', async () => (await member.ask('operations')).status === 200)
    }),
  )
  return members
}
