// `node scripts/build/sync-manifests.mjs`: writes the fields that follow from the entries of each package. `--check` writes nothing.
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { folderOf } from '../package-folders.mjs'
import { manifestOf, publicPackages } from '../workspace.mjs'
import { withDerivedFields, writeJson } from './manifests.mjs'

for (const name of publicPackages()) {
  const manifest = withDerivedFields(manifestOf(name))
  if (isDeepStrictEqual(manifest, manifestOf(name))) continue
  if (process.argv.includes('--check')) {
    console.error(
      `The manifest of ${name} is out of date: run node scripts/build/sync-manifests.mjs`,
    )
    process.exitCode = 1
  } else writeJson(join(folderOf(name), 'package.json'), manifest)
}
