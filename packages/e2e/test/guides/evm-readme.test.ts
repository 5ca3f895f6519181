// @module-tag system
import { it } from 'vitest'
import { blocksOf } from './blocks.ts'
import { Reader } from './reader.ts'

it('runs the blocks of the README of evm-adapter as one program, with the latest solc', async (test) => {
  const blocks = blocksOf('packages/evm-adapter/README.md').filter(({ marks }) =>
    marks.has('run by'),
  )
  const code = blocks
    .map((block) => block.code)
    .join('\n')
    .replace("'solc'", "'solc-latest'")
  const output = blocks.map((block) => block.output ?? '').join('')
  const reader = await Reader.during(test)
  await reader.follow([{ ...blocks[0]!, code, output, marks: new Map() }])
})
