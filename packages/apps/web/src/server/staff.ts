/**
 * The users and API tokens of all web consoles of a member, as its service and the commands of the folder's owner need them.
 * @module
 */
import { userInfo } from 'node:os'
import { join, resolve } from 'node:path'
import { type Clock, systemRandom } from '@bcos-ts/common'
import type { Actor } from '@bcos-ts/service'
import { LOGIN_NAMES, MEMBER_FOLDER, readLoginPlaces } from '@bcos-ts/shell/internal'
import { ActionLog, LOG_NAME } from './action-log.ts'
import { NewLogins } from './new-logins.ts'
import { People } from './oidc/people.ts'
import { PasswordFile } from './password-file.ts'
import { makePrivateFolder } from './private-files.ts'
import { rightsOf, type WebUser } from './roles.ts'
import { Tokens } from './tokens.ts'

const actorsOf = (users: readonly WebUser[], origin: string): readonly Actor[] =>
  users.map(({ name, role, credential = '', isProgram = false }) => ({
    name,
    credential,
    isPerson: !isProgram,
    rights: rightsOf(role),
    origin,
  }))

/** The users and API tokens of all consoles of a member; `undefined` until a console has noted where they are. Throws `CLI_FILE_UNREADABLE`. */
export async function staffOf(folder: string): Promise<readonly Actor[] | undefined> {
  const { userFiles, dataFolders } = readLoginPlaces(folder)
  const lists = await Promise.all([
    ...userFiles.map(async (path) =>
      actorsOf(await new PasswordFile(resolve(folder, path), systemRandom).identities(), path),
    ),
    ...dataFolders.map(async (path) => {
      const people = await People.open(resolve(folder, path, LOGIN_NAMES.companyUsers))
      const tokens = await new Tokens(resolve(folder, path), systemRandom).users()
      return actorsOf([...people.users(), ...tokens], path)
    }),
  ])
  return lists.length === 0 ? undefined : lists.flat()
}

/** The users after a reset of an approval rule, and those of them who have got a new secret in `file`. */
export interface RenewedStaff {
  readonly staff: readonly Actor[]
  readonly renewed: readonly string[]
  readonly file: string
}

/** Renews the secrets that another user may know, for the `people` of a rule that is reset. `listed` are those of the present rule. */
export async function renewForReset(
  folder: string,
  people: readonly string[],
  listed: readonly Actor[],
): Promise<RenewedStaff> {
  const logins = new NewLogins(folder)
  const staff = [...((await staffOf(folder)) ?? [])]
  const renewed: string[] = []
  for (const name of new Set(people)) {
    // A name means the first login that has it, as in the rule.
    const at = staff.findIndex((one) => one.name === name)
    const login = staff[at]
    if (login === undefined) continue
    const isListed = listed.some((one) => one.name === name && one.credential === login.credential)
    staff[at] = await logins.renewUnlessTrusted(login, isListed)
    if (staff[at] !== login) renewed.push(name)
  }
  return { staff, renewed, file: logins.file }
}

/** Writes a command of the folder's owner to the log of actions. Throws `CLI_FILE_UNWRITABLE`, so call it before acting. */
export async function logCommand(
  { folder, clock }: { readonly folder: string; readonly clock: Clock },
  action: string,
  details: Readonly<Record<string, unknown>>,
): Promise<void> {
  const [path = MEMBER_FOLDER.webConsole.path] = readLoginPlaces(folder).dataFolders
  const dataFolder = resolve(folder, path)
  await makePrivateFolder(dataFolder)
  const line = {
    user: '(commands)',
    role: null,
    address: '',
    action,
    details: { ...details, systemUser: systemUser() },
  }
  await new ActionLog(join(dataFolder, LOG_NAME), clock).add([line])
}

function systemUser(): string {
  try {
    return userInfo().username
  } catch {
    // The user of a container may have only a number.
    return String(process.getuid?.())
  }
}
