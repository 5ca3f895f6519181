// Turns the changesets into the next version. All packages share it, so they also share one changelog.
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { manifestOf, ROOT, run } from '../workspace.mjs'

const CHANGESETS = join(ROOT, '.changeset')
const rewrite = (path, change) =>
  writeFileSync(join(ROOT, path), change(readFileSync(join(ROOT, path), 'utf8')))

const entries = readdirSync(CHANGESETS)
  .filter((file) => file.endsWith('.md') && file !== 'README.md')
  .map((file) => readFileSync(join(CHANGESETS, file), 'utf8').replace(/^---[^]*?^---/m, ''))
  .map((text) => `- ${text.trim().replaceAll(/\n(?=.)/g, '\n  ')}\n`)
if (entries.length === 0) {
  console.error('There is no changeset. Describe a change with "pnpm exec changeset".')
  process.exit(1)
}
const before = manifestOf('cli').version
if (run(join(ROOT, 'node_modules', '.bin', 'changeset'), ['version']) !== 0) process.exit(1)
const { version } = manifestOf('cli')
rewrite('package.json', (text) => text.replace(`"version": "${before}"`, `"version": "${version}"`))
rewrite('deploy/helm/bcos-ts-member/Chart.yaml', (text) =>
  text.replace(/^version: .*/m, `version: ${version}`),
)
rewrite('CHANGELOG.md', (text) =>
  text.replace(/^(?:## Unreleased\n\n|(?=## ))/m, () => `## ${version}\n\n${entries.join('')}\n`),
)

// The guides name archives, whose names contain the version.
const [oldEnd, newEnd] = [`-${before}.tgz`, `-${version}.tgz`]
const pages = execFileSync('git', ['ls-files', 'README.md', 'docs/*.md'], { cwd: ROOT })
for (const page of pages.toString().trim().split('\n'))
  rewrite(page, (text) => text.replaceAll(oldEnd, newEnd))
console.log(`The version is ${version}.`)
