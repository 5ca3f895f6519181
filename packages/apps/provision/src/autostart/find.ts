/**
 * Detects what starts an organisation after a reboot, without changing anything.
 * @module
 */
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { isLingering } from './install.ts'
import { type Machine, type MachineUser, unitFolderOf, userOf } from './machine.ts'
import { TARGETS, unitNameOf } from './unit.ts'

/**
 * What starts an organisation after a reboot. `login` means a systemd user unit without lingering, which starts only
 * when that user logs in.
 */
export type Autostart =
  | { readonly kind: 'systemd' | 'cron' | 'kubernetes' | 'none' }
  | { readonly kind: 'login'; readonly user: string }

/**
 * Detects how the organisation in `given` is started: by the systemd unit of `bcos-ts autostart`, a cron line
 * `@reboot`, or Kubernetes.
 */
export function findAutostart(given: string, machine: Machine): Autostart {
  const folder = realpathSync(given)
  const { uid } = statSync(folder)
  const owner = userOf(machine, uid)
  // Check the content too: a masked or removed unit leaves a link without any.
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

/** Finds the systemd and cron files that set `BCOS_TS`, the variable that overrides which program the launcher runs. */
export function findProgramSettings(
  given: string,
  machine: Machine,
): readonly { readonly place: string; readonly program: string }[] {
  const folder = realpathSync(given)
  const { uid } = statSync(folder)
  const owner = userOf(machine, uid)
  const units = [unitFolderOf(machine), unitFolderOf(machine, uid)].flatMap((place) => {
    const unit = join(place, unitNameOf(folder))
    const additions = entriesOf(`${unit}.d`).filter((name) => name.endsWith('.conf'))
    return [unit].concat(additions.map((name) => join(`${unit}.d`, name)))
  })
  const included = units.flatMap(
    (unit) => textOf(unit).match(/(?<=^EnvironmentFile=-?)\/.*/gm) ?? [],
  )
  const texts = new Map([...units, ...included].map((file) => [file, textOf(file)]))
  const lines = cronLines(machine, uid === machine.uid ? undefined : owner)
  const start = lines.find((line) =>
    [folder, resolve(given)].some((path) => startsAtReboot(line, path, owner.home)),
  )
  if (start !== undefined)
    texts.set(
      'the crontab',
      [start, ...lines.filter((line) => line.startsWith('BCOS_TS='))].join('\n'),
    )
  return [...texts].flatMap(([place, text]) => {
    const program = /^(?![ \t]*[#;]).*\bBCOS_TS=(\S+)/m.exec(bare(text))?.[1]
    return program === undefined ? [] : [{ place, program }]
  })
}

function cronLines(machine: Machine, other: MachineUser | undefined): readonly string[] {
  const own = [[], ...(other === undefined ? [] : [['-u', other.name]])]
    .map((user) => machine.run(['crontab', ...user, '-l']))
    .map(({ isOk, output }) => (isOk ? output : ''))
  const folder = join(machine.root, 'etc/cron.d')
  // Cron ignores files with other characters in their names, such as editors' backup copies.
  const files = entriesOf(folder)
    .filter((name) => /^[\w-]+$/.test(name))
    .map((name) => join(folder, name))
  const common = [join(machine.root, 'etc/crontab'), ...files].map(textOf)
  return [...own, ...common].flatMap((text) => text.split('\n'))
}

const bare = (text: string): string => text.replaceAll(/["'\\]/g, '')

/**
 * Whether a crontab line starts the organisation in `folder` at reboot. Quotes are ignored, and relative paths start at
 * `home`, as they do for cron.
 */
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
    // Treat a missing or unreadable file as empty.
    return ''
  }
}

function entriesOf(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
  } catch {
    // The folder is missing, as on a machine without cron.
    return []
  }
}
