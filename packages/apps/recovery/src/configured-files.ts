/**
 * Finds the password, key and certificate files that the settings of the node and the web console refer to. After a
 * restore, updates those settings if a file had to go to a new location.
 * @module
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { configuredPath } from '@bcos-ts/chain-data/internal'
import { isBcosError, recordOf, textOfSettings } from '@bcos-ts/common/internal'
import { editFile, replaceFile } from '@bcos-ts/common/internal/files'
import { parseIni, withKeys } from '@bcos-ts/protocol/internal/ini'
import { MEMBER_FOLDER, memberPath, writeMemberFile } from '@bcos-ts/shell/internal'

const KEYS = {
  rpc: ['tls_cert', 'tls_key', 'jwt_keys_ca'],
  storage: ['db_passwd_file', 'db_ca', 'db_cert', 'db_key'],
}

interface ConfiguredFile {
  /** The path of the INI file that refers to this file. */
  readonly settings: string
  readonly section: string
  readonly key: string
  /** The file's path: absolute if the setting is absolute, and otherwise relative to the member's folder. */
  readonly path: string
}

/** Lists the secret files that the node's INI files refer to. An INI file that cannot be parsed is skipped. */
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
  const ini = parseIni(textOfSettings(readFileSync(settings)), settings)
  return Object.entries(KEYS).flatMap(([section, keys]) =>
    keys.flatMap((key) => {
      const value = configuredPath(ini, ini.entry(`${section}.${key}`))
      if (value === undefined) return []
      const file = resolve(dirname(settings), value)
      return [{ settings, section, key, path: isAbsolute(value) ? file : relative(folder, file) }]
    }),
  )
}

/** Points each node setting whose file is missing at the restored file. `restored` maps old paths to new locations. */
export function followRestoredFiles(folder: string, restored: ReadonlyMap<string, string>): void {
  for (const { settings, section, key, path } of configuredFiles(folder)) {
    const file = restored.get(path)
    if (file === undefined || existsSync(resolve(folder, path))) continue
    const edit = (text: string): string =>
      withKeys(text, section, { [key]: relative(dirname(settings), file) })
    editFile(settings, edit)
  }
}

/**
 * Points the managed web console at its default data folder if its configured folder or user file does not exist on
 * this machine. The restore has put the login files there.
 */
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

/** The paths of the managed web console's company-login (OIDC) settings, and of their client secret. */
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

/** Points the managed web console at its restored company-login (OIDC) files if their original paths are gone. */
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
    return recordOf(JSON.parse(textOfSettings(readFileSync(file))))
  } catch {
    // The member has no managed console, or the file is damaged, which the console reports when it starts.
    return {}
  }
}
