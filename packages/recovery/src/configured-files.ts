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

function consoleOptionsOf(folder: string): Readonly<Record<string, unknown>> {
  try {
    const text = readFileSync(memberPath(folder, 'consoleSettings'), 'utf8')
    return recordOf(recordOf(JSON.parse(text))['options'])
  } catch {
    // The member keeps no console, or the start of that console reports the damaged file.
    return {}
  }
}
