// `node scripts/release/set-repository.mjs URL`: writes the address of the repository into all published manifests.
import { join } from 'node:path'
import { parseAddress, readJson, sharedFields, writeJson } from '../build/manifests.mjs'
import { folderOf, pathOf } from '../package-folders.mjs'
import { manifestOf, publicPackages, ROOT } from '../workspace.mjs'

const homepage = parseAddress(process.argv[2] ?? '')
if (homepage === undefined) {
  console.error('usage: node scripts/release/set-repository.mjs https://HOST/OWNER/NAME')
  process.exit(2)
}
const root = join(ROOT, 'package.json')
writeJson(root, { ...readJson(root), homepage })
for (const name of publicPackages())
  writeJson(join(folderOf(name), 'package.json'), {
    ...manifestOf(name),
    ...sharedFields(pathOf(name)),
  })
