/**
 * Adapts the restored files of an organisation to the machine that has them now.
 * @module
 */
import { launcherScript } from '@bcos-ts/chain-builder/internal/scripts'
import { editFile } from '@bcos-ts/common/internal/files'
import { parseIni, withKeys } from '@bcos-ts/protocol/internal/ini'
import { writeMemberFile } from '@bcos-ts/shell/internal'
import { placeOnThisMachine } from '../create/create-organisation.ts'
import { localAddresses } from '../own-address.ts'
import { type AllianceSettings, filesOf, readSettings } from '../settings.ts'

type Place = Pick<AllianceSettings, 'host' | 'isLocalHost' | 'ports'>

/**
 * Chooses the host and ports after a recovery. Those not `given` stay as they were, unless the host was an address of
 * the lost machine. Throws `CLI_USAGE`.
 */
export function placeAfter(
  previous: Place,
  given: { readonly host?: string | undefined; readonly ports?: string | undefined },
): Promise<Place> {
  const isGone = previous.isLocalHost && !localAddresses().includes(previous.host)
  const { p2p, channel, rpc, reception } = previous.ports
  return placeOnThisMachine({
    host: given.host ?? (isGone ? undefined : previous.host),
    ports: given.ports ?? [p2p, channel, rpc, reception].join(','),
  })
}

/**
 * Writes a new host and ports into the organisation's settings and `config.ini`. Also rewrites the launcher to call
 * `command`, which runs bcos-ts on this machine.
 */
export function moveFolder(folder: string, place: Place, command: readonly string[]): void {
  const previous = readSettings(folder)
  const { config } = filesOf(folder)
  const { host, ports } = place
  const everywhere = host.includes(':') ? '::' : '0.0.0.0'
  const edit = (text: string): string => {
    const ini = parseIni(text, config)
    const listen = (key: string): string => {
      const before = ini.text(key, everywhere)
      if (host === previous.host || ![previous.host, '0.0.0.0'].includes(before)) return before
      return host.startsWith('127.') ? host : everywhere
    }
    return withKeys(
      withKeys(text, 'p2p', { listen_ip: listen('p2p.listen_ip'), listen_port: String(ports.p2p) }),
      'rpc',
      {
        channel_listen_ip: listen('rpc.channel_listen_ip'),
        channel_listen_port: String(ports.channel),
        jsonrpc_listen_port: String(ports.rpc),
      },
    )
  }
  editFile(config, edit)
  writeMemberFile(
    folder,
    'settings',
    `${JSON.stringify({ ...previous, ...place }, undefined, 2)}\n`,
  )
  writeMemberFile(folder, 'launcher', launcherScript(command))
}
