// @module-tag long
/** The guides that need many processes. */
import { join } from 'node:path'
import { startDatabaseServer, whyNoDatabaseServer } from '@bcos-ts/testing/servers'
import { describe, expect, it } from 'vitest'
import { type Block, blocksOf, commandsOf } from './blocks.ts'
import { ALLIANCE, ETHEREUM, QUICK_GUIDES, SLOW_GUIDES, SQL_STORAGE } from './pages.ts'
import { Reader } from './reader.ts'

const slowBlocksOf = (page: string): readonly Block[] =>
  blocksOf(page).filter(({ marks }) => SLOW_GUIDES.includes(page) || marks.has('slow'))

/** Three organisations, each in its own folder. The comment of a command says who types it. */
function allianceIn(reader: Reader): (command: string) => Promise<void> {
  const on = (name: string): Promise<string> =>
    reader.type(`mkdir -p '${reader.shell.root}/${name}' && cd '${reader.shell.root}/${name}'`)
  let invitations: readonly string[] = []
  const ask = async (command: string, name: string, index: number) => {
    await on(name)
    const ports = [30_300, 20_200, 8545, 30_400].map((first) => first + index).join()
    const job = reader.start(command.replace(/\w+…/, `${invitations[index - 1]} --ports ${ports}`))
    const [, words = ''] = await job.printed(/Your words: (.*)\n/)
    return { command, words, ended: job.ended }
  }
  let request: Awaited<ReturnType<typeof ask>>
  return async (command) => {
    if (command.includes('alliance join')) {
      request = await ask(command, 'bank-b', 1)
      return
    }
    const [typed = '', comment = ''] = command.split('#')
    for (const name of comment.match(/bank-\w/g) ?? ['bank-a']) {
      await on(name)
      const output = await reader.type(
        typed.replace('card tornado foil truly', () => request.words),
      )
      if (typed.includes('invite')) invitations = output.match(/(?<=alliance join )\S+/g) ?? []
      if (typed.includes('group list')) expect(output).toMatch(/loans/)
    }
    if (!typed.includes('approve bank-b')) return
    expect(await request.ended).toBe(0)
    // "bank-c joins in the same way."
    const { words, ended } = await ask(request.command, 'bank-c', 2)
    for (const name of ['bank-a', 'bank-b']) {
      await on(name)
      await expect
        .poll(() => reader.type('bcos-ts alliance approve'))
        .toContain('bank-c asks to join')
      await reader.type(`bcos-ts alliance approve bank-c ${words}`)
    }
    expect(await ended).toBe(0)
  }
}

const IN_ORDER = { concurrent: false, timeout: 300_000 }

// The alliance mostly waits for blocks, so the other guides run beside it.
describe.concurrent('organisations', () => {
  it(`follows ${ALLIANCE}`, IN_ORDER, async (test) => {
    const reader = await Reader.during(test)
    const type = allianceIn(reader)
    await reader.follow(blocksOf(ALLIANCE), async (block) => {
      for (const command of commandsOf(block)) await type(command)
      return ''
    })
  })
})

describe.concurrent('guides', () => {
  const pages = [...SLOW_GUIDES, ...QUICK_GUIDES].filter((page) => slowBlocksOf(page).length > 0)
  it.for(pages)('follows %s', IN_ORDER, async (page, test) => {
    await (await Reader.during(test)).follow(slowBlocksOf(page))
  })

  const releases = process.env['BCOS_TS_NODE_RELEASES']
  it.skipIf(releases === undefined)(
    `follows ${ETHEREUM}${releases === undefined ? ' (skipped: BCOS_TS_NODE_RELEASES names no folder with releases of Node.js; .ci/run downloads them)' : ''}`,
    IN_ORDER,
    async (test) => {
      const reader = await Reader.during(test)
      const programs = `${releases}/22/bin:${reader.shell.root}/token/node_modules/.bin`
      // npm looks for the settings of the machine beside the Node.js that runs it.
      await reader.type('export npm_config_globalconfig="$(npm config get globalconfig)"')
      await reader.type(`export PATH="${programs}:$PATH" HARDHAT_IGNITION_CONFIRM_DEPLOYMENT=no`)
      await reader.follow(blocksOf(ETHEREUM))
    },
  )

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
