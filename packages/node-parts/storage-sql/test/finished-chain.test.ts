// @module-tag system
/** A MySQL database in the layout of C++ nodes, written without this implementation, opens and continues. */
import { bytesToText } from '@bcos-ts/common'
import {
  describeEachDatabase,
  openDatabase,
  THREAD_FILE,
  withEachDatabase,
} from '@bcos-ts/fixtures/storage-sql/databases'
import { versionRules } from '@bcos-ts/protocol'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import { serverEngine } from '@bcos-ts/storage-crud/server'
import { type DatabaseServer, startDatabaseServer } from '@bcos-ts/testing/servers'
import { type Connection, createConnection } from 'mysql2/promise'
import { expect, it } from 'vitest'

const COMMON = `\`_id_\` BIGINT(10) unsigned NOT NULL AUTO_INCREMENT, \`_num_\` BIGINT(11) DEFAULT '0',
  \`_status_\` int(11) DEFAULT '0'`
const END = 'PRIMARY KEY (`_id_`)) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4'

/** Some tables of a chain of format 2.5, where blocks and values of applications are text. */
const WRITTEN = [
  `CREATE TABLE _sys_tables_ (${COMMON}, table_name varchar(128) DEFAULT '', key_field varchar(1024) DEFAULT '',
    value_field varchar(1024) DEFAULT '', UNIQUE KEY (table_name), ${END}`,
  `INSERT INTO _sys_tables_ VALUES (2,0,0,'_sys_config_','key','value,enable_num'),(100010,1,0,'u_Fruit','name','price')`,
  `CREATE TABLE _sys_current_state_ (${COMMON}, \`key\` varchar(128) DEFAULT '', value longtext, ${END}`,
  `INSERT INTO _sys_current_state_ VALUES (1,1,0,'current_id','100013'),(100007,1,0,'current_number','1')`,
  `CREATE TABLE _sys_hash_2_block_ (${COMMON}, hash varchar(128) DEFAULT '', value longtext, ${END}`,
  `INSERT INTO _sys_hash_2_block_ VALUES (100011,1,0,'ab','0x00ff')`,
  `CREATE TABLE u_Fruit (\`_id_\` BIGINT unsigned auto_increment, \`_num_\` BIGINT not null, \`_status_\` int not null,
    name varchar(255) default '', price mediumtext, PRIMARY KEY(\`_id_\`), KEY(name(191)), KEY(\`_num_\`))
    ENGINE=InnoDB DEFAULT CHARSET=utf8mb4`,
  `INSERT INTO u_Fruit VALUES (100012,1,0,'apple','3'),(100013,1,1,'Apple',NULL)`,
]

const row = (
  id: number,
  blockNumber: number,
  fields: Readonly<Record<string, string>>,
): StoredRow => ({
  id,
  blockNumber,
  isRemoved: false,
  fields: new Map(Object.entries(fields)),
})

/** Writes what a C++ node has written. */
async function write(
  { host, port, user, password }: DatabaseServer,
  database: string,
): Promise<Connection> {
  const connection = await createConnection({ host, port, user, password })
  for (const statement of [`CREATE DATABASE ${database}`, `USE ${database}`, ...WRITTEN]) {
    await connection.query(statement)
  }
  return connection
}

/** C++ nodes use no other server. */
const ONLY_MYSQL = { systems: ['mysql'] } as const

withEachDatabase(
  'a chain of C++ nodes',
  (databases) => {
    it('is read without a change', async () => {
      const { server, nameOf } = databases()
      const connection = await write(server, nameOf(2))
      const kind = { system: 'mysql', threadFile: THREAD_FILE }
      const engine = serverEngine(kind, { ...server, database: nameOf(2), owner: '' })
      const reader = engine.openReader!({ path: '' })
      await reader.start()
      const view = reader.latest()
      const found = new Map<string, string | undefined>()
      for await (const { key, rows } of view.scan()) found.set(key, rows[0]?.fields.get('value'))
      expect(view.committedBlock()).toBe(1)
      await reader.stop()
      expect([...found.keys()].toSorted()).toEqual([
        'Apple',
        'ab',
        'apple',
        'current_id',
        'current_number',
        'u_Fruit',
      ])
      expect(found.get('ab')).toBe('\u0000\u00ff')
      expect((await connection.query('SHOW TABLES'))[0]).toHaveLength(4)
      await connection.end()
    })

    it('opens and continues', async () => {
      const { server, nameOf } = databases()
      const connection = await write(server, nameOf(1))
      const storage = databases().open(1, { rules: versionRules('2.5.0') })
      await storage.start()
      expect(storage.committedBlock()).toBe(1)
      expect(storage.select('_sys_tables_', '_sys_config_')).toEqual([])
      expect(storage.select('u_Fruit', 'apple')).toEqual([
        row(100_012, 1, { name: 'apple', price: '3' }),
      ])
      expect(storage.select('u_Fruit', 'Apple')).toEqual([
        { ...row(100_013, 1, { name: 'Apple' }), isRemoved: true },
      ])
      const block = bytesToText(new Uint8Array([0, 255]))
      expect(storage.select('_sys_hash_2_block_', 'ab')[0]?.fields.get('value')).toBe(block)
      await storage.commit({
        blockNumber: 2,
        writes: [
          {
            table: 'u_Fruit',
            key: 'apple',
            rows: [row(100_012, 2, { name: 'apple', price: "4'" })],
          },
          {
            table: '_sys_hash_2_block_',
            key: 'cd',
            rows: [row(100_014, 2, { hash: 'cd', value: block })],
          },
          { table: 'u_Fruit', key: 'plum', rows: [row(100_015, 2, { name: 'plum', price: '2' })] },
        ],
      })
      await storage.stop()
      const [fruit] = await connection.query({ sql: 'SELECT * FROM u_Fruit', rowsAsArray: true })
      expect(fruit).toEqual([
        [100_012, 2, 0, 'apple', "4'"],
        [100_013, 1, 1, 'Apple', null],
        [100_015, 2, 0, 'plum', '2'],
      ])
      const [blocks] = await connection.query({
        sql: 'SELECT hash, value FROM _sys_hash_2_block_',
        rowsAsArray: true,
      })
      expect(blocks).toEqual([
        ['ab', '0x00ff'],
        ['cd', '0x00ff'],
      ])
      await connection.end()
    })
  },
  ONLY_MYSQL,
)

describeEachDatabase(
  'a server that ignores the case of table names',
  (system) => {
    it('is refused for a chain of C++ nodes with such a table', async () => {
      const server = await startDatabaseServer(system, { options: ['--lower-case-table-names=1'] })
      try {
        const connection = await write(server, 'folded')
        await connection.end()
        await expect(openDatabase(system, server, 'folded').start()).rejects.toMatchObject({
          code: 'STORAGE_OPEN_FAILED',
          message: expect.stringMatching(
            /created the table u_Fruit; copy the database to a server/,
          ),
        })
      } finally {
        await server.dispose()
      }
    })
  },
  ONLY_MYSQL,
)
