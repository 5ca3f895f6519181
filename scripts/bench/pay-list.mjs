// Measures `pay --list` with hidden payments in an alliance of four members. It needs Linux and a built checkout:
// node scripts/bench/pay-list.mjs [--checkout FOLDER] [--payments 300] [--rounds 1] [--first-port PORT] [--profile FOLDER]
import { execFile, spawnSync } from 'node:child_process'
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
import { parseArgs, promisify } from 'node:util'
import { monotonicClock } from '../../packages/base/common/dist/internal.js'
import { ROOT } from '../workspace.mjs'
import { reportFigures } from './figures/report.mjs'

const MEMBERS = ['bank-a', 'bank-b', 'bank-c', 'bank-d']
const [PAYER, ...RECEIVERS] = MEMBERS
const TRIES_MAX = 60
const MS_A_TICK = 10

const { values: options } = parseArgs({
  options: {
    checkout: { type: 'string', default: ROOT },
    payments: { type: 'string', default: '300' },
    rounds: { type: 'string', default: '1' },
    'first-port': { type: 'string', default: '13000' },
    profile: { type: 'string' },
  },
})
const program = resolve(options.checkout, 'packages/cli/bin/bcos-ts.js')
const payments = Number(options.payments)
const site = mkdtempSync(join(tmpdir(), 'pay-list-'))
const commands = []

function run(member, line, flags = []) {
  const init = { cwd: join(site, member), maxBuffer: 2 ** 27 }
  const running = promisify(execFile)(
    process.execPath,
    [...flags, program, ...line.split(' ')],
    init,
  )
  commands.push(running.child)
  return running
}

/** For a command that depends on what another member has just done. */
async function runSoon(member, line) {
  for (let tries = 1; ; tries++) {
    try {
      return await run(member, line)
    } catch (error) {
      if (tries === TRIES_MAX) throw error
      await sleep(2000)
    }
  }
}

const portsOf = (member) =>
  [0, 1, 2, 3].map((at) => Number(options['first-port']) + 4 * MEMBERS.indexOf(member) + at)
/** The option that declines backups, if the measured checkout knows it. */
const [WITHOUT_BACKUPS = ''] =
  / --without-backups/.exec(
    spawnSync(process.execPath, [program, 'alliance', 'create', '--help'], { encoding: 'utf8' })
      .stdout,
  ) ?? []
const placeOf = (member) => `--host 127.0.0.1 --ports ${portsOf(member).join()}${WITHOUT_BACKUPS}`

async function admit(member, invitation) {
  const joining = run(member, `alliance join ${invitation} ${placeOf(member)}`)
  const words = await new Promise((done, fail) => {
    joining.catch(fail)
    for (const stream of [joining.child.stdout, joining.child.stderr])
      stream.on('data', (text) => {
        const [, found] = /Your words: (.*)/.exec(text) ?? []
        if (found !== undefined) done(found.trim())
      })
  })
  await runSoon(PAYER, `approve ${member} ${words}`)
  await joining
}

async function setUp() {
  for (const member of MEMBERS) mkdirSync(join(site, member))
  const invited = `--invite ${RECEIVERS.join()} --approvals 1`
  const { stdout } = await run(PAYER, `alliance create ${PAYER} ${invited} ${placeOf(PAYER)}`)
  const invitations = stdout.match(/(?<=alliance join )\S{40,}/g)
  for (const [at, member] of RECEIVERS.entries()) await admit(member, invitations[at])
  for (const member of RECEIVERS) await runSoon(member, 'group accept business')
  await runSoon(PAYER, 'asset create usd --decimals 2 --issue 1000000000')
  for (const member of RECEIVERS) await runSoon(PAYER, `pay ${member} 1 usd`)
  // The agents give the last member its seat.
  await sleep(10_000)
}

/** The processor time and the peak memory of a process of the alliance. */
function useOf(pid) {
  try {
    const folder = readlinkSync(`/proc/${pid}/cwd`)
    if (!folder.startsWith(site)) return undefined
    const read = (file) => readFileSync(`/proc/${pid}/${file}`, 'utf8')
    const [user, system] = read('stat').split(') ').at(-1).split(' ').slice(11).map(Number)
    const peakMiB = Math.round(/VmHWM:\s+(\d+)/.exec(read('status'))[1] / 1024)
    return { name: folder.slice(site.length + 1), ms: MS_A_TICK * (user + system), peakMiB }
  } catch {
    // The process has ended, or belongs to another user.
    return undefined
  }
}

/** A single payment shows the height of the group. */
async function height() {
  return JSON.parse((await run(PAYER, `pay ${RECEIVERS[0]} 1 usd --json`)).stdout).block
}

async function measure(round, clock) {
  const rowOf = (_, at) =>
    `${RECEIVERS[at % RECEIVERS.length]},${100 + at}.25,usd,order ${round}-${at}`
  const rows = ['receiver,amount,asset,reference', ...Array.from({ length: payments }, rowOf)]
  writeFileSync(join(site, PAYER, `${round}.csv`), rows.join('\n'))
  const firstBlock = await height()
  const servers = readdirSync('/proc')
    .filter(useOf)
    .map((pid) => [pid, useOf(pid)])
  const flags = options.profile ? ['--cpu-prof', `--cpu-prof-dir=${resolve(options.profile)}`] : []
  const startMs = clock.nowMs()
  const paying = run(PAYER, `pay --list ${round}.csv --batch round-${round} --yes`, flags)
  let command
  const sampler = setInterval(() => (command = useOf(paying.child.pid) ?? command), 100)
  await paying.finally(() => clearInterval(sampler))
  const seconds = (clock.nowMs() - startMs) / 1000
  const uses = [{ ...command, name: 'pay --list' }]
  for (const [pid, before] of servers) {
    const after = useOf(pid) ?? before
    if (after.ms > before.ms) uses.push({ ...after, ms: after.ms - before.ms })
  }
  const blocks = (await height()) - firstBlock - 1
  reportFigures({ perSecond: payments / seconds, memoryMiB: command.peakMiB })
  const each = (ms) => `${(ms / payments).toFixed(1).padStart(6)} ms a payment`
  console.log(
    `${payments} payments in ${seconds.toFixed(1)} s and ${blocks} blocks: ${(payments / seconds).toFixed(1)} a second`,
  )
  for (const { name, ms, peakMiB } of uses)
    console.log(`  ${name.padEnd(24)}${each(ms)}, at most ${peakMiB} MiB`)
  console.log(`  ${'all processes'.padEnd(24)}${each(uses.reduce((sum, { ms }) => sum + ms, 0))}`)
}

process.on('exit', () => {
  for (const command of commands) command.kill()
  for (const script of MEMBERS.map((member) => join(site, member, 'alliance/stop_all.sh')))
    if (existsSync(script)) spawnSync('sh', [script], { stdio: 'ignore' })
  rmSync(site, { recursive: true, force: true, maxRetries: 5 })
})
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2))
console.error('Setting up four members, which can take two minutes …')
await setUp()
for (let round = 1; round <= Number(options.rounds); round++) await measure(round, monotonicClock)
