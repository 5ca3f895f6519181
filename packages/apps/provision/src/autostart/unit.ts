/**
 * Generates the systemd unit of an organisation. Quoting follows systemd.syntax(7) and systemd.service(5).
 * @module
 */
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { LAUNCHER } from '@bcos-ts/chain-builder/internal/scripts'
import { UsageError } from '@bcos-ts/shell/internal'

/** Who runs a unit: the service manager of the system, or that of one user. */
export type UnitScope = 'system' | 'user'

/** The target that starts the enabled units of each scope. */
export const TARGETS: Readonly<Record<UnitScope, string>> = {
  system: 'multi-user.target',
  user: 'default.target',
}

/**
 * The unit's name, derived from the folder so that twins and additional nodes can share a machine. `folder` must have
 * its symbolic links resolved.
 */
export function unitNameOf(folder: string): string {
  return `bcos-ts-${createHash('sha256').update(folder).digest('hex').slice(0, 8)}.service`
}

/** The command line that runs a member, and restarts its processes after a crash. */
export function watchCommand(folder: string): readonly string[] {
  return ['/bin/sh', join(folder, LAUNCHER), 'run', folder]
}

/**
 * Returns the text of the unit file. `folder` must have its symbolic links resolved, and `uid` is its owner. Throws
 * `CLI_USAGE`.
 */
export function unitText(folder: string, scope: UnitScope, uid: number): string {
  if (/\p{Cc}/u.test(folder))
    throw new UsageError('autostart', 'the path has a control character; rename the folder')
  // Only system units can wait for the network. A user unit relies on being restarted if its start fails.
  const order =
    scope === 'system'
      ? [
          'Wants=network-online.target',
          'After=network-online.target',
          `RequiresMountsFor=${quoted(folder)}`,
        ]
      : []
  const words = watchCommand(folder).map((word) => quoted(word).replaceAll('$', () => '$$'))
  return [
    '[Unit]',
    `Description=bcos-ts member in ${quoted(folder)}`,
    ...order,
    'StartLimitIntervalSec=0',
    '',
    '[Service]',
    ...(scope === 'system' ? [`User=${uid}`] : []),
    `ExecStart=${words.join(' ')}`,
    'Restart=always',
    'RestartSec=10',
    '# Only the main process gets SIGTERM. It then runs stop_all.sh.',
    'KillMode=mixed',
    'TimeoutStopSec=120',
    '# A process that runs out of memory is restarted alone.',
    'OOMPolicy=continue',
    '',
    '[Install]',
    `WantedBy=${TARGETS[scope]}`,
    '',
  ].join('\n')
}

function quoted(word: string): string {
  return `"${word.replaceAll(/["\\]/g, String.raw`\$&`).replaceAll('%', '%%')}"`
}
