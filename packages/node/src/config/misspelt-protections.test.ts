import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parseGroupConfig } from './group-config.ts'
import { parseNodeConfig, parseNodeLists } from './node-config.ts'

const ID = 'ab'.repeat(64)
const parse = (lines: string) =>
  parseNodeConfig(`[compatibility]\nsupported_version=2.9.0\n${lines}`, 'config.ini')
const ENABLE = 'enable in the section [storage_security]'
const ALLOW = 'cal.0 in the section [certificate_whitelist]'
const DENY = 'crl.0 in the section [certificate_blacklist]'

it.each([
  ['[storage_security]\nenabled=true', ENABLE],
  ['[storage_security]\nenable=false\nencrypt=true', ENABLE],
  ['[storage_securty]\nenable=true', ENABLE],
  ['[Storage-Security]\nenable=1', ENABLE],
  ['[disk_encryption]\nenable=true', ENABLE],
  ['[log]\nstorage_security.enable=true', ENABLE],
  ['[log]\ncipher_data_key=ab', 'cipher_data_key in the section [storage_security]'],
  [`[certificate_whitelist]\ncal0=${ID}`, ALLOW],
  [`[certificate_whitelist]\ncrl.0=${ID}`, ALLOW],
  [`[certificate_whitelist]\nnode.0=${ID}`, ALLOW],
  [`[whitelist]\nnode.0=${ID}`, ALLOW],
  [`[certificate_blaklist]\ncrl.0=${ID}`, DENY],
  [`[certificate_blacklist]\ncrl=${ID}`, DENY],
  [`[p2p]\ncrl.0=${ID}`, DENY],
  [`[sdk_allowlist]\npublic_key.0=${ID}`, '[sdk_allowlist] of group.N.ini'],
  ['[rpc]\ndisable_dynamic_groups=true', 'disable_dynamic_group in the section [rpc]'],
  ['[rpc]\nchanel_listen_ip=127.0.0.1', 'channel_listen_ip in the section [rpc]'],
])('refuses %j with its line and the right spelling', (lines, right) => {
  expect(() => parse(lines)).toThrow(`config.ini:${2 + lines.split('\n').length}: `)
  expect(() => parse(lines)).toThrow(right)
})

it('refuses a misspelt list when it is read again, and in the file of a group', () => {
  expect(() => parseNodeLists(`[certificate_whitelist]\ncal0=${ID}`, 'config.ini')).toThrow(ALLOW)
  for (const lines of ['[sdk_alowlist]\npublic_key.0', '[sdk_allowlist]\npublic_key0'])
    expect(() => parseGroupConfig(`${lines}=${ID}`, 'group.1.ini')).toThrow('public_key.0')
})

it('reads the older names of 2.x, and starts with entries that ask for no protection', () => {
  const old = `[crl]\ncrl.0=${ID}\n[cal]\ncal.7=${ID}\n[data_secure]\nenable=true\ncipher_data_key=ab`
  expect(parse(old)).toMatchObject({
    denied: [ID],
    allowed: [ID],
    encryption: { cipherDataKey: 'ab' },
    warnings: [],
  })
  const idle = '[storage_security]\nenabled=false\nkeycenter_ip=\n[shop]\nenable=true\nurl=x'
  expect(parse(idle).warnings).toHaveLength(4)
})

it('reads the recorded files of C++ nodes', () => {
  const cwd = join(import.meta.dirname, '..', '..', 'vectors', 'recordings')
  const files = globSync('**/*config.ini', { cwd })
  expect(files.length).toBeGreaterThan(20)
  for (const file of files) parseNodeConfig(readFileSync(join(cwd, file), 'utf8'), file)
})
