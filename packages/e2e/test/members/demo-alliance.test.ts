// @module-tag long
/** `npm start -- --alliance`, and the commands that need real members. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isFree } from '@bcos-ts/chain-builder/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Reader } from '../guides/reader.ts'
import type { Job } from '../guides/shell.ts'

describe('the demonstration of an alliance', { concurrent: false }, () => {
  let reader: Reader
  let demo: Job
  let firstPort = 0

  const pathOf = (...parts: readonly string[]): string => join(reader.shell.root, ...parts)
  const as = (name: string, ...words: readonly string[]) =>
    bcosTs([...words, '-d', pathOf('demo-alliance', name)])

  beforeAll(async () => {
    reader = await Reader.open()
    firstPort = await reservePorts(16)
  })
  afterAll(() => reader.shell.close())

  it('finances an invoice, and prints a link that logs in with each role', async () => {
    demo = reader.start(`bcos-ts demo --alliance --port ${firstPort}`)
    await demo.printed(/Ctrl-C stops/)
    expect(demo.output()).toContain('authority sees that bank-a has paid bank-b 47,318,642.57 cny')
    expect(demo.output()).toContain('bank-c sees that bank-a has paid bank-b a hidden amount')
    expect(demo.output()).toMatch(
      /repayment to bank-a +48,300,000.00 cny\s+closing balance +21,700,000.00 cny/,
    )
    const roles: unknown[] = []
    for (const [, url, token] of demo.output().matchAll(/(http:\S+)#login=(\S+)/g)) {
      const headers = { 'content-type': 'application/json' }
      const body = JSON.stringify({ token })
      const login = await fetch(`${url}api/login`, { method: 'POST', headers, body })
      const cookie = login.headers.get('set-cookie')?.split(';')[0] ?? ''
      const session = await fetch(`${url}api/session`, { headers: { cookie } })
      roles.push(Reflect.get(Object(await session.json()), 'role'))
    }
    expect(roles).toEqual(['clerk', 'clerk', 'clerk', 'auditor', 'operator'])
  })

  it('refuses to run twice, or in a folder with other files', async () => {
    const again = (folder: string) => reader.type(`bcos-ts demo --alliance -o ${folder}`, 1)
    expect(await again('demo-alliance')).toContain('CLI_PORT_IN_USE')
    expect(await again('.')).toContain('CLI_OUTPUT_EXISTS')
  })

  it('leaves an offer to decide', async () => {
    await until('the offer has arrived', async () =>
      (await as('bank-b', 'offer', 'list')).out.includes('12,348,000.00 cny'),
    )
    expect((await as('bank-b', 'offer', 'decline', '2')).out).toBe(
      'Declined 1 offer, and returned 12,348,000.00 cny to bank-a.\n',
    )
  })

  it('pays once if a killed command is typed again', async () => {
    const line = 'bcos-ts pay bank-c 77.70 cny -d demo-alliance/bank-a'
    // Its output fills a pipe that nobody reads, so it cannot show an outcome before it is killed.
    const stuck = `mkfifo full && exec 3<>full && { yes >&3 & } && sleep 1 && echo $$ >job.pid && ${line} >&3`
    const job = reader.shell.start(stuck)
    const count = async (): Promise<number> =>
      (await as('bank-a', 'operations', '--all')).out.split('Pay 77.70 cny').length - 1
    await until('the service has the payment', async () => (await count()) > 0)
    process.kill(-Number(readFileSync(pathOf('job.pid'), 'utf8')), 'SIGKILL')
    await job.ended
    expect(await reader.type(line)).toMatch(/Paid 77.70 cny to bank-c. .*nothing was repeated/)
    expect(await count()).toBe(1)
  })

  it('saves a document only under a plain name, and replaces no file', async () => {
    const [name, inbox] = ['.profile\u001B[2J', pathOf('inbox')]
    mkdirSync(inbox)
    writeFileSync(pathOf(name), 'hello')
    expect((await as('bank-b', 'document', 'send', pathOf(name), 'bank-c')).exitCode).toBe(0)
    expect((await as('bank-b', 'document', 'list')).out).toContain(String.raw`.profile\u001b[2J`)
    const save = (...words: readonly string[]) => as('bank-b', 'document', 'save', ...words)
    expect((await save('3', inbox)).err).toContain('no plain name')
    await save('0', inbox)
    expect((await save('3', join(inbox, 'invoice-7731.txt'))).err).toContain('CLI_OUTPUT_EXISTS')
    expect(readdirSync(inbox)).toEqual(['invoice-7731.txt'])
    expect(readFileSync(join(inbox, 'invoice-7731.txt'), 'utf8')).toContain('battery packs')
  })

  it('stops all members after Ctrl-C', async () => {
    await demo.stop()
    expect(await demo.ended).toBe(0)
    for (let port = firstPort; port < firstPort + 16; port++)
      expect(await isFree('127.0.0.1', port)).toBe(true)
    expect(existsSync(pathOf('demo-alliance/bank-a/agent/control.json'))).toBe(false)
  })
})
