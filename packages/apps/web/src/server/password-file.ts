/**
 * Users of a console on a server. A line of the file is `name:role:scrypt:cost:salt:hash`, without the role for an
 * administrator. Releases without roles refuse such a line instead of giving its user all rights.
 * @module
 */
import { scrypt, type ScryptOptions, timingSafeEqual } from 'node:crypto'
import { promisify } from 'node:util'
import {
  BcosError,
  fromHex,
  isHex,
  type RandomSource,
  SerialQueue,
  systemRandom,
  toHex,
} from '@bcos-ts/common/internal'
import {
  GIVEN_SALT,
  readText,
  revisionOfUsers,
  systemCodeOf,
  UnreadableFileError,
  UsageError,
  USER_LINE,
} from '@bcos-ts/shell/internal'
import { CachedFile } from './cached-file.ts'
import { replacePrivateFile } from './private-files.ts'
import { roleOf, type SecretSource, WEB_ROLES, type WebRole, type WebUser } from './roles.ts'

const COST = 2 ** 15
const COST_MAX = 2 ** 20
const BLOCK = 8
const RANDOM_SALT_BYTES = 12
const HASH_BYTES = 32
const RANDOM_PASSWORD_BYTES = 10
const PASSWORD_MIN = 8
const PASSWORD_MAX = 1024
const NAME = /^[\p{L}\p{N}][\p{L}\p{N}._@-]{0,63}$/u
/** The start of a salt for each source of a password. A stored salt can lack such a start. */
const SALT_STARTS: Readonly<Record<SecretSource, string>> = { owner: '6f776e72', user: '75736572' }
/** The most password checks that run at the same time. Each needs 32 MB. */
const CHECKS_MAX = 4

interface Entry extends WebUser {
  readonly cost: number
  readonly salt: string
  readonly hash: string
}

/** A user as a session knows it. It ends when the user gets another password. */
export interface Identity {
  readonly name: string
  readonly salt: string
  readonly hash?: string
}

interface UserChange {
  /** The credential of the user who makes the change. */
  readonly by?: string | undefined
  /** @default 'user' */
  readonly source?: SecretSource | undefined
  readonly name: string
  readonly password?: string | undefined
  readonly role?: WebRole | undefined
}

/**
 * Adds a user, or gives it another password. Without `role`, a user keeps its role, and a new one is an administrator.
 * With another password, the user is another person for approval rules. Throws `CLI_USAGE` for an invalid name or role.
 */
export function setWebPassword(
  file: string,
  user: { readonly name: string; readonly password: string; readonly role?: WebRole | undefined },
  random: RandomSource = systemRandom,
): Promise<void> {
  return setUser(file, { ...user, by: undefined, source: 'owner' }, random)
}

/** Returns a password whose length is allowed. Throws `CLI_USAGE` for any other. */
export function checkedPassword(text: string): string {
  if (text.length >= PASSWORD_MIN && text.length <= PASSWORD_MAX) return text
  throw new UsageError('password', `it needs ${PASSWORD_MIN} to ${PASSWORD_MAX} characters`)
}

/** Throws `CLI_USAGE` unless a user or a token can have this name. */
export function assertName(name: string): void {
  if (!NAME.test(name)) {
    throw new UsageError(name, 'a name has 1 to 64 letters, digits, dots, hyphens, @ or _')
  }
}

async function setUser(file: string, change: UserChange, random: RandomSource): Promise<void> {
  const { name, password } = change
  assertName(name)
  const before = (await entriesOf(file, true)).find((one) => one.name === name)
  const hashed =
    password === undefined ? undefined : await secretOf(password, before, change, random)
  // Hashing takes a while, so the file is read again.
  const text = await textOf(file, true)
  const entries = entriesIn(text, file)
  const known = entries.find((one) => one.name === name)
  const role = roleOf(change.role ?? known?.role ?? 'administrator')
  if (role === undefined) throw new UsageError('role', `choose one of ${WEB_ROLES.join(', ')}`)
  const secret = hashed ?? known
  if (secret === undefined || (before && before.salt !== known?.salt))
    throw new UsageError(name, 'there is no such user')
  const others = entries.filter((one) => one.name !== name)
  const isEdited =
    known?.salt === secret.salt && (known.role !== role || known.hash !== secret.hash)
  await writeEntries(file, [...others, { ...secret, name, role }], text, isEdited)
}

/**
 * Writes the file of users. `isEdited` says that a login has changed and kept its salt, so a later change could restore an earlier line of
 * the file. From then on the file has a revision number, by which the service tells such a change from an old copy of the file.
 */
function writeEntries(
  file: string,
  entries: readonly Entry[],
  before: string,
  isEdited = false,
): Promise<void> {
  const revision = revisionOfUsers(before)
  const end = entries.length > 0 && (isEdited || revision > 0) ? `# revision ${revision + 1}\n` : ''
  return replacePrivateFile(file, entries.map(lineOf).join('') + end)
}

/**
 * The salt and hash for a password. Approval rules recognise a person by the salt, so the salt is kept when people change their own
 * password, and when a command sets the same password again. A password that another user has set gets a salt that no rule accepts, until
 * its owner chooses a different password.
 */
async function secretOf(
  password: string,
  before: Entry | undefined,
  { by, source = 'user' }: UserChange,
  random: RandomSource,
): Promise<Pick<Entry, 'cost' | 'salt' | 'hash'>> {
  const isOwn = by !== undefined && by === before?.salt
  if (before !== undefined) {
    const { cost, salt } = before
    const hash = toHex(await hashOf(password, salt, cost))
    const isSame = hash === before.hash
    if (isOwn ? isSame || !salt.startsWith(GIVEN_SALT) : isSame && by === undefined)
      return { cost, salt, hash }
  }
  const start = source === 'user' && !isOwn ? GIVEN_SALT : SALT_STARTS[source]
  const salt = start + toHex(random.bytes(RANDOM_SALT_BYTES))
  return { cost: COST, salt, hash: toHex(await hashOf(password, salt, COST)) }
}

/** Who has set a password, if the start of its salt tells. `credential` is that of a user with a password. */
export function sourceOfPassword(credential: string): SecretSource | undefined {
  if (credential.startsWith(GIVEN_SALT)) return 'user'
  return (['owner', 'user'] as const).find((source) => credential.startsWith(SALT_STARTS[source]))
}

export const randomPassword = (random: RandomSource): string =>
  toHex(random.bytes(RANDOM_PASSWORD_BYTES))

/** The users of a file with random passwords, or with those that `chosen` has. They stay the same people for approval rules. */
export async function withNewPasswords(
  text: string,
  chosen: ReadonlyMap<string, string>,
  random: RandomSource,
): Promise<{ readonly text: string; readonly passwords: ReadonlyMap<string, string> }> {
  const passwords = new Map(chosen)
  let renewed = ''
  for (const entry of entriesIn(text, 'the file of users')) {
    assertName(entry.name)
    const password = passwords.get(entry.name) ?? randomPassword(random)
    passwords.set(entry.name, password)
    const hash = toHex(await hashOf(password, entry.salt, COST))
    renewed += lineOf({ ...entry, cost: COST, hash })
  }
  return { text: renewed, passwords }
}

/** Removes a user, which also ends its sessions. Throws `CLI_USAGE` for an unknown name. */
export async function removeWebUser(file: string, name: string): Promise<void> {
  const text = await textOf(file)
  const entries = entriesIn(text, file)
  const others = entries.filter((one) => one.name !== name)
  if (others.length === entries.length) throw new UsageError(name, 'there is no such user')
  await writeEntries(file, others, text)
}

/** The users of a file with their roles. Throws `CLI_FILE_UNREADABLE`. */
export async function listWebUsers(file: string): Promise<readonly WebUser[]> {
  return (await entriesOf(file)).map(({ name, role }) => ({ name, role }))
}

/** Whether the file has at least one user. Throws `CLI_FILE_UNREADABLE`. */
export async function hasWebUsers(file: string): Promise<boolean> {
  return (await entriesOf(file)).length > 0
}

/** The users in the current content of the file. */
export class PasswordFile {
  readonly #file: string
  readonly #random: RandomSource
  readonly #entries: CachedFile<readonly Entry[]>
  #checks = 0
  readonly #changes = new SerialQueue()

  constructor(file: string, random: RandomSource) {
    this.#file = file
    this.#random = random
    this.#entries = new CachedFile(file, () => entriesOf(file, true))
  }

  users(): Promise<readonly WebUser[]> {
    return listWebUsers(this.#file)
  }

  /** The user of a session with its current role; `undefined` when the user was removed, or has another password. */
  async userOf({ name, salt, hash }: Identity): Promise<WebUser | undefined> {
    const found = (await this.#entries.content()).find((one) => one.name === name)
    return found?.salt === salt && found.hash === hash
      ? { name, role: found.role, credential: salt }
      : undefined
  }

  /** The users, each with the salt of its password as its credential. */
  async identities(): Promise<readonly WebUser[]> {
    const entries = await this.#entries.content()
    return entries.map(({ name, role, salt }) => ({ name, role, credential: salt }))
  }

  /** Adds or changes a user. Refuses to take the role from the last administrator. */
  set(change: UserChange): Promise<void> {
    return this.#changes.run(async () => {
      if ((change.role ?? 'administrator') !== 'administrator')
        await this.#assertNotLastAdministrator(change.name)
      await setUser(this.#file, change, this.#random)
    })
  }

  /** Removes a user. Refuses to remove the last administrator. */
  remove(name: string): Promise<void> {
    return this.#changes.run(async () => {
      await this.#assertNotLastAdministrator(name)
      await removeWebUser(this.#file, name)
    })
  }

  /** Throws if the user is the last administrator. The check runs in the queue of changes, so two administrators cannot remove each other at once. */
  async #assertNotLastAdministrator(name: string): Promise<void> {
    const entries = await entriesOf(this.#file, true)
    const administrators = entries.filter(({ role }) => role === 'administrator')
    if (administrators.length === 0 || administrators.some((one) => one.name !== name)) return
    const message = `${name} is the last administrator; first give this role to another user`
    throw new BcosError('CLI_USAGE', message, {
      details: { argument: name, reason: 'lastAdministrator' },
    })
  }

  /** Checks a name and a password. The result is `busy` when too many checks run at the same time. */
  async check(name: string, password: string): Promise<Identity | 'wrong' | 'unknown' | 'busy'> {
    if (this.#checks >= CHECKS_MAX) return 'busy'
    this.#checks += 1
    try {
      const found = (await entriesOf(this.#file)).find((one) => one.name === name)
      // An unknown name takes the same time as a wrong password.
      const { cost, salt, hash } = found ?? { cost: COST, salt: '', hash: '' }
      const given = await hashOf(password, salt, cost)
      const expected = isHex(hash) ? fromHex(hash) : new Uint8Array()
      const isRight = expected.length === given.length && timingSafeEqual(expected, given)
      if (found === undefined) return 'unknown'
      return isRight ? { name, salt, hash } : 'wrong'
    } finally {
      this.#checks -= 1
    }
  }
}

function lineOf({ name, role, cost, salt, hash }: Entry): string {
  return `${name}${role === 'administrator' ? '' : `:${role}`}:scrypt:${cost}:${salt}:${hash}\n`
}

async function entriesOf(file: string, mayBeMissing = false): Promise<readonly Entry[]> {
  return entriesIn(await textOf(file, mayBeMissing), file)
}

function textOf(file: string, mayBeMissing = false): Promise<string> {
  return readText(file).catch((error: unknown) => {
    const cause = error instanceof Error ? error.cause : undefined
    if (mayBeMissing && systemCodeOf(cause) === 'ENOENT') return ''
    throw error
  })
}

function entriesIn(text: string, file: string): readonly Entry[] {
  const lines = text.split(/\r?\n/)
  return lines.flatMap((line, index) => {
    if (line.trim() === '' || line.startsWith('#')) return []
    const entry = entryOf(line)
    if (entry !== undefined) return [entry]
    throw new UnreadableFileError(file, `line ${index + 1} is not of this file type`)
  })
}

function entryOf(line: string): Entry | undefined {
  const [, name = '', roleText = 'administrator', cost, salt = '', hash = ''] =
    USER_LINE.exec(line.trim()) ?? []
  const role = roleOf(roleText)
  const isValid = role !== undefined && isCost(Number(cost)) && isHex(salt) && isHex(hash)
  return isValid ? { name, role, cost: Number(cost), salt, hash } : undefined
}

function isCost(cost: number): boolean {
  return cost >= 2 && cost <= COST_MAX && Number.isInteger(Math.log2(cost))
}

const derive = promisify<string, Uint8Array, number, ScryptOptions, Uint8Array>(scrypt)

function hashOf(password: string, salt: string, cost: number): Promise<Uint8Array> {
  const options = { cost, blockSize: BLOCK, parallelization: 1, maxmem: 256 * cost * BLOCK }
  return derive(password.normalize('NFKC'), fromHex(salt), HASH_BYTES, options)
}
