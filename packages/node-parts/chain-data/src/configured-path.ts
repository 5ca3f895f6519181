/**
 * Paths as people type them into INI files, which have neither quotes nor comments after a value. Taken literally, such a
 * path names a new folder, and the node begins again at block 0.
 * @module
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, resolve, sep } from 'node:path'
import { textOfFile, utf8 } from '@bcos-ts/common'
import { fromGbk, typedPath, withHome } from '@bcos-ts/common/internal'
import type { IniEntry, IniFile } from '@bcos-ts/protocol/internal/ini'

/**
 * The path of an entry without quotes and comment, and with the home folder for `~`. A relative one starts at the folder
 * of the file. `undefined` for a missing or empty entry. Throws `CONFIG_INVALID_VALUE`.
 */
export function configuredPath(ini: IniFile, entry: IniEntry | undefined): string | undefined {
  if (entry === undefined || entry.value === '') return undefined
  const { value } = entry
  const place = (path: string): string => resolve(dirname(ini.file), path)
  // C++ nodes take every character literally, so stored data can lie at the literal path.
  if (existsSync(place(value))) return value
  const typed = typedPath(value)
  const path = withHome(typed, homedir)
  if (/^https?:/.test(path) || (path !== '' && existsSync(place(path)))) return path
  // A short name in GBK, such as 茅台, is valid UTF-8 too.
  const inGbk = /\P{ASCII}/u.test(typed) ? fromGbk(utf8(typed)) : undefined
  if (inGbk !== undefined && existsSync(place(withHome(inGbk, homedir))))
    return withHome(inGbk, homedir)
  if (isOutsideUtf8(ini, entry, typed))
    throw ini.invalid(entry, 'a path that exists, or a line in UTF-8: save the file in UTF-8')
  const expected = faultOf(withHome(typed, () => '/')) ?? garbledFolderOf(place(path))
  if (expected !== undefined) throw ini.invalid(entry, expected)
  return path
}

function faultOf(path: string): string | undefined {
  if (path === '' || /^["'“‘]|["”’]$/.test(path)) return 'a path, with both quotes or with none'
  if (path.includes('\uFFFD')) return 'a path in UTF-8'
  if (/^~|\$[{A-Za-z_]|%\w{3,}%/.test(path)) return 'a path without variables and without ~USER'
  if (sep === '/' && /\\|^[A-Za-z]:\//.test(path)) return 'a path of this system, with slashes'
  return undefined
}

/** Whether the path was read as GBK. Only a file or folder of that name shows that the line is not in another encoding. */
function isOutsideUtf8({ file }: IniFile, { line }: IniEntry, typed: string): boolean {
  if (!/\P{ASCII}/u.test(typed) || !existsSync(file)) return false
  const text = textOfFile(readFileSync(file)).split('\n')[line - 1] ?? ''
  return text.includes('\uFFFD') && !text.includes(typed)
}

/** A folder whose name is not UTF-8, as a C++ node creates it from a line in GBK, may have the data. */
function garbledFolderOf(path: string): string | undefined {
  let parent = path
  while (!existsSync(parent) && dirname(parent) !== parent) parent = dirname(parent)
  if (!/\P{ASCII}/u.test(path.slice(parent.length)) || !statSync(parent).isDirectory()) {
    return undefined
  }
  const garbled = readdirSync(parent).find((name) => name.includes('\uFFFD'))
  return garbled && `a folder that exists: first rename ${resolve(parent, garbled)}, or remove it`
}
