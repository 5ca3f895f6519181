/**
 * The two builds of the AVX-512 sources: the committed binary, and one with emulated instructions for processors
 * without IFMA.
 * @module
 */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe } from 'vitest'
import { type Addon, loadAddon } from '../src/node/x64-ecdsa.ts'
import { WITHOUT_ADX, WITHOUT_GCC, WITHOUT_IFMA } from './processor.ts'

const PACKAGE = join(import.meta.dirname, '..')

export const WITHOUT_EMULATION: string = WITHOUT_ADX || WITHOUT_GCC

const EDITS: readonly (readonly [file: string, old: RegExp, text: string])[] = [
  ['wide-field.h', /#define WIDE static .*/, '#define WIDE static'],
  ['wide-field.h', /#define WIDE_INLINE .*/, '#define WIDE_INLINE static'],
  ['number.h', /#define UNROLLED .*/, '#define UNROLLED'],
  ['addon.c', /= can_run_wide\(\)/, '= can_run_engine()'],
]

/** Compiles a file of the package in an empty folder, with emulated instructions. Returns the path of the result. */
export function compileEmulated(folder: string, file: string, ...flags: readonly string[]): string {
  cpSync(join(PACKAGE, 'native'), join(folder, 'native'), { recursive: true })
  cpSync(join(PACKAGE, file), join(folder, file))
  cpSync(join(PACKAGE, 'test', 'emulated-intrinsics.h'), join(folder, 'immintrin.h'))
  for (const [name, old, text] of EDITS) {
    const path = join(folder, 'native', name)
    const source = readFileSync(path, 'utf8')
    if (!old.test(source)) throw new Error(`${name} no longer contains ${old.source}`)
    writeFileSync(path, source.replace(old, text))
  }
  const result = join(folder, 'emulated.node')
  const options = ['-O1', '-mavx2', '-w', '-Wno-psabi', '-I.', ...flags]
  execFileSync('gcc', [...options, '-o', result, file], { cwd: folder })
  return result
}

let emulated: Addon | undefined

function emulatedAddon(): Addon {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-x64-'))
  try {
    const headers = join(process.execPath, '..', '..', 'include', 'node')
    const flags = ['-shared', '-fPIC', `-I${headers}`, '-DSOURCES_DIGEST=""', 'native/sm2.c']
    return createRequire(import.meta.url)(compileEmulated(folder, 'native/addon.c', ...flags))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Declares the same tests for both builds. */
export function describeWide(title: string, declare: (addon: () => Addon) => void): void {
  describe.skipIf(WITHOUT_IFMA)(
    `${title}${WITHOUT_IFMA}`,
    { tags: ['system', 'processor'] },
    () => {
      declare(() => loadAddon()!)
    },
  )
  describe.skipIf(WITHOUT_EMULATION)(
    `${title} with emulated instructions${WITHOUT_EMULATION}`,
    { tags: 'long' },
    () => {
      declare(() => (emulated ??= emulatedAddon()))
    },
  )
}
