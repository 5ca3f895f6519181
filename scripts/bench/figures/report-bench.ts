/** Runs `bcos-ts bench` with the given arguments, and reports the figures of its result file. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Measurement } from '../../../packages/apps/bench/src/measurement.ts'
import { calculatedPerSecond } from '../../../packages/apps/bench/src/threads.ts'
import { reportFigures } from './report.mjs'

const file = join(tmpdir(), 'bench.json')
const words = ['packages/cli/bin/bcos-ts.js', 'bench', ...process.argv.slice(2), '--output', file]
execFileSync(process.execPath, words, { stdio: 'inherit' })
const result: Measurement = JSON.parse(readFileSync(file, 'utf8')).measurements[0]
if (result.failed > 0 || result.accepted < result.transactions)
  throw new Error('some transactions failed or were refused')

const usOf = (names: RegExp): number =>
  (result.threads ?? []).reduce((sum, { name, us }) => sum + (names.test(name) ? us : 0), 0)

reportFigures({
  ...result.latencyMs,
  perSecond: result.perSecond,
  onEightCores: calculatedPerSecond(result, 8),
  memoryMiB: result.memoryMiB?.most,
  allUs: usOf(/./),
  mainUs: usOf(/^main$/),
  groupUs: usOf(/^group /),
  signaturesUs: usOf(/^signature/),
})
