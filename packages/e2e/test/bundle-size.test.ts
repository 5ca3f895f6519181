// @module-tag system
/** What typical imports add to the bundle of a web application. */
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'
import { expect, it } from 'vitest'

/** In kB, minified and gzipped. Each limit is at most a tenth above the size. */
const LIMITS: readonly (readonly [names: string, entry: string, kilobytes: number])[] = [
  ['sm3', 'crypto/sm3', 3],
  ['keccak256', 'crypto/keccak256', 3.5],
  ['standardSuite', 'crypto', 22],
  ['guomiSuite', 'crypto', 18],
  ['Client', 'sdk', 58],
  ['Client, Contract, generateAccount, httpTransport', 'sdk', 66],
  ['ChainFollower', 'light-client', 4.9],
  ['createInterpreter', 'evm-adapter', 18],
]

it.each(LIMITS)('{ %s } of %s adds at most %d kB', async (names, entry, kilobytes) => {
  const { outputFiles } = await build({
    stdin: {
      contents: `export { ${names} } from '@bcos-ts/${entry}'`,
      resolveDir: import.meta.dirname,
    },
    bundle: true,
    minify: true,
    format: 'esm',
    platform: 'browser',
    write: false,
  })
  expect(gzipSync(outputFiles[0]!.contents).length / 1000).toBeLessThanOrEqual(kilobytes)
})
