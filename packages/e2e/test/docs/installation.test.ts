// @module-tag long
/**
 * What a user installs in empty projects, with the commands of the guides: the archives of `npm run pack` with three
 * package managers, and the command from a git address. All TypeScript snippets run there.
 */
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { blocksOf, commandsOf, ROOT } from './blocks.ts'
import { guide, QUICK_GUIDES } from './pages.ts'
import { Reader } from './reader.ts'
import { Shell } from './shell.ts'
import { describeSnippets } from './snippets.ts'

const TIMEOUT_MS = 15 * 60_000
const GETTING_STARTED = guide('getting-started')

/** The commands of each block that a guide leaves to this test. */
const blocksFor = (page: string): readonly (readonly string[])[] =>
  blocksOf(page)
    .filter(({ marks }) => marks.get('run by') === 'installation.test.ts')
    .map(commandsOf)

const [[fromGit = '', dev = ''] = [], [pack = ''] = [], withManagers = []] = blocksFor(
  guide('install'),
)
const [packOfGuide, createProject = []] = blocksFor(GETTING_STARTED)
const [[installKoffi = ''] = []] = blocksFor(guide('keys-in-hardware'))

/** Versions of the package managers that the machine need not have. */
const withVersions = (command: string): string =>
  command
    .replace(/^pnpm/, 'npm exec --yes --package pnpm@10.34.9 -- pnpm')
    .replace(
      /^yarn add/,
      'npm exec --yes --package yarn@1.22.22 -- $& --registry "$(npm config get registry)"',
    )

describe('an empty project', { timeout: TIMEOUT_MS }, () => {
  const shell = new Shell([])
  const modulesOf = (name: string): string => join(shell.root, name, 'node_modules')
  // A clone of this checkout need not build the same sources again.
  const cache = process.env['TURBO_CACHE_DIR'] ?? join(ROOT, '.turbo/cache')
  const run = (folder: string, command: string): Promise<string> =>
    shell.run(`(export TURBO_CACHE_DIR='${cache}'; cd '${folder}' && ${command}\n)`)
  const project = async (name: string): Promise<void> => {
    await shell.run(`mkdir ${name}`)
    await run(name, `echo '{"name":"app","version":"1.0.0","type":"module"}' >package.json`)
  }

  beforeAll(async () => {
    symlinkSync(ROOT, join(shell.root, 'bcos-ts'))
    await run(ROOT, pack.replace('..', shell.root))
  }, TIMEOUT_MS)

  afterAll(() => shell.close(), TIMEOUT_MS)

  it.concurrent('gets a working command from a git address', async (test) => {
    await project('from-git')
    await run('from-git', fromGit)
    const reader = await Reader.during(test, modulesOf('from-git'))
    await reader.type('bcos-ts build-chain -l 127.0.0.1:4 -o demo-chain -p 30300,20200,8545')
    test.expect(await reader.type('bcos-ts demo --once')).toContain('same hash on all nodes')
    test.expect(await reader.type(dev)).toContain('JSON-RPC')
  })

  it.concurrent.for(withManagers)('takes one archive: %s', async (command, test) => {
    const name = `with-${command.split(' ')[0]}`
    await project(name)
    await run(name, withVersions(command))
    const program = `import { generateAccount } from '@bcos-ts/sdk'; import '@bcos-ts/sdk/channel'; console.log(typeof generateAccount)`
    test.expect(await run(name, `node --input-type=module -e "${program}"`)).toBe('function\n')
  })

  it.concurrent(`follows ${GETTING_STARTED} with only the archives that it names`, async (test) => {
    test.expect(packOfGuide).toEqual([pack])
    await run('archives', createProject.join(' && '))
    await (await Reader.during(test, modulesOf('counter'))).follow(blocksOf(GETTING_STARTED))
  })

  describe('with all archives', () => {
    beforeAll(async () => {
      await project('all')
      await run('all', `${installKoffi} ../archives/*.tgz vitest@4`)
    }, TIMEOUT_MS)

    describeSnippets(
      QUICK_GUIDES.filter((page) => page !== GETTING_STARTED),
      modulesOf('all'),
    )
  })
})
