import { readFileSync } from 'node:fs'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { expect, it } from 'vitest'

const SCOPE = '@bcos-ts/'

/** Every package that an installation of this one may bring, with peers and optional ones. */
function closureOf(name: string, found = new Set<string>()): ReadonlySet<string> {
  if (found.has(name)) return found
  found.add(name)
  if (!name.startsWith(SCOPE)) return found
  const file = fileOf(name.slice(SCOPE.length), 'package.json')
  const manifest: Record<string, object | undefined> = JSON.parse(readFileSync(file, 'utf8'))
  for (const key of ['dependencies', 'optionalDependencies', 'peerDependencies']) {
    for (const dependency of Object.keys(manifest[key] ?? {})) closureOf(dependency, found)
  }
  return found
}

it('installs no cryptography and no third-party package', () => {
  expect([...closureOf('@bcos-ts/consensus')].toSorted()).toEqual([
    '@bcos-ts/common',
    '@bcos-ts/consensus',
    '@bcos-ts/protocol',
  ])
})
