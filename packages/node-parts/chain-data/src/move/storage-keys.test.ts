import { expect, it } from 'vitest'
import { withStorage } from './storage-keys.ts'

const file = (...lines: readonly string[]): string =>
  ['[storage]', ...lines.map((line) => `    ${line}`), '[sync]', '    ; \u00d6\u00d0', ''].join(
    '\r\n',
  )

const OF_MYSQL = file('type=mysql', 'db_port=3306', 'db_passwd=secret', 'db_name=a', 'archive=old')

it('keeps the server for another database of its kind', () => {
  expect(withStorage(OF_MYSQL, 'mysql', { type: 'mysql', keys: { db_name: 'b' } })).toBe(
    file('type=mysql', 'db_name=b', 'db_port=3306', 'db_passwd=secret', 'archive=old'),
  )
})

it('has one source of the password', () => {
  const text = withStorage(OF_MYSQL, 'mysql', { type: 'mysql', keys: { db_passwd_env: 'DB' } })
  expect(text).toBe(
    file('type=mysql', 'db_passwd_env=DB', 'db_port=3306', 'db_name=a', 'archive=old'),
  )
})

it.each(['db_tls=true', 'db_ca=ca.crt'])(
  'keeps TLS on after %s, unless it is switched off',
  (line) => {
    const moved = (keys: Record<string, string>) =>
      withStorage(file('type=mysql', line), 'mysql', { type: 'postgres', keys })
    expect(moved({})).toBe(file('type=postgres', 'db_tls=true'))
    expect(moved({ db_tls: 'false' })).toBe(file('type=postgres', 'db_tls=false'))
  },
)

it('takes no key to a server of another kind', () => {
  expect(withStorage(OF_MYSQL, 'mysql', { type: 'postgres', keys: { db_name: 'b' } })).toBe(
    file('type=postgres', 'db_name=b', 'archive=old'),
  )
  const fresh = file('type=rocksdb', 'db_port=3306', 'db_username=prepared')
  expect(withStorage(fresh, undefined, { type: 'postgres', keys: {} })).toBe(
    file('type=postgres', 'db_username=prepared'),
  )
})

it('does not take the choice of an unencrypted connection to another host', () => {
  const choice = { type: 'mysql', keys: { db_ip: 'other' } }
  expect(withStorage(file('type=mysql', 'db_tls=false'), 'mysql', choice)).toBe(
    file('type=mysql', 'db_ip=other'),
  )
})
