// Measures the processor time of listing hidden payments for the first time, and again. It needs Linux and built checkouts:
// node scripts/bench/read-payments.mjs [--checkout FOLDER] [--payments 1000] [--rounds 1] [--first-port PORT] [--keep FOLDER]
// This checkout runs a bank and a regulator, and `--checkout` runs the commands that read. With `--keep`, later runs read the same chain.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { ROOT } from '../workspace.mjs'
import { reportFigures } from './figures/report.mjs'

const TICKS_A_SECOND = 100
const TRIES_MAX = 15
const FOLDERS = ['alliance', 'regulator']

const { values: options } = parseArgs({
  options: {
    checkout: { type: 'string', default: ROOT },
    payments: { type: 'string', default: '1000' },
    'first-port': { type: 'string', default: '13000' },
    rounds: { type: 'string', default: '1' },
    keep: { type: 'string' },
  },
})
const site = resolve(options.keep ?? mkdtempSync(join(tmpdir(), 'read-payments-')))
const cache = join(site, 'cache')
const init = { cwd: site, env: { ...process.env, XDG_CACHE_HOME: cache }, maxBuffer: 2 ** 30 }
const wordsOf = (line, checkout = ROOT) => [
  resolve(checkout, 'packages/cli/bin/bcos-ts.js'),
  ...line.split(' -c ').flatMap((part, at) => (at === 0 ? part.split(' ') : ['-c', part])),
]

function runScript(name) {
  for (const folder of FOLDERS) spawnSync('sh', [join(folder, name)], { ...init, stdio: 'ignore' })
}

function run(line, checkout) {
  return execFileSync(process.execPath, wordsOf(line, checkout), {
    ...init,
    stdio: 'pipe',
    encoding: 'utf8',
  })
}

/** For a command that needs a group which is still starting. */
async function runSoon(line) {
  for (let tries = 1; ; tries++) {
    try {
      return run(line)
    } catch (error) {
      if (tries === TRIES_MAX) throw error
      await sleep(2000)
    }
  }
}

/** Every tenth amount is above 2^22 smallest units, which needs the longer search. */
const rowOf = (_, at) => `bank/shop,${(at % 10 === 0 ? 90_000 : 100) + at}.25,usd,order ${at}`

const placeAt = (offset) =>
  `--host 127.0.0.1 --ports ${[0, 1, 2, 3].map((at) => Number(options['first-port']) + offset + at).join()}`

async function admit(invitation) {
  const joining = spawn(
    process.execPath,
    wordsOf(`alliance join ${invitation} -d regulator ${placeAt(4)} --without-backups`),
    init,
  )
  process.on('exit', () => joining.kill())
  let text = ''
  for (const stream of [joining.stdout, joining.stderr]) stream.on('data', (part) => (text += part))
  while (joining.exitCode === null && !text.includes('Your words: ')) await sleep(200)
  await runSoon(`approve regulator ${/Your words: (.*)/.exec(text)?.[1].trim()}`)
  while (joining.exitCode === null) await sleep(200)
}

async function setUp() {
  mkdirSync(site, { recursive: true })
  const created = run(`alliance create bank --regulator regulator ${placeAt(0)} --without-backups`)
  await admit(/(?<=alliance join )\S{40,}/.exec(created)[0])
  await runSoon('asset create usd --decimals 2 --issue 100000000000')
  run('account open shop usd')
  const rows = Array.from({ length: Number(options.payments) }, rowOf)
  writeFileSync(join(site, 'list.csv'), ['receiver,amount,asset,reference', ...rows].join('\n'))
  run('pay --list list.csv --batch all --yes')
}

/** Field 11 begins the times of the process, and field 13 those of its ended children. */
function secondsOf(pid, field) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ')
  return (Number(fields[field]) + Number(fields[field + 1])) / TICKS_A_SECOND
}

function secondsOfServer(pid) {
  try {
    return readlinkSync(`/proc/${pid}/cwd`).startsWith(site) ? secondsOf(pid, 11) : 0
  } catch {
    // The process has ended, or belongs to another user.
    return 0
  }
}

const secondsOfAll = () =>
  readdirSync('/proc').reduce((sum, pid) => sum + secondsOfServer(pid), secondsOf('self', 13))

function measure(line) {
  const before = secondsOfAll()
  const text = run(line, options.checkout)
  return { text, seconds: Number((secondsOfAll() - before).toFixed(2)) }
}

const KEY = 'regulator/keys/viewing.pem'
/** The name of each command, the command, and a form of it that shows the cost of its start. */
const COMMANDS = [
  [
    '`payments` of a member',
    `payments --limit ${options.payments} --json`,
    'payments --limit 1 --json',
  ],
  [
    '`index payments` of a regulator',
    `index payments regulator -g business --viewing-key ${KEY} --json`,
    'index payments regulator -g business --limit 1',
  ],
  [
    '`auditHidden` in the console',
    `console regulator -g business -c auditHidden usd ${KEY}`,
    'console regulator -g business -c getBlockNumber',
  ],
]

process.on('exit', () => {
  runScript('stop_all.sh')
  if (options.keep === undefined) rmSync(site, { recursive: true, force: true, maxRetries: 5 })
})
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2))
if (!existsSync(join(site, 'list.csv'))) await setUp()
for (let round = 0; round < Number(options.rounds); round++) {
  // The service also has its readings in memory.
  runScript('stop_all.sh')
  for (const folder of [cache, join(site, 'alliance/service/local/readings')])
    rmSync(folder, { recursive: true, force: true })
  runScript('start_all.sh')
  await runSoon('balance')
  for (const [name, line, short] of COMMANDS) {
    const [first, again, start] = [measure(line), measure(line), measure(short)]
    if (again.text !== first.text || !/101\.?25/.test(first.text))
      throw new Error(`"${line}" does not list the same amounts each time`)
    console.log(
      `${line}\n  first ${first.seconds} s, again ${again.seconds} s, start ${start.seconds} s`,
    )
    reportFigures({ first: first.seconds, again: again.seconds, start: start.seconds }, name)
  }
}
