import { existsSync, readdirSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** The family of a server. MariaDB counts as `mysql`. */
export type DatabaseSystem = 'mysql' | 'postgres'

/** A release of MySQL itself. */
export type MysqlRelease = '8.4' | '9'

export interface Programs {
  readonly server: string
  readonly initialize: string
  readonly initializeWith: readonly string[]
  readonly startWith?: readonly string[]
  /** PostgreSQL: copies the data of a running server. */
  readonly copy?: string | undefined
}

/** When this variable is set, tests with a database server fail without its programs. */
const DEMANDED = 'BCOS_TS_DATABASES'

/** Why tests with a server of this system are skipped; `undefined` when they run. */
export function whyNoDatabaseServer(system: DatabaseSystem): string | undefined {
  const programs = findPrograms(system)
  return typeof programs === 'string' && process.env[DEMANDED] === undefined ? programs : undefined
}

/** Names a folder with an installation of each release: `8.4/bin/mysqld` and `9/bin/mysqld`. */
const RELEASES = 'BCOS_TS_MYSQL_RELEASES'

/** Why tests with this release are skipped; `undefined` when they run. */
export function whyNoMysqlRelease(release: MysqlRelease): string | undefined {
  const programs = findRelease(release)
  return typeof programs === 'string' ? programs : undefined
}

export function findRelease(release: MysqlRelease): Programs | string {
  const folder = process.env[RELEASES]
  const server = join(folder ?? '', release, 'bin', 'mysqld')
  if (folder !== undefined && existsSync(server)) return programsOfMysql(server)
  return `install mysql-server=${release} of conda-forge in $${RELEASES}/${release}`
}

function programsOfMysql(server: string): Programs {
  const small = ['--loose-innodb-redo-log-capacity=32M', '--performance-schema=OFF']
  return {
    server,
    initialize: server,
    initializeWith: [
      '--no-defaults',
      '--initialize-insecure',
      '--innodb-flush-method=nosync',
      ...small,
    ],
    // Its second protocol would listen on a fixed port of all addresses.
    startWith: ['--loose-mysqlx=OFF', ...small],
  }
}

/** The programs in `PATH` and in the folders of Debian's packages, or why they are missing. */
export function findPrograms(system: DatabaseSystem): Programs | string {
  if (system === 'postgres') {
    const server = find('postgres')
    const initialize = find('initdb')
    if (server !== undefined && initialize !== undefined) {
      return { server, initialize, initializeWith: [], copy: find('pg_basebackup') }
    }
    return 'postgres and initdb are missing: apt-get install postgresql'
  }
  const mariadb = find('mariadbd')
  const install = find('mariadb-install-db')
  if (mariadb !== undefined && install !== undefined) {
    const initializeWith = [
      '--no-defaults',
      '--skip-test-db',
      '--auth-root-authentication-method=normal',
    ]
    return { server: mariadb, initialize: install, initializeWith }
  }
  const mysql = find('mysqld')
  if (mysql !== undefined) return programsOfMysql(mysql)
  return 'mariadbd and mysqld are missing: apt-get install mariadb-server'
}

function find(program: string): string | undefined {
  const releases = '/usr/lib/postgresql'
  const folders = [
    ...(process.env['PATH'] ?? '').split(delimiter),
    '/usr/sbin',
    ...(existsSync(releases)
      ? readdirSync(releases).map((release) => join(releases, release, 'bin'))
      : []),
  ]
  return folders.map((folder) => join(folder, program)).find((path) => existsSync(path))
}
