/**
 * Writes, enables and removes the systemd unit of an organisation.
 * @module
 */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { LAUNCHER, quote, withForgottenCrash } from '@bcos-ts/chain-builder/internal/scripts'
import { makeFolder, removeFile, replaceFile } from '@bcos-ts/common/internal/files'
import { ProbeFailedError, systemReasonOf, UnwritableFileError } from '@bcos-ts/shell/internal'
import { type Machine, unitFolderOf, userOf } from './machine.ts'
import { managedConsoleOf } from './managed-console.ts'
import { unitNameOf, type UnitScope, unitText, watchCommand } from './unit.ts'
import { PARTS } from './watch.ts'

/** Matches environment variables that the node and the agent may need, but that a systemd unit does not inherit. */
const NEEDED_VARIABLE = /^(?:BCOS_TS_|SOFTHSM2_CONF$|AWS_|NODE_EXTRA_CA_CERTS$)/
/** The default `PATH` of a systemd unit. The launcher is tested with only this variable set. */
const UNIT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

interface Unit {
  readonly folder: string
  readonly name: string
  readonly file: string
  readonly scope: UnitScope
  readonly systemctl: readonly string[]
}

function unitOf(given: string, machine: Machine): Unit {
  const folder = realpathSync(given)
  const name = unitNameOf(folder)
  const isRoot = machine.uid === 0
  return {
    folder,
    name,
    file: join(unitFolderOf(machine, isRoot ? undefined : machine.uid), name),
    scope: isRoot ? 'system' : 'user',
    systemctl: isRoot ? ['systemctl'] : ['systemctl', '--user'],
  }
}

/** Returns the text and path of the systemd unit that {@link installAutostart} would write. Throws `CLI_USAGE`. */
export function planAutostart(
  given: string,
  machine: Machine,
): { readonly file: string; readonly text: string } {
  const { folder, file, scope } = unitOf(given, machine)
  return { file, text: unitText(folder, scope, statSync(folder).uid) }
}

/**
 * Writes, enables and starts the organisation's systemd unit, and returns the lines to show to the user. Processes that
 * are already running are not restarted. Throws `CLI_…`.
 */
export function installAutostart(given: string, machine: Machine): readonly string[] {
  const { folder, name, file, scope, systemctl } = unitOf(given, machine)
  const { text } = planAutostart(folder, machine)
  assertPossible(folder, machine)
  if (scope === 'user') {
    const { name: user } = userOf(machine, machine.uid)
    const remedy = `ask an administrator to run "loginctl enable-linger ${user}", or run this command as root`
    if (!isLingering(machine, user)) run(machine, ['loginctl', 'enable-linger', user], remedy)
  }
  write(file, text, 0o644)
  for (const [part, pidFile] of PARTS) updateStopScript(join(folder, part, 'stop.sh'), pidFile)
  const remedy =
    scope === 'user'
      ? 'log in as this user directly, and not through su or sudo, or run this command as root'
      : `see "journalctl -u ${name}"`
  run(machine, [...systemctl, 'daemon-reload'], remedy)
  run(machine, [...systemctl, 'enable', '--now', name], remedy)
  const control = systemctl.join(' ')
  const variables = Object.keys(machine.environment).filter((one) => NEEDED_VARIABLE.test(one))
  return [
    `Wrote and enabled ${file}.`,
    'Node and agent now start with the machine, and again after a crash. stop_all.sh and start_all.sh work as before.',
    managedConsoleOf(folder) === undefined
      ? `The web console, with the API and the webhooks, starts too after: bcos-ts web ${given} --keep`
      : 'The web console starts with them.',
    `Its state: ${control} status ${name}`,
    ...(variables.length === 0
      ? []
      : [
          `Warning: the unit does not get ${variables.join(', ')}. If the node needs them, add them with: ${control} edit ${name}`,
        ]),
  ]
}

/**
 * Disables and removes the organisation's systemd unit, and returns the lines to show to the user. The processes keep
 * running, because a small group would stop without them. Throws `CLI_…`.
 */
export function removeAutostart(given: string, machine: Machine): readonly string[] {
  const { folder, name, file, systemctl } = unitOf(given, machine)
  if (!existsSync(file)) {
    throw new ProbeFailedError(
      `there is no ${file}; run this as the user who has run "bcos-ts autostart" for ${folder}`,
    )
  }
  const remedy = `run "${systemctl.join(' ')} disable ${name}" yourself`
  run(machine, [...systemctl, 'disable', name], remedy)
  removeFile(file)
  run(machine, [...systemctl, 'daemon-reload'], 'the unit is removed nevertheless')
  return [
    `Removed ${file}. Node and agent no longer start with the machine.`,
    `They keep running until then. To stop them now: ${systemctl.join(' ')} stop ${name}`,
  ]
}

/** Whether systemd starts this user's units at boot, without a login ("lingering"). */
export function isLingering(machine: Machine, user: string): boolean {
  return existsSync(join(machine.root, 'var/lib/systemd/linger', user))
}

function assertPossible(folder: string, machine: Machine): void {
  // Detect systemd in the same way as sd_booted(3).
  if (!existsSync(join(machine.root, 'run/systemd/system'))) {
    // Escape percent signs, which end the command in a crontab.
    const line = watchCommand(folder)
      .map((word) => (/^[\w/.-]+$/.test(word) ? word : quote(word)))
      .join(' ')
      .replaceAll('%', String.raw`'\%'`)
    throw new ProbeFailedError(
      `this machine does not run systemd. Give the command to your service manager, or add it with "crontab -e": @reboot ${line}`,
    )
  }
  const { uid, gid } = statSync(folder)
  if (machine.uid !== 0 && machine.uid !== uid)
    throw new ProbeFailedError(
      `${folder} belongs to another user; run this as that user, or as root`,
    )
  const launcher = join(folder, LAUNCHER)
  const owner = machine.uid === uid ? undefined : { uid, gid }
  const call = ['env', '-i', `PATH=${UNIT_PATH}`, '/bin/sh', launcher, 'run', '--help']
  if (!machine.run(call, owner).output.includes('bcos-ts run')) {
    throw new ProbeFailedError(
      `${launcher} does not call this release of bcos-ts for the owner of the folder; restart the node with this release as that user, or correct the path in that file`,
    )
  }
}

/**
 * Updates a stored stop script so that it also removes the pid file of a crashed process. Otherwise the
 * watcher would restart that process after an intended stop.
 */
function updateStopScript(script: string, pidFile: string): void {
  const before = existsSync(script) ? readFileSync(script, 'utf8') : ''
  const after = withForgottenCrash(before, pidFile)
  if (after !== before) write(script, after, 0o755)
}

function write(file: string, text: string, mode: number): void {
  try {
    makeFolder(dirname(file))
    replaceFile(file, text, mode)
  } catch (error) {
    throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
}

function run(machine: Machine, words: readonly string[], remedy: string): void {
  const { isOk, output } = machine.run(words)
  if (!isOk) throw new ProbeFailedError(`"${words.join(' ')}" failed: ${output}; ${remedy}`)
}
