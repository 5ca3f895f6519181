// @module-tag system
/** What typical imports add to the bundle of a web application. */
import { gzipSync } from 'node:zlib'
import { build, type Platform, type Plugin } from 'esbuild'
import { expect, it } from 'vitest'

/** In kB, minified and gzipped. Each limit is at most a tenth above the size. */
const LIMITS: readonly (readonly [names: string, entry: string, kilobytes: number])[] = [
  ['sm3', 'crypto/sm3', 3.4],
  ['keccak256', 'crypto/keccak256', 4.2],
  ['standardSuite', 'crypto', 23.5],
  ['guomiSuite', 'crypto', 19],
  ['Client', 'sdk', 59],
  ['Client, Contract, generateAccount, httpTransport', 'sdk', 73],
  ['ChainFollower', 'light-client', 7.1],
  ['createInterpreter', 'evm-adapter', 19],
  ['runCode', 'evm-adapter', 21],
  ['createEvm', 'evm-adapter', 93],
]

/** The bundler of a page puts what loads on demand into files of their own. */
const WITHOUT_LAZY_PARTS: Plugin = {
  name: 'without-lazy-parts',
  setup: (bundler) =>
    bundler.onResolve({ filter: /./ }, ({ kind }) =>
      kind === 'dynamic-import' ? { external: true } : undefined,
    ),
}

async function kilobytesOf(names: string, entry: string, platform: Platform): Promise<number> {
  const { outputFiles } = await build({
    stdin: {
      contents: `export { ${names} } from '@bcos-ts/${entry}'`,
      resolveDir: import.meta.dirname,
    },
    bundle: true,
    minify: true,
    format: 'esm',
    platform,
    plugins: [WITHOUT_LAZY_PARTS],
    logLevel: 'error',
    write: false,
  })
  return gzipSync(outputFiles[0]!.contents).length / 1000
}

it.each(LIMITS)('{ %s } of %s adds at most %d kB', async (names, entry, kilobytes) => {
  expect(await kilobytesOf(names, entry, 'browser')).toBeLessThanOrEqual(kilobytes)
})

// Bundles for Node.js take whole chunks, and must not get those of the built-in contracts.
it.each([
  ['native', 2.7],
  ['defineContract, refuse', 13.5],
])(
  '{ %s } of precompiled adds at most %d kB to a program for Node.js',
  async (names, kilobytes) => {
    expect(await kilobytesOf(names, 'precompiled', 'node')).toBeLessThanOrEqual(kilobytes)
  },
)
