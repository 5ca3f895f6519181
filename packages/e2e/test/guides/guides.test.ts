// @module-tag long
/** The guides that need many processes. */
import { join } from 'node:path'
import { startDatabaseServer, whyNoDatabaseServer } from '@bcos-ts/testing/servers'
import { describe, it } from 'vitest'
import { type Block, blocksOf } from './blocks.ts'
import { ETHEREUM, guide, QUICK_GUIDES, SLOW_GUIDES, SQL_STORAGE } from './pages.ts'
import { Reader } from './reader.ts'

const slowBlocksOf = (page: string): readonly Block[] =>
  blocksOf(page).filter(({ marks }) => SLOW_GUIDES.includes(page) || marks.has('slow'))

/** The shell ends a command that hangs. A limit for a whole page would depend on the speed of machine and registry. */
const IN_ORDER = { concurrent: false, timeout: 0 }

describe.concurrent('guides', () => {
  const pages = [...SLOW_GUIDES, ...QUICK_GUIDES].filter((page) => slowBlocksOf(page).length > 0)
  it.for(pages)('follows %s', IN_ORDER, async (page, test) => {
    await (await Reader.during(test)).follow(slowBlocksOf(page))
  })

  it('follows the upgrade of a contract on a national chain', IN_ORDER, async (test) => {
    const reader = await Reader.during(test)
    await reader.follow(blocksOf(guide('upgrade-a-contract')), (block) =>
      reader.perform({ ...block, code: block.code.replace('bcos-ts dev', '$& --guomi') }),
    )
  })

  it(`follows ${ETHEREUM}`, { ...IN_ORDER, tags: 'platform' }, async (test) => {
    const reader = await Reader.during(test)
    const programs = `${reader.shell.root}/token/node_modules/.bin`
    await reader.type(`export PATH="${programs}:$PATH" HARDHAT_IGNITION_CONFIRM_DEPLOYMENT=no`)
    await reader.follow(blocksOf(ETHEREUM))
  })

  for (const system of ['mysql', 'postgres'] as const) {
    const reason = whyNoDatabaseServer(system)
    const hint = reason === undefined ? '' : ` (skipped: ${reason})`
    it.skipIf(reason !== undefined)(
      `follows ${SQL_STORAGE} with ${system}${hint}`,
      IN_ORDER,
      async (test) => {
        const server = await startDatabaseServer(system)
        test.onTestFinished(() => server.dispose())
        const reader = await Reader.during(test)
        const { host, port, user, password, folder } = server
        const client = (database: string): string =>
          system === 'mysql'
            ? `mariadb --no-defaults -u root -S '${join(folder, 'socket')}' -N ${database}`
            : `PGPASSWORD='${password}' psql -XAt -F ' ' -v ON_ERROR_STOP=1 -h ${host} -p ${port} -U ${user} ${database || 'postgres'}`
        const blocks = blocksOf(SQL_STORAGE).filter(
          ({ marks }) => (marks.get('only:') ?? system) === system,
        )
        await reader.follow(blocks, async (block) => {
          if (block.language !== 'sql') {
            const code = block.code.replace('3306', String(port)).replace('=mysql', `=${system}`)
            return reader.perform({ ...block, code })
          }
          const database = /^CREATE \w+ '?node0/.test(block.code) ? '' : 'node0_group1'
          const rows = await reader.shell.run(client(database), { input: block.code })
          return rows.replaceAll('\t', ' ')
        })
      },
    )
  }
})
