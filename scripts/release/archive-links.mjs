// Makes the links of a package's pages work outside of the repository. With a public repository, they lead there.
// While its address is a placeholder, the archive carries the pages that its own pages link to.
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { isPlaceholder } from '../build/manifests.mjs'
import { filesIn } from '../build/outputs.mjs'
import { ROOT } from '../workspace.mjs'

/** The folder of an archive with the carried pages, under their paths in the repository. */
export const MANUAL = 'manual'

const CODE_BLOCK = /^ *(?<fence>`{3,}|~{3,})[^]*?^ *\k<fence> *$/
const LINK = /(?<image>!?)\[(?<text>(?:[^[\]`]|`[^`]*`)*)\]\((?<target>[^\s)]+)\)/
const CODE_SPAN = /(?<ticks>`+)[^\n]*?\k<ticks>/
/** Code is matched too, so that nothing in it passes for a link. */
const TOKEN = new RegExp([CODE_BLOCK, LINK, CODE_SPAN].map(({ source }) => source).join('|'), 'gm')
const STAYS = /^(?:[a-z][a-z\d+.-]*:|\/\/|#)/i

/** A link to a folder leads to its README. */
function fileAt(path) {
  if (!existsSync(join(ROOT, path)))
    throw new Error(`a page links to ${path}, which does not exist`)
  return statSync(join(ROOT, path)).isDirectory() ? posix.join(path, 'README.md') : path
}

/** `addressOf` gets the path of a linked file in the repository. Where it returns nothing, the link becomes text. */
function withLinks(page, addressOf) {
  return readFileSync(join(ROOT, page), 'utf8').replaceAll(TOKEN, (token, ...rest) => {
    const { image, text, target } = rest.at(-1)
    if (target === undefined || STAYS.test(target)) return token
    const [path, anchor] = target.split(/(?=#)/)
    const file = fileAt(posix.join(page, '..', decodeURIComponent(path)))
    const address = addressOf(file)
    if (address === undefined) return `${text} (\`${file}\` in the repository)`
    return `${image}[${text}](${address}${anchor ?? ''})`
  })
}

/** Rewrites the pages in `folder`, which is a copy of the repository's `directory`. `repository` is its address. */
export function writeLinks(folder, directory, repository) {
  /** The files of the archive, by their paths in the repository. */
  const places = new Map(filesIn(folder).map((path) => [`${directory}/${path}`, path]))
  const ownPages = [...places.keys()].filter((file) => file.endsWith('.md'))
  const isPublic = !isPlaceholder(repository)
  const carry = (file) => {
    if (file.endsWith('.md') && !places.has(file)) places.set(file, `${MANUAL}/${file}`)
  }
  if (!isPublic) for (const page of ownPages) withLinks(page, carry)
  for (const [page, place] of places) {
    if (!page.endsWith('.md')) continue
    const addressOf = (file) => {
      if (places.has(file))
        return posix.relative(`/${posix.dirname(place)}`, `/${places.get(file)}`)
      return isPublic ? `${repository}/blob/main/${file}` : undefined
    }
    mkdirSync(dirname(join(folder, place)), { recursive: true })
    writeFileSync(join(folder, place), withLinks(page, addressOf))
  }
}
