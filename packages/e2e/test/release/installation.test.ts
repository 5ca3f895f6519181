// @module-tag platform
/**
 * What a user installs in empty projects, with the commands of the guides: the archives of `npm run pack` with three
 * package managers, and the command from a git address. All TypeScript snippets run there.
 */
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '@bcos-ts/fixtures/packages'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { blocksOf, commandsOf } from '../guides/blocks.ts'
import { guide, QUICK_GUIDES } from '../guides/pages.ts'
import { Reader } from '../guides/reader.ts'
import { Shell } from '../guides/shell.ts'
import { describeSnippets } from '../guides/snippets.ts'
import { untestedPackages } from './untested-packages.ts'

const { version: VERSION } = JSON.parse(
  readFileSync(join(ROOT, 'packages/cli/package.json'), 'utf8'),
)
const TIMEOUT_MS = 15 * 60_000
const GETTING_STARTED = guide('getting-started')

/** The commands of each block that a guide leaves to this test. */
const blocksFor = (page: string): readonly (readonly string[])[] =>
  blocksOf(page)
    .filter(({ marks }) => marks.get('run by') === '../release/installation.test.ts')
    .map(commandsOf)

const [
  [pack = ''] = [],
  [fromArchive = '', dev = ''] = [],
  withManagers = [],
  [fromGit = ''] = [],
  [installGlobal = ''] = [],
] = blocksFor(guide('install'))
const [packOfGuide, createProject = []] = blocksFor(GETTING_STARTED)
const [[installKoffi = ''] = []] = blocksFor(guide('keys-in-hardware'))

/** npm 12 refuses git addresses and install scripts by default. */
const INSTALL_NPM_12 = 'npm install npm@12'
const USE_NPM_12 = [
  'export PATH="$PWD/../npm-12/node_modules/.bin:$PATH"',
  'npm --version | grep -q ^12',
].join(' && ')

/** Yarn 4 does not read the settings of npm. */
const YARN_4 = [
  `ca="$(npm config get cafile)"; [ "$ca" = null ] || export YARN_HTTPS_CA_FILE_PATH="$ca"`,
  'export YARN_NPM_REGISTRY_SERVER="$(npm config get registry)"',
  'export YARN_NODE_LINKER=node-modules YARN_ENABLE_TELEMETRY=0',
  'npm exec --yes --package @yarnpkg/cli-dist@4.19.0 -- yarn',
].join('\n')

const WITH_PNPM = 'npm exec --yes --package pnpm@12.31.0 --'

/** Versions of the package managers that the machine need not have. */
const withVersions = (command: string): string =>
  command
    .replace(/^pnpm/, `${WITH_PNPM} pnpm`)
    .replace(
      /yarn add/,
      'npm exec --yes --package yarn@1.22.22 -- $& --registry "$(npm config get registry)"',
    )
    .replace(/^yarn-4/, () => YARN_4)

/** Prints the packages of which the project has several copies. */
const DUPLICATES = `find node_modules -type f -path '*/@bcos-ts/*/package.json' | sed 's|.*/@bcos-ts/||' | sort | uniq -d`
const IMPORT_SDK = `node --input-type=module -e "import { generateAccount } from '@bcos-ts/sdk'; import '@bcos-ts/sdk/channel'; console.log(typeof generateAccount)"`

/** The workspace compiles with TypeScript 6, and a new project gets 7. */
const TYPESCRIPT_7 = 'typescript@7.1.2 @types/node@26'

/** The public entries with types of the packages in a folder. */
const entriesIn = (scope: string): readonly string[] =>
  readdirSync(scope).flatMap((folder) => {
    const { name, exports = {} } = JSON.parse(
      readFileSync(join(scope, folder, 'package.json'), 'utf8'),
    )
    return Object.keys(exports)
      .filter((key) => !/\*|internal/.test(key) && JSON.stringify(exports[key]).includes('.d.ts'))
      .map((key) => `${name}${key.slice(1)}`)
  })

describe('an empty project', { timeout: TIMEOUT_MS }, () => {
  const shell = new Shell([])
  const modulesOf = (name: string): string => join(shell.root, name, 'node_modules')
  const run = (folder: string, command: string): Promise<string> =>
    shell.run(`(cd '${folder}' && ${command}\n)`)
  const project = async (name: string): Promise<void> => {
    await shell.run(`mkdir -p ${name}`)
    await run(name, `echo '{"name":"app","version":"1.0.0","type":"module"}' >package.json`)
  }

  beforeAll(async () => {
    symlinkSync(ROOT, join(shell.root, 'bcos-ts'))
    await run(ROOT, pack.replace('..', shell.root))
    await project('npm-12')
    await run('npm-12', INSTALL_NPM_12)
  }, TIMEOUT_MS)

  afterAll(() => shell.close(), TIMEOUT_MS)

  it.concurrent.for([
    ['from-git', fromGit],
    ['from-git-with-npm-12', `${USE_NPM_12} && ${fromGit}`],
    ['from-archive-with-npm-12', `${USE_NPM_12} && ${fromArchive}`],
  ] as const)('gets a working command: %s', async ([name, install], test) => {
    await project(name)
    await run(name, install)
    const ofGit = modulesOf(`${name}/node_modules/bcos-ts-monorepo/packages/cli`)
    test.expect([modulesOf(name), ofGit].flatMap(untestedPackages)).toEqual([])
    const reader = await Reader.during(test, modulesOf(name))
    await reader.type('bcos-ts build-chain -l 127.0.0.1:4 -o demo-chain -p 30300,20200,8545')
    test.expect(await reader.type('bcos-ts demo --once')).toContain('same hash on all nodes')
    test.expect(await reader.type(dev)).toContain('JSON-RPC')
  })

  it.concurrent.for(withManagers)(
    'takes one archive, then more, with one copy of each package: %s',
    async (command, test) => {
      const name = `with-${command.split(' ')[0]}`
      await project(name)
      await run(name, withVersions(command))
      test.expect(await run(name, IMPORT_SDK)).toBe('function\n')
      for (const other of ['consensus', 'protocol'])
        await run(name, withVersions(command.replaceAll('sdk', other)))
      test.expect(await run(name, DUPLICATES)).toBe('')
    },
  )

  it.concurrent.for(['npm', 'pnpm', 'yarn-4'])(
    'takes archives from a folder inside it: %s',
    async (manager, test) => {
      const name = `inside/${manager}`
      await project(name)
      await run(name, 'mkdir vendor && cp -r ../../archives vendor')
      const script = 'node vendor/archives/set-resolutions.mjs'
      if (manager === 'pnpm') await run(name, `${WITH_PNPM} ${script} --pnpm`)
      if (manager === 'yarn-4') await run(name, script)
      const flags = manager === 'pnpm' ? `--allow-build='!secp256k1'` : ''
      const archives = ['sdk', 'protocol'].map(
        (one) => `@bcos-ts/${one}@file:vendor/archives/bcos-ts-${one}-${VERSION}.tgz`,
      )
      await run(name, withVersions(`${manager} add ${flags} ${archives.join(' ')}`))
      test.expect(await run(name, IMPORT_SDK)).toBe('function\n')
      test.expect(await run(name, DUPLICATES)).toBe('')
    },
  )

  it.concurrent('gets the command for all users from its archive', async (test) => {
    await project('server')
    // Another prefix would also change the place of the machine's settings.
    const place = '--prefix global --globalconfig "$(npm config get globalconfig)"'
    await run('server', `${installGlobal} ${place}`)
    test.expect(untestedPackages(modulesOf('server/global/lib'))).toEqual([])
    test
      .expect(await run('server', 'global/bin/bcos-ts build-chain -l 127.0.0.1:1 && ls nodes'))
      .toContain('127.0.0.1')
  })

  it.concurrent(`follows ${GETTING_STARTED} with only the archives that it names`, async (test) => {
    test.expect(packOfGuide).toEqual([pack])
    await run('archives', createProject.join(' && '))
    test.expect(await run('counter', DUPLICATES)).toBe('')
    await (await Reader.during(test, modulesOf('counter'))).follow(blocksOf(GETTING_STARTED))
  })

  describe('with all archives', () => {
    beforeAll(async () => {
      await project('all')
      await run('all', `${installKoffi} ../archives/*.tgz vitest@5 fast-check@5 ${TYPESCRIPT_7}`)
    }, TIMEOUT_MS)

    it('compiles an import of each entry with TypeScript 7, without `skipLibCheck`', async (test) => {
      const entries = entriesIn(join(modulesOf('all'), '@bcos-ts'))
      test.expect(entries).toContain('@bcos-ts/crypto/sm2')
      const imports = entries.map((entry, index) => `export * as entry${index} from '${entry}'\n`)
      writeFileSync(join(shell.root, 'all', 'entries.mts'), imports.join(''))
      const compile = 'npx tsc --noEmit --strict --module nodenext --types node entries.mts'
      test.expect(await run('all', compile)).toBe('')
    })

    describeSnippets(
      QUICK_GUIDES.filter((page) => page !== GETTING_STARTED),
      modulesOf('all'),
    )
  })
})
