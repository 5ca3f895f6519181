/**
 * The web console of the honest member, and the browsers of its people.
 * @module
 */
import { randomUUID } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type IncomingMessage, request } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { memberPath } from '@bcos-ts/shell/internal'
import { Violation } from '../bank/findings.ts'
import { type Machine, SITE, type Trace } from './machine.ts'
import type { Model, Name } from './model.ts'
import { ServiceChild, startServer, stopServers } from './programs.ts'

export interface Answer<T> {
  readonly status: number
  readonly text: string
  readonly body: T
}

type Headers = Readonly<Record<string, string>>
/** An object is sent as JSON, and a text as it is. */
type Body = object | string

export class Office {
  machine: Machine
  readonly #model: Model
  readonly #trace: Trace
  readonly #cookies = new Map<string, string>()
  token = ''

  constructor(machine: Machine, model: Model, trace: Trace) {
    this.machine = machine
    this.#model = model
    this.#trace = trace
  }

  /** It lies beside the folder of the organisation. */
  get usersFile(): string {
    return join(this.machine.disk, 'web-users')
  }

  async addUsers(): Promise<void> {
    for (const [name, { role }] of this.#model.logins) if (role) await this.addUser(name)
  }

  async addUser(name: Name): Promise<void> {
    const [{ machine }, { role, password }] = [this, this.#model.login(name)]
    if (name === 'erp') {
      const said = await machine.must(`web ${machine.folder} --add-token erp --role application`)
      this.token = said.split('\n')[0]!
      return
    }
    writeFileSync(join(SITE, 'password'), password)
    const flags = `--add-user ${name} --role ${role} --password-file ${SITE}/password`
    await machine.must(`web --users ${this.usersFile} ${flags}`)
  }

  open(flags = ''): Promise<void> {
    const { disk, folder, webPort } = this.machine
    this.#cookies.clear()
    return startServer(
      join(disk, 'web'),
      `web ${folder} --users ${this.usersFile} --open-node -p ${webPort} ${flags}`,
    )
  }

  close(): Promise<void> {
    return stopServers(join(this.machine.disk, 'web'))
  }

  /** Kills the console and the service. They run in this process, so they stop in order. The journal then loses all that was written after this call. */
  async kill(): Promise<void> {
    const folder = memberPath(this.machine.folder, 'journal')
    // With another file LOCK, the service would take the journal for a restored copy.
    const files = () =>
      readdirSync(folder).flatMap((name) => (name === 'LOCK' ? [] : join(folder, name)))
    // HEAD is read first, because no crash leaves it ahead of the log.
    const inOrder = files().toSorted(
      (a, b) => Number(b.endsWith('HEAD')) - Number(a.endsWith('HEAD')),
    )
    const written = new Map(inOrder.map((file) => [file, readFileSync(file)]))
    await this.close()
    await ServiceChild.of(this.machine.folder)?.crash(() => {
      for (const file of files()) rmSync(file)
      for (const [file, bytes] of written) writeFileSync(file, bytes, { mode: 0o600 })
    })
  }

  /** A path without a leading slash begins with a group of the service. With a body, the request is a POST. */
  async ask<T>(name: Name, path: string, body?: Body, key?: string): Promise<Answer<T>> {
    const headers = { ...(await this.#credentialsOf(name)), 'idempotency-key': key ?? randomUUID() }
    const response = await this.#send(
      path[0] === '/' ? path : `/api/v1/groups/${path}`,
      headers,
      body,
    )
    const [status, said] = [response.statusCode ?? 0, await text(response)]
    if (status !== 200 || (body !== undefined && path !== '/api/rpc'))
      this.#trace(`  ${name} ${path} ${JSON.stringify(body)?.slice(0, 200)} → ${status} ${said}`)
    return { status, text: said, body: JSON.parse(said) }
  }

  /** What the honest administrator must be able to do. */
  async must<T>(path: string, body?: object): Promise<T> {
    const answer = await this.ask<T>('ann', path, body)
    if (answer.status === 200) return answer.body
    throw new Violation('access', `honest staff cannot use ${path.split('?')[0]}`, answer.text)
  }

  async #credentialsOf(name: Name): Promise<Headers> {
    if (name === 'erp') return { authorization: `Bearer ${this.token}` }
    const { password } = this.#model.login(name)
    if (!this.#cookies.has(password)) {
      const { headers } = (await this.#send('/api/login', {}, { name, password })).resume()
      this.#cookies.set(password, headers['set-cookie']?.[0]?.split(';')[0] ?? '')
    }
    return { cookie: this.#cookies.get(password)! }
  }

  #send(path: string, own: Headers, body: Body | undefined): Promise<IncomingMessage> {
    const headers = { ...own, 'content-type': 'application/json', connection: 'close' }
    const [url, method] = [`http://127.0.0.1:${this.machine.webPort}${path}`, body ? 'POST' : 'GET']
    const content = typeof body === 'string' ? body : JSON.stringify(body)
    return new Promise((resolve, reject) => {
      request(url, { method, headers }, resolve).on('error', reject).end(content)
    })
  }
}
