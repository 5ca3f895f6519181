/**
 * Organisations that type the commands of a page, each in its own folder. The comment of a command says who types it.
 * @module
 */
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { AllianceView } from '@bcos-ts/alliance/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { connectAgent } from '@bcos-ts/provision/internal/organisation'
import { Client, Documents, httpTransport } from '@bcos-ts/sdk'
import type { Reader } from './reader.ts'
import type { Job } from './shell.ts'

const PORTS = [30_300, 20_200, 8545, 30_400]

export class GuideMembers {
  readonly reader: Reader
  readonly names: readonly string[]

  constructor(reader: Reader, names: readonly string[]) {
    this.reader = reader
    this.names = names
    for (const name of [...names, 'backups']) mkdirSync(this.path(name))
  }

  path(...parts: readonly string[]): string {
    return join(this.reader.shell.root, ...parts)
  }

  view(name: string): Promise<AllianceView> {
    return connectAgent(this.path(name, 'alliance')).view()
  }

  /** Runs a command to its end, and resolves with its output. Throws for another exit code. */
  type(
    name: string,
    command: string,
    options: { input?: string; exitCode?: number } = {},
  ): Promise<string> {
    return this.reader.shell.run(this.#line(name, command), options)
  }

  start(name: string, command: string): Job {
    return this.reader.shell.start(this.#line(name, command))
  }

  /** Runs commands of the console in group 2. */
  console(name: string, commands: string, exitCode = 0): Promise<string> {
    return this.type(name, `bcos-ts console alliance -g 2 -c '${commands}'`, { exitCode })
  }

  /** A person needs longer to change machines than a block needs to arrive. */
  async agree(names: readonly string[] = this.names): Promise<void> {
    const heightAt = async (name: string, groupId: number): Promise<unknown> => {
      const { url, token } = this.#accessOf(name)
      const body = JSON.stringify({
        jsonrpc: '2.0',
        id: 1,
        method: 'getBlockNumber',
        params: [groupId],
      })
      const answer = await fetch(url, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}` },
        body,
      })
      return Reflect.get(Object(await answer.json()), 'result')
    }
    for (const groupId of [1, 2]) {
      await until(`all have the blocks of group ${groupId}`, async () => {
        const heights = await Promise.all(
          names.map((name) => heightAt(name, groupId).catch(() => name)),
        )
        return new Set(heights).size === 1
      })
    }
  }

  /** A recovered node fetches the documents that are newer than its backup in the background. */
  async untilDocumentsAreAt(name: string): Promise<void> {
    const client = new Client({ transport: httpTransport(this.#accessOf(name)), groupId: 2 })
    await until(`${name} has all documents`, async () =>
      (await new Documents({ client }).list()).every(({ copy }) => copy === 'here'),
    )
    await client.close()
  }

  /** Ends the processes of a member without warning, and deletes all its files. */
  destroy(name: string): void {
    for (const file of ['node0/node.pid', 'agent/agent.pid'])
      process.kill(Number(readFileSync(this.path(name, 'alliance', file), 'utf8')), 'SIGKILL')
    rmSync(this.path(name), { recursive: true, maxRetries: 10 })
    mkdirSync(this.path(name))
  }

  #accessOf(name: string): { readonly url: string; readonly token: string } {
    return {
      url: this.reader.local(`http://127.0.0.1:${8545 + this.names.indexOf(name)}`),
      token: readFileSync(this.path(name, 'alliance/node0/local.token'), 'utf8').trim(),
    }
  }

  #line(name: string, typed: string): string {
    const ports = PORTS.map((first) => first + this.names.indexOf(name)).join()
    const command = typed
      .replace(/ +# \S+$/, '')
      .replace(/alliance (?:create|join)/, `$& --host 127.0.0.1 --ports ${ports}`)
    return `(cd '${this.path(name)}' && ${this.reader.local(command).replace('/mnt/backups', this.path('backups'))})`
  }
}

/** The name in the comment of a command. */
export const typistOf = (command: string): string => /# (\S+)$/.exec(command)?.[1] ?? ''
