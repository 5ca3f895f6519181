import { loadParts } from '@bcos-ts/node'
import { levelEngine } from '@bcos-ts/storage-crud/internal/level'
import { describeStorageEngine } from '@bcos-ts/testing/compliance'

const example = await loadParts(
  new URL('../../../../examples/04-own-node/dist/parts.js', import.meta.url),
)

describeStorageEngine(levelEngine)
describeStorageEngine(example.storage!)
