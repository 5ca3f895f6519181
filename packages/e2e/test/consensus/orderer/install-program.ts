import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { buildSync } from 'esbuild'

export const THIS_CHECKOUT: string = fileURLToPath(new URL('../../../../..', import.meta.url))

/** Writes a program into a folder as `program.mjs`. It starts without a compiler, and imports the built packages of a checkout. */
export function installProgram(source: URL, folder: string, checkout = THIS_CHECKOUT): void {
  buildSync({
    entryPoints: [fileURLToPath(source)],
    outfile: join(folder, 'program.mjs'),
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
  })
  symlinkSync(join(checkout, 'packages/e2e/node_modules'), join(folder, 'node_modules'), 'junction')
}
