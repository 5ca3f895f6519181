/** Runs the benchmarks of `measurements.ts` one after the other, and saves the table of each. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  appendFileSync,
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'
import { killProcessesOf } from '../../test-run/processes.mjs'
import { describeMachine, watchOtherPrograms } from './machine.ts'
import { commandOf, MEASUREMENTS, type Run } from './measurements.ts'
import { type Figure, PAGE, ROOT, tableOf, withText } from './page.ts'

/** The machine counts as idle while other programs use less than this part of one core. */
const IDLE_SHARE = 0.1
const ROUNDS = 3
const RUN_MINUTES_MAX = 20
const ALL = Object.keys(MEASUREMENTS)
const USAGE = `Usage: npm run figures -- [NAME…] [--write | --smoke]
  --write  replaces the tables in docs/explanation/performance.md
  --smoke  only checks that the benchmarks run, with tiny sizes
Names: ${ALL.join(', ')}`

function refuse(reason: string): never {
  console.error(`${reason}\n${USAGE}`)
  process.exit(2)
}

const words = process.argv.slice(2)
if (words.includes('--help')) {
  console.log(USAGE)
  process.exit(0)
}
const [isWriting, isSmoke] = [words.includes('--write'), words.includes('--smoke')]
const unknown = words.find((word) => ![...ALL, '--write', '--smoke', '--'].includes(word))
if (unknown !== undefined) refuse(`There is no measurement or option "${unknown}".`)
if (isWriting && isSmoke) refuse('The figures of --smoke mean nothing. Leave out --write.')
if (process.platform !== 'linux') refuse('The benchmarks need Linux. Use `npx bcos-ts bench`.')
const chosen = words.filter((word) => ALL.includes(word))
const names = chosen.length > 0 ? chosen : ALL
const machine = describeMachine()
if (isWriting && chosen.length > 0 && !readFileSync(PAGE, 'utf8').includes(machine))
  refuse('The page has the figures of another machine. Leave out the names, or --write.')

const results = join(ROOT, 'figures', isSmoke ? 'smoke' : '')
const folder = mkdtempSync(join(tmpdir(), 'figures-'))
const logOf = (name: string): string => join(results, `${name}.log`)
const failed: string[] = []
const disturbed: string[] = []

async function figuresOf(run: Run, log: string): Promise<Figure[]> {
  const [command, file] = [commandOf(run, isSmoke), join(folder, 'figures.jsonl')]
  console.log(`  ${command}`)
  appendFileSync(log, `$ ${command}\n`)
  writeFileSync(file, '')
  const output = openSync(log, 'a')
  const child = spawn('sh', ['-c', command], {
    cwd: ROOT,
    env: { ...process.env, TMPDIR: folder, FIGURES_FILE: file },
    stdio: ['ignore', output, output],
    timeout: 60_000 * RUN_MINUTES_MAX,
    // Ctrl-C reaches only this process, which then ends all others.
    detached: true,
  })
  closeSync(output)
  const [code, signal] = await once(child, 'exit')
  killProcessesOf(folder)
  if (child.killed) throw new Error(`the benchmark took more than ${RUN_MINUTES_MAX} minutes`)
  if (code !== 0 && code !== run.missedGoalCode)
    throw new Error(`the benchmark ended with ${signal ?? `exit code ${code}`}`)
  if (code !== 0) console.log(`  The benchmark missed a goal of its own. See ${log}`)
  const lines = readFileSync(file, 'utf8').match(/.+/g)
  if (lines === null) throw new Error('the benchmark reported no figures')
  return lines.map((line) => Object.assign({ row: run.row }, JSON.parse(line)))
}

/** Removes the tables of another machine, so that the page never mixes two machines. */
function writeToPage(name: string, text: string): void {
  let page = readFileSync(PAGE, 'utf8')
  if (!page.includes(machine))
    for (const other of ALL) page = withText(page, other, 'Not measured yet.')
  writeFileSync(PAGE, withText(withText(page, 'machine', machine), name, text))
}

async function measure(name: string): Promise<void> {
  const measurement = MEASUREMENTS[name]!
  const { runs, hasOwnRounds = false, method } = measurement
  const [startMs, stopWatching] = [performance.now(), watchOtherPrograms(folder)]
  const figures: Figure[] = []
  let othersMs: number
  writeFileSync(logOf(name), '')
  try {
    for (let round = 0; round < (isSmoke || hasOwnRounds ? 1 : ROUNDS); round++)
      for (const run of runs) figures.push(...(await figuresOf(run, logOf(name))))
  } finally {
    othersMs = stopWatching()
  }
  const ms = performance.now() - startMs
  const caption = isSmoke ? 'The sizes were tiny, so these figures mean nothing.' : method
  let text = `${tableOf(measurement, figures)}\n\n\`${name}\`: ${caption}`
  if (othersMs > IDLE_SHARE * ms) {
    disturbed.push(name)
    text += ` **The machine was not idle:** other programs used ${Math.round((100 * othersMs) / ms)} % of a core.`
  }
  writeFileSync(join(results, `${name}.md`), `${machine}\n\n${text}\n`)
  if (isWriting) writeToPage(name, text)
  console.log(`\n${text}\nIt took ${Math.round(ms / 1000)} s.`)
}

process.on('exit', () => {
  killProcessesOf(folder)
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
})
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.on(signal, () => process.exit(128 + constants.signals[signal]))
mkdirSync(results, { recursive: true })
console.log(`${machine}\nThe tables and logs are saved in ${results}`)
for (const [at, name] of names.entries()) {
  console.log(`\n[${at + 1}/${names.length}] ${name}`)
  await measure(name).catch((error: Error) => {
    failed.push(name)
    console.error(`  ${name} failed: ${error.message}. See ${logOf(name)}`)
  })
}
if (disturbed.length > 0) console.error(`\nThe machine was not idle during: ${disturbed.join(' ')}`)
if (failed.length > 0) {
  console.error(`\nThese measurements failed: ${failed.join(' ')}`)
  process.exitCode = 1
}
