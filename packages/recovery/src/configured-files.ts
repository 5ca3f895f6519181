/**
 * The passwords, keys and certificates that the settings of a node name, wherever they lie.
 * @module
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { configuredPath } from '@bcos-ts/chain-data'
import { editTextFile, isBcosError, recordOf, textOfFile } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { parseIni, withKeys } from '@bcos-ts/protocol/ini'
import { MEMBER_FOLDER, memberPath, writeMemberFile } from '@bcos-ts/shell/internal'

const KEYS = {
  rpc: ['tls_cert', 'tls_key', 'jwt_keys_ca'],
  storage: ['db_passwd_file', 'db_ca', 'db_cert', 'db_key'],
}

interface ConfiguredFile {
  /** The INI file that names it. */
  readonly settings: string
  readonly section: string
  readonly key: string
  /** Absolute if the setting is, and otherwise from the folder of the organisation. */
  readonly path: string
}

/** Settings that cannot be read name nothing. */
export function configuredFiles(folder: string): readonly ConfiguredFile[] {
  const conf = memberPath(folder, 'conf')
  const groups = (existsSync(conf) ? readdirSync(conf) : []).filter((name) =>
    /^group\.\d+\.ini$/.test(name),
  )
  return [memberPath(folder, 'config'), ...groups.map((name) => join(conf, name))]
    .filter((settings) => existsSync(settings))
    .flatMap((settings) => {
      try {
        return filesNamedIn(settings, folder)
      } catch (error) {
        if (!isBcosError(error)) throw error
        return []
      }
    })
}

function filesNamedIn(settings: string, folder: string): readonly ConfiguredFile[] {
  const ini = parseIni(textOfFile(readFileSync(settings)), settings)
  return Object.entries(KEYS).flatMap(([section, keys]) =>
    keys.flatMap((key) => {
      const value = configuredPath(ini, ini.entry(`${section}.${key}`))
      if (value === undefined) return []
      const file = resolve(dirname(settings), value)
      return [{ settings, section, key, path: isAbsolute(value) ? file : relative(folder, file) }]
    }),
  )
}

/** Lets each setting whose file is missing name the place that `restored` has for its path. */
export function followRestoredFiles(folder: string, restored: ReadonlyMap<string, string>): void {
  for (const { settings, section, key, path } of configuredFiles(folder)) {
    const file = restored.get(path)
    if (file === undefined || existsSync(resolve(folder, path))) continue
    const edit = (text: string): string =>
      withKeys(text, section, { [key]: relative(dirname(settings), file) })
    replaceFile(settings, editTextFile(readFileSync(settings), edit), statSync(settings).mode)
  }
}

/** Lets the kept web console use the usual data folder, which has got the logins from folders that this machine lacks. */
export function followRestoredLogins(folder: string): void {
  const before = consoleOptionsOf(folder)
  const { users, data } = before
  const [options, usual] = [{ ...before }, MEMBER_FOLDER.webConsole.path]
  if (isGone(data)) options['data'] = usual
  if (isGone(users) && existsSync(join(folder, usual, basename(users))))
    options['users'] = join(usual, basename(users))
  if (options['data'] !== data || options['users'] !== users)
    writeMemberFile(folder, 'consoleSettings', `${JSON.stringify({ options }, undefined, 2)}\n`)
}

const isGone = (path: unknown): path is string =>
  typeof path === 'string' && isAbsolute(path) && !existsSync(path)

/** The settings of the company login of the kept console, and the file of their secret. */
export function oidcFiles(folder: string): readonly string[] {
  const { oidc } = consoleOptionsOf(folder)
  if (typeof oidc !== 'string') return []
  const secret = secretPathOf(oidc, jsonIn(resolve(folder, oidc)))
  return secret === undefined ? [oidc] : [oidc, secret]
}

function secretPathOf(oidc: string, { clientSecretFile }: Json): string | undefined {
  if (typeof clientSecretFile !== 'string') return undefined
  const path = clientSecretFile.trim()
  return isAbsolute(path) ? path : join(dirname(oidc), path)
}

/** Lets the kept console find the files of its company login, if their folders were lost with the machine. */
export function followRestoredOidc(folder: string, restored: ReadonlyMap<string, string>): void {
  const before = consoleOptionsOf(folder)
  const { oidc } = before
  if (typeof oidc !== 'string') return
  const placeOf = (path: string): string =>
    (isGone(path) ? restored.get(path) : undefined) ?? resolve(folder, path)
  const file = placeOf(oidc)
  const settings = jsonIn(file)
  const secret = secretPathOf(oidc, settings)
  if (secret === undefined || ![oidc, secret].some((path) => isGone(path) && restored.has(path)))
    return
  const moved = resolve(memberPath(folder, 'keptConsole'), 'restored-oidc.json')
  const clientSecretFile = relative(dirname(moved), placeOf(secret))
  replaceFile(moved, `${JSON.stringify({ ...settings, clientSecretFile }, undefined, 2)}\n`, 0o600)
  const options = { ...before, oidc: relative(folder, moved) }
  writeMemberFile(folder, 'consoleSettings', `${JSON.stringify({ options }, undefined, 2)}\n`)
}

type Json = Readonly<Record<string, unknown>>

const consoleOptionsOf = (folder: string): Json =>
  recordOf(jsonIn(memberPath(folder, 'consoleSettings'))['options'])

function jsonIn(file: string): Json {
  try {
    return recordOf(JSON.parse(textOfFile(readFileSync(file))))
  } catch {
    // The member keeps no console, or the start of that console reports the damaged file.
    return {}
  }
}
