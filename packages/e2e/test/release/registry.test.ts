// @module-tag platform
/** Publishes all packages to a registry on loopback, with the command of the workflow, and uses them in empty folders. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '@bcos-ts/fixtures/packages'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { installEachAlone, loadFailures, typeErrors } from '../../../../scripts/api/installed.ts'
import { Shell } from '../guides/shell.ts'
import { type LocalRegistry, startRegistry } from './local-registry.ts'
import { untestedPackages } from './untested-packages.ts'

const TIMEOUT_MS = 15 * 60_000
const PUBLISH = 'npm run release:publish -- --registry "$REGISTRY"'
/** Publishing refuses the placeholder of the manifests. Nothing connects to this address. */
const REPOSITORY = 'https://git.internal/bcos-ts'
const EXAMPLES = ['01-hash-and-sign', '02-tables', '11-replicated-log']

const read = (...path: string[]): string => readFileSync(join(ROOT, ...path), 'utf8')
const { version } = JSON.parse(read('packages/cli/package.json'))

describe('a registry', { timeout: TIMEOUT_MS }, () => {
  const shell = new Shell([])
  let registry: LocalRegistry
  let published = ''

  /** Each run has its own cache, because it publishes other files under the same version. */
  function run(folder: string, command: string): Promise<string> {
    mkdirSync(join(shell.root, folder), { recursive: true })
    const settings = `npm_config_registry=${registry.url} npm_config_cache='${shell.root}/cache'`
    const quiet = 'npm_config_audit=false npm_config_update_notifier=false'
    return shell.run(`(export ${settings} ${quiet}; cd '${folder}' && ${command}\n)`)
  }

  const publish = (): Promise<string> =>
    run(
      '.',
      `cd '${ROOT}' && export REGISTRY=${registry.url} npm_config_userconfig='${registry.npmrc}' && ${PUBLISH} --no-build --repository ${REPOSITORY}`,
    )

  beforeAll(async () => {
    registry = await startRegistry(shell)
    published = await publish()
  }, TIMEOUT_MS)

  afterAll(() => shell.close(), TIMEOUT_MS)

  it('gets every package from the command of the workflow, and each only once', async () => {
    expect(read('.github/workflows/release.yml')).toContain(`run: ${PUBLISH}\n`)
    expect(published).toMatch(/Published (\d+) of \1 packages/)
    expect(await publish()).toContain('Published 0 of')
  })

  it('gets nothing unless the command names it', async () => {
    const refused = run('.', `node '${ROOT}/scripts/release/publish.mjs' --no-build`)
    await expect(refused).rejects.toThrow('Nothing was published. Name the registry')
  })

  it('serves `npx bcos-ts demo --once`, with the tested dependencies and without test libraries', async () => {
    // The answer to the question of npx whether to install.
    const output = await run('demo', 'npm_config_yes=true npx bcos-ts demo --once')
    expect(output).toContain('same hash on all nodes')
    const installed = await run('.', 'ls cache/_npx/*/node_modules')
    expect(installed).toMatch(/^bcos-ts$/m)
    expect(installed).not.toMatch(/^(?:fast-check|vitest)$/m)
    const modules = await run('.', 'echo cache/_npx/*/node_modules')
    expect(untestedPackages(join(shell.root, modules.trim()))).toEqual([])
  })

  it.concurrent.for(EXAMPLES)('serves the packages of the example %s', async (name, test) => {
    cpSync(join(ROOT, 'examples', name, 'src'), join(shell.root, name, 'src'), { recursive: true })
    writeFileSync(join(shell.root, name, 'package.json'), '{ "type": "module" }')
    const { dependencies } = JSON.parse(read('examples', name, 'package.json'))
    await run(name, `npm install ${Object.keys(dependencies).join(' ')}`)
    const output = await run(name, 'node src/main.ts')
    test.expect(output).not.toBe('')
    if (name.startsWith('11')) test.expect(read('examples', name, 'README.md')).toContain(output)
  })

  it.concurrent('serves each package so that it loads and compiles alone', async (test) => {
    const folder = join(shell.root, 'alone')
    mkdirSync(folder)
    writeFileSync(join(folder, '.npmrc'), `@bcos-ts:registry=${registry.url}\n`)
    // pnpm avoids releases that are as young as those of this test.
    const settings = { cacheDir: join(shell.root, 'pnpm-cache'), minimumReleaseAge: 0 }
    await installEachAlone(folder, () => version, settings)
    test.expect(await loadFailures(folder)).toBe('')
    test.expect(typeErrors(folder)).toEqual([])
  })
})
