/**
 * What the errors of MySQL, MariaDB and TiDB mean. Messages contain names that any account of a chain can choose, so
 * only numbers decide.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import type { Failure } from './dialect.ts'
import { codeOf, isTlsRefusal } from './driver-help.ts'

const BY_NUMBER: ReadonlyMap<number, Failure> = new Map(
  (
    [
      ['missing', [1049]],
      // Password, host, method, expired password, locked account.
      ['login', [1045, 1130, 1251, 1698, 1820, 1862, 3118, 3955, 4151]],
      ['rights', [1044, 1142, 1143, 1227]],
      ['tls', [3159]],
      // Connections, quotas, shutdown, and statements that were ended from outside.
      ['outage', [1040, 1129, 1135, 1203, 1226, 1317, 1927, 1969, 3024, 3032, 3169, 4031]],
      // Locks, and tables that have changed during a transaction.
      ['outage', [1015, 1205, 1206, 1213, 1412, 3058, 3572, 8022, 8027, 8028]],
      // Disk, files and memory.
      ['outage', [1021, 1023, 1024, 1026, 1037, 1038, 1041, 1114, 1528, 1637, 1813, 1878, 3675]],
      // Read-only servers.
      ['outage', [1036, 1223, 1290, 1792, 1836, 1874, 4047]],
      // Commits, the binary log and replication.
      ['outage', [1180, 1181, 1197, 1297, 1534, 1598, 3098, 3100, 3101]],
      // Damage and internal errors.
      ['outage', [1034, 1105, 1194, 1712, 1815, 1877, 1932]],
    ] as const
  ).flatMap(([failure, numbers]) => numbers.map((number) => [number, failure] as const)),
)

/** Connection, read-only transaction, rollback, interruption, memory. */
const OUTAGE_STATE = /^(?:08|25|40|70|HY001)/
/** Lower numbers are errors of files. In TiDB, those from 9000 are errors of its cluster. */
const SERVER_ERRORS = { first: 1000, ofCluster: 9000, end: 10_000 }

/** These pass on the number of an error of the system or the engine, near the end of their message. */
const WRAPPERS: ReadonlySet<number> = new Set([1004, 1005, 1016, 1030, 1296])
/** Too long file name, too large row, impossible options, too many columns. */
const OF_CONTENT: ReadonlySet<number> = new Set([36, 139, 140, 185])

const LOGIN_CODE = /^(?:AUTH_SWITCH_PLUGIN_ERROR|MYSQL_CLEAR_PASSWORD_NOT_ENABLED)$/

export function failureOf(error: unknown): Failure {
  if (isTlsRefusal(error)) return 'tls'
  if (LOGIN_CODE.test(codeOf(error))) return 'login'
  if (!(error instanceof Error && 'sqlState' in error && 'errno' in error)) return 'outage'
  const number = Number(error.errno)
  const known = BY_NUMBER.get(number)
  if (known !== undefined) return known
  if (WRAPPERS.has(number)) {
    const inner = [...messageOf(error).matchAll(/(?:errno:|error) (\d+)/g)].at(-1)?.[1]
    return OF_CONTENT.has(Number(inner)) ? 'content' : 'outage'
  }
  const { first, ofCluster, end } = SERVER_ERRORS
  const isOfStatement = number >= first && (number < ofCluster || number >= end)
  return isOfStatement && !OUTAGE_STATE.test(String(error.sqlState)) ? 'content' : 'outage'
}
