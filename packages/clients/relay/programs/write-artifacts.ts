/** `pnpm --filter @bcos-ts/relay artifacts`: run it after a change in the folder `contracts`. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { compiledContract } from '../src/artifacts.ts'
import { abiSource, artifactText, compileArtifact, contractNames } from '../test/generated-files.ts'

const folder = new URL('../artifacts/', import.meta.url)
const artifacts = await Promise.all(
  (await contractNames()).map(async (name) => [name, await compileArtifact(name)] as const),
)
rmSync(folder, { recursive: true, force: true })
mkdirSync(folder)
for (const [name, artifact] of artifacts) {
  writeFileSync(new URL(`${name}.json`, folder), artifactText(artifact))
}
writeFileSync(new URL('../src/abi.ts', import.meta.url), await abiSource(compiledContract))
