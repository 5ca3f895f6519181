// `node scripts/release/publish.mjs --registry URL [--repository URL] [--tag TAG] [--no-build]`: publishes each package whose version the registry lacks.
// So a run that broke off can be repeated. Credentials and provenance come from the settings of npm.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { isPlaceholder, parseAddress, repositoryAddress } from '../build/manifests.mjs'
import { ensureBuilt, neighboursOf, publicPackages, run, SCOPE } from '../workspace.mjs'
import { aliasToPack, archiveOf, packageToPack, writeArchives } from './archives.mjs'

const { values } = parseArgs({
  options: {
    registry: { type: 'string', default: '' },
    repository: { type: 'string', default: repositoryAddress() },
    tag: { type: 'string', default: 'latest' },
    'no-build': { type: 'boolean' },
  },
})
const { registry, tag } = values
if (!/^https?:\/\/./.test(registry) || !URL.canParse(registry)) {
  console.error('Nothing was published. Name the registry: --registry URL. There is no default.')
  process.exit(2)
}

const repository = parseAddress(values.repository)
if (repository === undefined || isPlaceholder(repository)) {
  console.error(
    `Nothing was published. The address of the repository, ${values.repository}, is a placeholder or no HTTPS address, and a published version cannot be changed. Run "node scripts/release/set-repository.mjs URL", or pass --repository URL.`,
  )
  process.exit(2)
}

/** A registry for the scope in the settings of npm would win over `--registry`. */
const REGISTRY = [`--registry=${registry}`, `--${SCOPE.slice(0, -1)}:registry=${registry}`]

/** A registry that wants credentials for reading answers like one that lacks the package. npm then refuses a repetition. */
async function isPublished({ name, version }) {
  const address = `${registry.replace(/\/$/, '')}/${name.replace('/', '%2f')}`
  const response = await fetch(address).catch((error) => {
    throw new Error(`${registry} does not answer: ${error.cause?.message ?? error.message}`)
  })
  return response.ok && (await response.json()).versions?.[version] !== undefined
}

function publish(manifest, folder) {
  const args = [
    'publish',
    `./${archiveOf(manifest)}`,
    ...REGISTRY,
    `--tag=${tag}`,
    '--loglevel=warn',
  ]
  if (run('npm', args, { cwd: folder }) !== 0)
    throw new Error(`npm could not publish ${manifest.name}; the lines above say why`)
}

if (values['no-build'] !== true) ensureBuilt()
// A package has more neighbours than each of its dependencies, so it is published after them.
const names = publicPackages().toSorted((a, b) => neighboursOf(a).size - neighboursOf(b).size)
const all = [...names.map((name) => packageToPack(name, { repository })), aliasToPack(repository)]
const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-publish-'))
try {
  const published = await Promise.all(all.map(({ manifest }) => isPublished(manifest)))
  const missing = all.filter((_, index) => !published[index])
  writeArchives(missing, folder)
  for (const { manifest } of missing) publish(manifest, folder)
  console.log(`Published ${missing.length} of ${all.length} packages to ${registry}`)
} catch (error) {
  console.error(`${error.message}. Run this command again to publish the rest.`)
  process.exitCode = 1
} finally {
  rmSync(folder, { recursive: true })
}
