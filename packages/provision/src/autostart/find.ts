/**
 * Finds out what starts an organisation after a reboot. It only reads.
 * @module
 */
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { isLingering } from './install.ts'
import { type Machine, type MachineUser, unitFolderOf, userOf } from './machine.ts'
import { TARGETS, unitNameOf } from './unit.ts'

/** `login`: a unit of a user without lingering, which starts only when that user logs in. */
export type Autostart =
  | { readonly kind: 'systemd' | 'cron' | 'kubernetes' | 'none' }
  | { readonly kind: 'login'; readonly user: string }

/** Knows the unit of `bcos-ts autostart`, a line `@reboot` of cron, and a pod. */
export function findAutostart(given: string, machine: Machine): Autostart {
  const folder = realpathSync(given)
  const { uid } = statSync(folder)
  const owner = userOf(machine, uid)
  // The link of a masked or removed unit has no content.
  const isEnabled = (units: string, target: string): boolean =>
    [join(units, `${target}.wants`), units].every((one) =>
      textOf(join(one, unitNameOf(folder))).includes('ExecStart='),
    )
  if (isEnabled(unitFolderOf(machine), TARGETS.system)) return { kind: 'systemd' }
  const hasUserUnit = isEnabled(unitFolderOf(machine, uid), TARGETS.user)
  if (hasUserUnit && isLingering(machine, owner.name)) return { kind: 'systemd' }
  const lines = cronLines(machine, uid === machine.uid ? undefined : owner)
  const paths = [folder, resolve(given)]
  if (lines.some((line) => paths.some((path) => startsAtReboot(line, path, owner.home))))
    return { kind: 'cron' }
  if (machine.environment['KUBERNETES_SERVICE_HOST'] !== undefined) return { kind: 'kubernetes' }
  return hasUserUnit ? { kind: 'login', user: owner.name } : { kind: 'none' }
}

function cronLines(machine: Machine, other: MachineUser | undefined): readonly string[] {
  const own = [[], ...(other === undefined ? [] : [['-u', other.name]])]
    .map((user) => machine.run(['crontab', ...user, '-l']))
    .map(({ isOk, output }) => (isOk ? output : ''))
  const folder = join(machine.root, 'etc/cron.d')
  // Cron passes over files with other names, such as copies of editors.
  const files = entriesOf(folder)
    .filter((name) => /^[\w-]+$/.test(name))
    .map((name) => join(folder, name))
  const common = [join(machine.root, 'etc/crontab'), ...files].map(textOf)
  return [...own, ...common].flatMap((text) => text.split('\n'))
}

const bare = (text: string): string => text.replaceAll(/["'\\]/g, '')

/** The line is compared without its quotes. Cron starts a command in the home folder. */
function startsAtReboot(line: string, folder: string, home: string): boolean {
  const plain = `${bare(line.trim())} `
    .replaceAll(/(?<=\s)(?:~|\$HOME|\$\{HOME\}|\.)(?=\/)/g, () => home)
    .replaceAll(/[\t;&]/g, ' ')
  if (!plain.startsWith('@reboot ')) return false
  const forms = [folder, ...(folder.startsWith(`${home}/`) ? [folder.slice(home.length + 1)] : [])]
  return forms
    .map((form) => bare(form).replaceAll(/[;&]/g, ' '))
    .some(
      (path) =>
        plain.includes(` ${path}/start_all.sh `) ||
        plain.includes(` run ${path} `) ||
        plain.includes(` autostart ${path} --watch `) ||
        (plain.includes(` cd ${path} `) && plain.includes('start_all.sh ')),
    )
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    // A file that is missing or unreadable shows no start.
    return ''
  }
}

function entriesOf(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
  } catch {
    // The machine has no cron.
    return []
  }
}
