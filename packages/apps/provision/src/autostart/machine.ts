/**
 * Access to the machine's users, systemd folders and system programs, behind an interface that tests can replace.
 * @module
 */
import { spawnSync } from 'node:child_process'
import { homedir } from 'node:os'
import { join } from 'node:path'

const DEADLINE_MS = 60_000

/** A user of the machine. */
export interface MachineUser {
  readonly name: string
  readonly home: string
}

/** The machine on which a command runs. */
export interface Machine {
  /** The folder that contains `etc`, `run` and `var`. */
  readonly root: string
  /** The id of the user who runs the command. */
  readonly uid: number
  readonly environment: Readonly<Record<string, string | undefined>>
  /** Runs a program, by default as the current user. A missing program gives `isOk: false`. */
  run(
    words: readonly string[],
    user?: { readonly uid: number; readonly gid: number },
  ): { readonly isOk: boolean; readonly output: string }
}

/** The real {@link Machine} on which this process runs. */
export function thisMachine(): Machine {
  return {
    root: '/',
    uid: process.geteuid?.() ?? -1,
    environment: process.env,
    run: ([program = '', ...args], user) => {
      const options = { ...user, encoding: 'utf8', timeout: DEADLINE_MS } as const
      const { status, stdout, stderr, error } = spawnSync(program, args, options)
      const isOk = status === 0
      return { isOk, output: (isOk ? stdout : (error?.message ?? stderr)).trim() }
    },
  }
}

/** Looks up a user's name and home folder. A user without an entry in `passwd` is named by the numeric id. */
export function userOf(machine: Machine, uid: number): MachineUser {
  const { isOk, output } = machine.run(['getent', 'passwd', String(uid)])
  const fields = isOk ? output.split(':') : []
  return { name: fields[0] ?? String(uid), home: fields[5] ?? homedir() }
}

/** The folder with the systemd units of the user `uid`, or with the system's units if `uid` is omitted. */
export function unitFolderOf(machine: Machine, uid?: number): string {
  if (uid === undefined) return join(machine.root, 'etc/systemd/system')
  const own = uid === machine.uid ? machine.environment['XDG_CONFIG_HOME'] : undefined
  return join(own || join(userOf(machine, uid).home, '.config'), 'systemd/user')
}
