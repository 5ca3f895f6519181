/**
 * Users of a console on a server. A line of the file is `name:scrypt:cost:salt:hash`.
 * @module
 */
import { scrypt, timingSafeEqual } from 'node:crypto'
import { rename, writeFile } from 'node:fs/promises'
import { fromHex, isHex, type RandomSource, systemRandom, toHex } from '@bcos-ts/common'
import { readText, systemCodeOf, UnreadableFileError, UsageError } from '@bcos-ts/shell'

const COST = 2 ** 15
const COST_MAX = 2 ** 20
const BLOCK = 8
const SALT_BYTES = 16
const HASH_BYTES = 32
const OWNER_ONLY = 0o600
const NAME = /^[\p{L}\p{N}][\p{L}\p{N}._@-]{0,63}$/u
/** Password checks at the same time. Each needs 32 MB. */
const CHECKS_MAX = 4

interface Entry {
  readonly name: string
  readonly cost: number
  readonly salt: string
  readonly hash: string
}

/** Adds a user, or gives it another password. Throws `CLI_USAGE` for an invalid name. */
export async function setWebPassword(
  file: string,
  { name, password }: { readonly name: string; readonly password: string },
  random: RandomSource = systemRandom,
): Promise<void> {
  if (!NAME.test(name)) {
    throw new UsageError(name, 'a name has 1 to 64 letters, digits, dots, hyphens, @ or _')
  }
  const salt = toHex(random.bytes(SALT_BYTES))
  const hash = toHex(await hashOf(password, salt, COST))
  const others = (await entriesOf(file, true)).filter((one) => one.name !== name)
  const lines = [...others, { name, cost: COST, salt, hash }].map(lineOf)
  // Replaced at once, because a running console reads it.
  await writeFile(`${file}.new`, lines.join(''), { mode: OWNER_ONLY })
  await rename(`${file}.new`, file)
}

/** Whether the file has at least one user. Throws `CLI_FILE_UNREADABLE`. */
export async function hasWebUsers(file: string): Promise<boolean> {
  return (await entriesOf(file)).length > 0
}

/** Checks passwords with the current content of the file. */
export class PasswordFile {
  readonly #file: string
  #checks = 0

  constructor(file: string) {
    this.#file = file
  }

  /** `busy` when too many checks run at the same time. */
  async check(name: string, password: string): Promise<'right' | 'wrong' | 'busy'> {
    if (this.#checks >= CHECKS_MAX) return 'busy'
    this.#checks += 1
    try {
      const found = (await entriesOf(this.#file)).find((one) => one.name === name)
      // An unknown name takes the same time as a wrong password.
      const { cost, salt, hash } = found ?? { cost: COST, salt: '', hash: '' }
      const given = await hashOf(password, salt, cost)
      const expected = isHex(hash) ? fromHex(hash) : new Uint8Array()
      const isRight = expected.length === given.length && timingSafeEqual(expected, given)
      return found !== undefined && isRight ? 'right' : 'wrong'
    } finally {
      this.#checks -= 1
    }
  }
}

function lineOf({ name, cost, salt, hash }: Entry): string {
  return `${name}:scrypt:${cost}:${salt}:${hash}\n`
}

async function entriesOf(file: string, mayBeMissing = false): Promise<readonly Entry[]> {
  const text = await readText(file).catch((error: unknown) => {
    const cause = error instanceof Error ? error.cause : undefined
    if (mayBeMissing && systemCodeOf(cause) === 'ENOENT') return ''
    throw error
  })
  const lines = text.split(/\r?\n/)
  return lines.flatMap((line, index) => {
    if (line.trim() === '' || line.startsWith('#')) return []
    const [name = '', method, cost = '', salt = '', hash = ''] = line.split(':')
    const isValid = method === 'scrypt' && isCost(Number(cost)) && isHex(salt) && isHex(hash)
    if (!isValid) throw new UnreadableFileError(file, `line ${index + 1} is not of this file type`)
    return [{ name, cost: Number(cost), salt, hash }]
  })
}

function isCost(cost: number): boolean {
  return cost >= 2 && cost <= COST_MAX && Number.isInteger(Math.log2(cost))
}

function hashOf(password: string, salt: string, cost: number): Promise<Uint8Array> {
  const options = { cost, blockSize: BLOCK, parallelization: 1, maxmem: 256 * cost * BLOCK }
  return new Promise((resolve, reject) => {
    scrypt(password.normalize('NFKC'), fromHex(salt), HASH_BYTES, options, (error, hash) => {
      if (error === null) resolve(hash)
      else reject(error)
    })
  })
}
