import { expect, it } from 'vitest'
import { parseGroupConfig } from './group-config.ts'
import { parseNodeConfig } from './node-config.ts'

const parse = (lines: string) =>
  parseNodeConfig(`[compatibility]\nsupported_version=2.9.0\n[rpc]\n${lines}`, 'config.ini')
const JWT = 'anonymous_methods=none\njwt_issuer=i\njwt_audience=a\njwt_methods=read\njwt_keys='

it('reads lists and addresses as people write them', () => {
  const { rpc, warnings } = parse(
    'jsonrpc_listen_ip=[::]\nanonymous_methods=Read, getPeers\nallowed_origin.0=*',
  )
  expect(rpc.access).toEqual({ anonymous: { methods: ['read', 'getPeers'], rate: 100 } })
  expect([rpc.http.host, rpc.allowedOrigins, warnings]).toEqual(['::', ['*'], []])
})

it.each([
  ['anonymous_groups=1', 'anonymous_methods'],
  ['anonymous_methods=', 'anonymous_methods'],
  ['anonymous_methods=read ; send', 'anonymous_methods'],
  ['anonymous_methods=read\nanonymous_groups=', 'anonymous_groups'],
  ['jwt_issuer=i', 'anonymous_methods'],
  [`${JWT}http://login.example/keys`, 'jwt_keys'],
  [`${JWT}keys.json\njwt_methods_claim=`, 'jwt_methods_claim'],
  [`${JWT}keys.json\njwt_methods_prefix=bcos:`, 'jwt_methods_claim'],
  ['tls_cert=rpc.crt', 'tls_key'],
  ['allowed_origin.0=*', 'anonymous_methods'],
  ['trusted_proxy.0=nginx', 'trusted_proxy'],
])('refuses %j, which would protect less than it seems', (lines, key) => {
  expect(() => parse(lines)).toThrow(key)
})

it('warns of a pattern of origins, and allows nothing for it', () => {
  const { rpc, warnings } = parse('allowed_origin.0=https://*.example.com')
  expect(rpc.allowedOrigins).toEqual([])
  expect(warnings).toEqual([expect.stringContaining('rpc.allowed_origin.0 has no effect')])
})

it('gives a JWT only the rights of its roles, unless the claim is none', () => {
  const claimOf = (more: string) => parse(`${JWT}keys.json${more}`).rpc.access?.jwt?.methodsClaim
  expect([claimOf(''), claimOf('\njwt_methods_claim=none')]).toEqual(['roles', undefined])
})

it('reads the settings of an issuer with quotes and comments', () => {
  const lines = `${JWT}"https://login.example/keys"\njwt_methods_claim=roles ; of Entra`
  expect(parse(lines.replace('=i', '="i"')).rpc.access?.jwt).toMatchObject({
    issuer: 'i',
    keys: 'https://login.example/keys',
    methodsClaim: 'roles',
  })
})

it.each([
  ['[log]\nanonymous_methods=none', 'anonymous_methods=none in the section [rpc]'],
  ['rpc.anonymous_methods=none', 'anonymous_methods=none'],
  ['[RPC]\nanonymous_methods=none', 'anonymous_methods=none'],
  ['Anonymous-Method=none', 'anonymous_methods=none'],
  ['anonymus_methods=none', 'anonymous_methods=none'],
  ['[tls]\ncert=a.crt', 'tls_cert=a.crt'],
  ['ssl_certificate=a.crt', 'tls_cert=a.crt'],
  ['tls_cert=a.crt\n[log]\ntls_key=a.key', 'tls_key=…'],
  ['trusted_proxy=10.0.0.1', 'trusted_proxy.0=10.0.0.1'],
  ['[p2p]\nmanagement=token', 'management=token'],
  ['jwt_roles_claim=roles', 'jwt_methods_claim'],
  ['tls=true', 'tls_cert'],
])('refuses the misplaced %j with its line and the right one', (lines, right) => {
  expect(() => parse(lines)).toThrow(`config.ini:${3 + lines.split('\n').length}: `)
  expect(() => parse(lines)).toThrow(right)
})

it('refuses a rule in the file of a group, and only warns of other unknown keys', () => {
  expect(() => parseGroupConfig('[rpc]\nanonymous_methods=none', 'group.1.ini')).toThrow(
    'group.1.ini:2: ',
  )
  expect(
    parse('thread_size=4\n[shop]\njwt_secret=x\ntls_version=3\nmanagement=ops').warnings,
  ).toHaveLength(4)
})
