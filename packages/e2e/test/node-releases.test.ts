// @module-tag platform
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import { prepareChain, until } from '@bcos-ts/provision/internal'
import { generateAccount, Tables } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { runProgram } from '../../cli/test/support.ts'
import { BUILT_COMMAND, startTestChain, testPorts } from './chain-kit.ts'

/** A folder with the programs of other releases of Node.js, such as `22/bin/node`; `.ci/run` fills it. */
const RELEASES = process.env['BCOS_TS_NODE_RELEASES'] ?? ''

const programs = existsSync(RELEASES)
  ? readdirSync(RELEASES).map((name) => join(RELEASES, name, 'bin', 'node'))
  : []

const note =
  programs.length === 0
    ? ' (skipped: BCOS_TS_NODE_RELEASES names no folder with releases of Node.js; .ci/run downloads them)'
    : ''

describe.skipIf(programs.length === 0)(
  `on other releases of Node.js${note}`,
  { tags: 'platform' },
  () => {
    let folder: string
    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'bcos-ts-releases-'))
      const options = { ports: await testPorts() }
      await prepareChain({
        folder: join(folder, 'chain'),
        command: BUILT_COMMAND,
        print: () => {},
        options,
      })
    })
    afterAll(() => rmSync(folder, { recursive: true }))

    it.each(programs)(
      '%s runs what npm start shows',
      async (program) => {
        const output = join(folder, 'chain')
        const args = [BUILT_COMMAND, 'demo', '--once', '-o', output]
        const { exitCode, out, err } = await runProgram(program, args)
        expect([exitCode, err]).toEqual([0, ''])
        expect(out).toContain('has the same hash on all nodes')
      },
      180_000,
    )

    it('nodes of one chain run on any of them', async () => {
      const chain = await startTestChain({
        runtimeOf: (index) => programs[index % programs.length],
      })
      try {
        const [{ client } = { client: undefined }] = chain.nodes
        if (client === undefined) throw new Error('a chain has nodes')
        const tables = new Tables(client, generateAccount(standardSuite))
        await tables.create('t_any', 'name', ['price'])
        await until('all have the block', HANG_MS, async () => {
          const heights = await Promise.all(chain.nodes.map((node) => node.height()))
          return heights.every((height) => height === 1)
        })
        const hashes = await Promise.all(
          chain.nodes.map((node) => node.client.getBlockHashByNumber(1)),
        )
        expect(new Set(hashes).size).toBe(1)
      } finally {
        await chain.dispose()
      }
    })
  },
)
