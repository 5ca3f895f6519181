import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

const isLinuxX64 = process.platform === 'linux' && process.arch === 'x64'
const features = isLinuxX64 ? readFileSync('/proc/cpuinfo', 'utf8') : ''

/**
 * The end of a test's title: why it is skipped, or nothing when it runs. The processor decides, and not the engine, so
 * that an engine that does not load fails its tests.
 */
const noteUnless = (isThere: boolean, reason: string): string =>
  isThere ? '' : ` (skipped: ${reason})`

export const WITHOUT_ADX: string = noteUnless(
  / bmi2 .*adx /.test(features),
  'needs Linux on an x64 processor with BMI2 and ADX',
)
export const WITHOUT_IFMA: string = noteUnless(
  features.includes(' avx512ifma '),
  'needs Linux on an x64 processor with AVX-512 IFMA',
)
export const WITHOUT_GCC: string = noteUnless(
  spawnSync('gcc', ['--version']).status === 0,
  'gcc is missing: apt-get install gcc libc6-dev',
)
export const WITHOUT_SAME_GCC: string = noteUnless(
  isLinuxX64 && String(spawnSync('gcc', ['-dumpfullversion']).stdout).trim() === '16.2.0',
  'needs Linux x64 with gcc 16.2.0 of conda-forge',
)
