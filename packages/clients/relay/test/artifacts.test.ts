import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { compiledContract } from '../src/index.ts'
import { isCreation } from '../src/partners/link.ts'
import { abiSource, artifactText, compileArtifact, contractNames } from './generated-files.ts'

const REMEDY = 'run: pnpm --filter @bcos-ts/relay artifacts'
const names = await contractNames()
const read = (file: string): string => readFileSync(new URL(file, import.meta.url), 'utf8')

it('has an artifact for each source, and no other', () => {
  const files = readdirSync(new URL('../artifacts', import.meta.url))
  expect(files.toSorted(), REMEDY).toEqual(names.map((name) => `${name}.json`).toSorted())
})

for (const name of names) {
  const tags = name === 'Courier' ? [] : ['long']
  it(`the artifact ${name} is its compiled source`, { tags }, async () => {
    expect(read(`../artifacts/${name}.json`), REMEDY).toBe(
      artifactText(await compileArtifact(name)),
    )
  })
}

it('has the ABIs of the artifacts in its code', async () => {
  expect(read('../src/abi.ts'), REMEDY).toBe(await abiSource(compiledContract))
})

it.each(['standard', 'guomi'] as const)(
  "recognises a partner's %s messenger whose source has other comments, but no other code",
  async (suite) => {
    const { code } = await compiledContract('Messenger', suite)
    const isAccepted = (changedAt: number): boolean => {
      const input = code.with(changedAt, code.at(changedAt)! ^ 1)
      return isCreation({ to: `0x${'0'.repeat(40)}`, input }, code)
    }
    const inSourceHash = -20
    expect([inSourceHash, 100, -60].map(isAccepted)).toEqual([true, false, false])
  },
)

it.each(['Nothing', '../package'])('lists the contracts when there is no %s', async (name) => {
  await expect(compiledContract(name)).rejects.toMatchObject({
    code: 'RELAY_UNKNOWN_CONTRACT',
    message: expect.stringContaining('Messenger'),
  })
})
