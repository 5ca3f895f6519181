/**
 * Proves that a node continues with the MySQL or MariaDB database of a C++ node. Needs the program of a C++ node 2.9, a
 * built command, and the programs of a database server:
 *
 *     pnpm --filter @bcos-ts/e2e database-of-cpp /usr/bin/fisco-bcos
 *
 * Four C++ nodes make blocks, one of them with a database server. Then a node of this package replaces it with the same
 * files, and another one stops, so that no block is possible without the replacement. The exit code is 1 when blocks
 * differ.
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { argv, exit, stdout } from 'node:process'
import { NodeProcess, prepareChain, startNodes, until } from '@bcos-ts/chain-builder/internal'
import { useDatabase } from '@bcos-ts/fixtures/node/use-database'
import { Tables } from '@bcos-ts/sdk'
import { startDatabaseServer } from '@bcos-ts/testing/servers'
import { COMMAND, testPorts } from '../test/support/chain-kit.ts'
import { account, allReach, expectEqualBlocks, heightOf } from '../test/support/load.ts'

const ROUNDS = 25
const MINUTE_MS = 60_000

const [program] = argv.slice(2)
const write = (line: string): void => void stdout.write(`${line}\n`)
if (program === undefined) {
  write('usage: database-of-cpp PROGRAM')
  exit(2)
}

/** Rows with text that has to be quoted, and keys that are updated and removed. */
async function changeTable({ client }: NodeProcess, name: string): Promise<void> {
  const tables = new Tables(client, account)
  await tables.create(name, 'name', ['price', 'note'])
  for (let round = 0; round < ROUNDS; round++) {
    const key = `fruit ${round % 7}`
    await tables.insert(name, key, { price: String(round), note: `it's "${round}" \\ 中文 %` })
    if (round % 3 === 0) await tables.update(name, key, { price: `${round}x` })
    if (round % 5 === 4) await tables.remove(name, key)
  }
}

const server = await startDatabaseServer('mysql')
// C++ nodes cannot use every character in a password.
const user = { user: 'plain', password: 'secret' }
execFileSync('mariadb', [
  '-S',
  join(server.folder, 'socket'),
  '-u',
  'root',
  '-e',
  `CREATE USER '${user.user}'@'%' IDENTIFIED BY '${user.password}'; GRANT ALL ON *.* TO '${user.user}'@'%'`,
])
const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-database-of-cpp-'))
const ports = await testPorts()
const { nodes } = await prepareChain({
  folder: join(parent, 'nodes'),
  command: COMMAND,
  print: () => {},
  options: { ports },
  programOf: () => program,
})
const [replaced, second, third, last] = nodes
useDatabase(replaced!.folder, 'mysql', { port: server.port, ...user })
const { name, folder } = replaced!
const successor = new NodeProcess({ name, folder, rpcPort: ports.rpc, command: COMMAND })
try {
  await startNodes(nodes)
  await changeTable(second!, 't_first')
  const height = await heightOf({ nodes }, 1)
  await allReach({ nodes }, height)
  await replaced!.stop()
  write(`${height} blocks of C++ nodes, one with a database server`)

  successor.start()
  await until('the successor is connected', MINUTE_MS, async () => {
    return (await successor.peerCount()) === nodes.length - 1
  })
  write(`the successor continues at block ${await successor.height()}`)
  await last!.stop()
  const mixed = { nodes: [successor, second!, third!] }
  await changeTable(second!, 't_second')
  const end = await heightOf(mixed, 1)
  await allReach(mixed, end)
  await expectEqualBlocks(mixed, end)
  write(`${end} blocks are equal on all nodes`)
} finally {
  await Promise.all([successor, ...nodes].map((node) => node.kill()))
  await server.dispose()
  rmSync(parent, { recursive: true })
}
exit(0)
