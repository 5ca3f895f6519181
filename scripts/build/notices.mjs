// The licences of other packages whose code a bundle contains. Each bundling step writes them beside its output.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readJson } from './manifests.mjs'
import { filesIn } from './outputs.mjs'

/** The name of each file with notices. */
export const NOTICES = 'THIRD-PARTY-NOTICES.txt'

const FOREIGN_PACKAGE = /^\0?(.*[/\\]node_modules[/\\](?:@[^/\\]+[/\\])?[^/\\]+)/
const LICENCE_FILE = /^(?:licen[cs]e|copying|notice)/i

function noticeOf(folder) {
  const { name, version, license } = readJson(join(folder, 'package.json'))
  const files = readdirSync(folder).filter((file) => LICENCE_FILE.test(file))
  if (files.length === 0 || typeof license !== 'string')
    throw new Error(`${name} does not state its licence and its text, so no bundle may include it`)
  const texts = files.toSorted().map((file) => readFileSync(join(folder, file), 'utf8').trim())
  return `Package: ${name} ${version}\nSPDX: ${license}\n\n${texts.join('\n\n')}\n`
}

/** The text for the modules of some chunks, by the ids that the bundler gives them. It is empty if all modules are ours. */
export function noticesOf(moduleIds) {
  const folders = new Set(moduleIds.flatMap((id) => FOREIGN_PACKAGE.exec(id)?.[1] ?? []))
  const notices = new Set(Array.from(folders, noticeOf))
  if (notices.size === 0) return ''
  const heading = 'The files in this folder contain code of the following packages.\n'
  return [heading, ...[...notices].toSorted()].join(`\n${'-'.repeat(80)}\n`)
}

/** The SPDX expressions of the notices in the folder of a package and in its `dist`. */
export function licencesIn(base) {
  const files = [...readdirSync(base), ...filesIn(join(base, 'dist')).map((one) => `dist/${one}`)]
  return files
    .filter((file) => file.endsWith(NOTICES))
    .flatMap((file) => readFileSync(join(base, file), 'utf8').match(/(?<=^SPDX: ).+/gm))
}
