// @module-tag platform
/** Programs of others that know only the OpenAPI document of the service. The test installs them into its folder. */
import { Buffer } from 'node:buffer'
import { execFile, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TestAlliance } from '../members/fixture.ts'
import { type Member, startMembers } from './members.ts'

const GENERATOR = 'org.openapitools:openapi-generator-cli:7.16.0'
const SCHEMATHESIS = 'schemathesis==4.32.5'
const EXAMPLE = fileURLToPath(fileOf('service', 'examples/FinanceInvoice.java'))
const GUIDE = fileURLToPath(new URL('../../../../docs/guides/service.md', import.meta.url))
const INVOICE = Buffer.from(Array.from({ length: 70_000 }, (_, at) => at % 251))

const missing = ['javac', 'mvn', 'python3'].filter(
  (one) => spawnSync(one, ['--version']).status !== 0,
)
const note =
  missing.length === 0 ? '' : ` (skipped: the tools of clients lack ${missing.join(', ')})`

describe.skipIf(note !== '')(`clients of the service${note}`, { timeout: 900_000 }, () => {
  let alliance: TestAlliance
  let members: Member[]
  const env = { ...process.env }
  const run = (program: string, ...args: string[]): Promise<string> =>
    new Promise((resolve, reject) => {
      execFile(
        program,
        args,
        { cwd: alliance.folder, env, maxBuffer: 2 ** 26 },
        (error, out, err) =>
          error === null ? resolve(out) : reject(new Error(`${program} has failed:\n${out}${err}`)),
      )
    })
  const definition = (): string => `${members[0]!.url}/api/v1/openapi.json`

  beforeAll(async () => {
    alliance = await TestAlliance.open()
    members = await startMembers(alliance, ['bank', 'buyer', 'supplier'])
    for (const { name, url, token } of members) {
      env[`${name.toUpperCase()}_URL`] = url
      env[`${name.toUpperCase()}_TOKEN`] = token
    }
  }, 600_000)
  afterAll(() => alliance.dispose())

  it('finances an invoice once with a Java client from openapi-generator', async () => {
    const [options = ''] = /--additional-properties=\S+/.exec(readFileSync(GUIDE, 'utf8')) ?? []
    await run(
      'mvn',
      '-B',
      '-q',
      'dependency:copy',
      `-Dartifact=${GENERATOR}`,
      '-DoutputDirectory=.',
      '-Dmdep.stripVersion',
    )
    await run(
      'java',
      '-jar',
      'openapi-generator-cli.jar',
      'generate',
      '-g',
      'java',
      '-i',
      definition(),
      '-o',
      'client',
      options,
    )
    await run('mvn', '-B', '-q', '-f', 'client', 'dependency:copy-dependencies')
    const sources = readdirSync(join(alliance.folder, 'client/src/main/java'), {
      recursive: true,
      encoding: 'utf8',
    })
      .filter((file) => file.endsWith('.java'))
      .map((file) => `client/src/main/java/${file}`)
    const classPath = ['-cp', ['classes', 'client/target/dependency/*'].join(delimiter)]
    await run('javac', ...classPath, '-encoding', 'UTF-8', '-d', 'classes', EXAMPLE, ...sources)
    writeFileSync(join(alliance.folder, 'invoice 17.pdf'), INVOICE)

    for (const _ of ['first run', 'second run'])
      expect(await run('java', ...classPath, 'FinanceInvoice', 'invoice 17.pdf')).toBe(
        'bank owns the claim of invoice 17.pdf, and the supplier has 47318642.57 cny.\n',
      )
    const bank = members[0]!
    expect((await bank.ask('balances')).json.items).toMatchObject([{ amount: '2681357.43' }])
    const headers = { Authorization: `Bearer ${bank.token}` }
    const content = await fetch(`${bank.url}/api/v1/groups/trade/documents/0/content`, { headers })
    expect(INVOICE.equals(Buffer.from(await content.arrayBuffer()))).toBe(true)
  })

  it('gives Schemathesis no answer that breaks the definition', async () => {
    await run('python3', '-m', 'venv', 'python')
    await run('python/bin/pip', 'install', '--quiet', SCHEMATHESIS)
    // Random names find nothing, so the second run gets those of the financed invoice.
    const known = 'group = "trade"\nasset = "cny"\ndocument = "0"\nreceivable = 1\nwait = 0\n'
    for (const parameters of ['wait = 0\n', known]) {
      writeFileSync(join(alliance.folder, 'schemathesis.toml'), `[parameters]\n${parameters}`)
      const report = await run(
        'python/bin/st',
        'run',
        definition(),
        `--header=Authorization: Bearer ${members[0]!.token}`,
        '--checks=all',
        // A request of the right form can still name what does not exist.
        '--exclude-checks=positive_data_acceptance',
        '--phases=coverage,fuzzing',
        '--max-examples=20',
        '--seed=1',
        '--suppress-health-check=all',
        '--request-timeout=300',
      )
      expect(report).toMatch(/(\d{3,}) generated, \1 passed/)
    }
  })
})
