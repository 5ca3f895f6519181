/**
 * Changes a node's settings so that it serves only authenticated clients.
 * @module
 */
import { readFileSync } from 'node:fs'
import { textOfSettings } from '@bcos-ts/common/internal'
import { editFile } from '@bcos-ts/common/internal/files'
import { parseIni, withKeys } from '@bcos-ts/protocol/internal/ini'
import { filesOf } from './settings.ts'

/** Whether `host` is a wildcard address such as `0.0.0.0` or `::`, which listens on all network interfaces. */
export function isEveryAddress(host: string): boolean {
  return /^\[?[0.:]*\]?$/.test(host)
}

/**
 * Makes JSON-RPC and the metrics require an access token, and moves the Channel port from a wildcard address to
 * loopback. A specific address that the operator chose stays. Returns the changed keys of `[rpc]`, which take effect at
 * the node's next start.
 */
export function closePorts(folder: string): Readonly<Record<string, string>> {
  const { config } = filesOf(folder)
  const changes = missingKeys(folder)
  if (Object.keys(changes).length === 0) return changes
  editFile(config, (text) => withKeys(text, 'rpc', changes))
  return changes
}

/** Whether {@link closePorts} would change nothing. */
export function hasClosedPorts(folder: string): boolean {
  return Object.keys(missingKeys(folder)).length === 0
}

function missingKeys(folder: string): Readonly<Record<string, string>> {
  const { config } = filesOf(folder)
  const ini = parseIni(textOfSettings(readFileSync(config)), config)
  const channel = ini.entry('rpc.channel_listen_ip', 'rpc.listen_ip')?.value ?? ''
  return {
    ...(ini.text('rpc.anonymous_methods', '') !== 'none' && { anonymous_methods: 'none' }),
    ...(isEveryAddress(channel) && {
      channel_listen_ip: channel.includes(':') ? '::1' : '127.0.0.1',
    }),
  }
}
