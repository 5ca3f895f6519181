// Measures what `bcos-ts balance` costs, and what an idle member costs. It needs Linux and built checkouts:
// node scripts/bench/member.mjs [--base FOLDER] [--rounds 3] [--idle-seconds 60] [--first-port PORT]
// With `--base`, a member of that checkout runs at the same time, and the two are measured in pairs.
import { spawnSync } from 'node:child_process'
import {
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

const MS_A_TICK = 10
const TRIES_MAX = 30
/** One command needs only a few ticks of the running processes. */
const COMMANDS = 3

const { values: options } = parseArgs({
  options: {
    base: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    'idle-seconds': { type: 'string', default: '60' },
    'first-port': { type: 'string', default: '13000' },
  },
})
const idleMs = 1000 * Number(options['idle-seconds'])
const site = mkdtempSync(join(tmpdir(), 'member-'))
const members = [ROOT, options.base ?? []].flat().map((checkout, at) => ({
  checkout: resolve(checkout),
  disk: join(site, `disk${at}`),
  ports: [0, 1, 2, 3].map((offset) => Number(options['first-port']) + 4 * at + offset),
  figures: { balanceMs: [], idleMs: [], memoryMiB: [], proportionalMiB: [] },
}))

/** A command can need a group that is still starting. */
async function run({ checkout, disk }, line) {
  const words = [join(checkout, 'packages/cli/bin/bcos-ts.js'), ...line.split(' ')]
  for (let tries = 1; ; tries++) {
    const { status, stderr } = spawnSync(process.execPath, words, { cwd: disk, encoding: 'utf8' })
    if (status === 0) return
    if (tries === TRIES_MAX) throw new Error(`${line}: ${stderr}`)
    await sleep(2000)
  }
}

async function setUp(member) {
  mkdirSync(member.disk)
  writeFileSync(join(member.disk, 'passphrase'), 'seven words that only this benchmark ever knows')
  const backups = '--backup-to backups --recovery-file recovery --passphrase-file passphrase'
  await run(member, `alliance create bank --host 127.0.0.1 --ports ${member.ports} ${backups}`)
  await run(member, 'group create business --business')
  await run(member, 'asset create usd --decimals 2 --issue 1000')
  await run(member, 'account open shop')
  await run(member, 'pay bank/shop 1 usd')
  await run(member, 'balance')
}

/** The user and system time of a process, and then those of its ended children. */
const ticksOf = (pid) =>
  readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ').slice(11, 15).map(Number)

/** Node, agent and service together. The proportional memory counts shared pages, such as those of Node.js, only in part. */
function useOf({ disk }) {
  const use = { ms: 0, memoryMiB: 0, proportionalMiB: 0 }
  for (const pid of readdirSync('/proc').filter(Number)) {
    try {
      if (!readlinkSync(`/proc/${pid}/cwd`).startsWith(disk)) continue
      // The agent runs the doctor for a moment every five minutes, which would distort one round.
      if (readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('--only-metrics')) continue
      const memory = readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8')
      const [user, system] = ticksOf(pid)
      use.ms += MS_A_TICK * (user + system)
      use.memoryMiB += /^Rss:\s+(\d+)/m.exec(memory)[1] / 1024
      use.proportionalMiB += /^Pss:\s+(\d+)/m.exec(memory)[1] / 1024
    } catch {
      // The process has ended, or belongs to another user.
    }
  }
  return use
}

async function measureBalance(member) {
  const usedMs = () => useOf(member).ms + MS_A_TICK * (ticksOf('self')[2] + ticksOf('self')[3])
  const beforeMs = usedMs()
  for (let count = 0; count < COMMANDS; count++) await run(member, 'balance')
  member.figures.balanceMs.push((usedMs() - beforeMs) / COMMANDS)
}

async function measureIdle(member) {
  const before = useOf(member)
  await sleep(idleMs)
  const { ms, memoryMiB, proportionalMiB } = useOf(member)
  member.figures.idleMs.push(((ms - before.ms) * 60_000) / idleMs)
  member.figures.memoryMiB.push(memoryMiB)
  member.figures.proportionalMiB.push(proportionalMiB)
}

function mediansOf({ checkout, figures }) {
  console.log(checkout)
  const medians = Object.entries(figures).map(([name, values]) => {
    console.log(`  ${name.padEnd(16)}${values.map(Math.round).join(' ')}`)
    return [name, values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]]
  })
  return Object.fromEntries(medians)
}

process.on('exit', () => {
  for (const { disk } of members)
    spawnSync('sh', [join(disk, 'alliance/stop_all.sh')], { stdio: 'ignore' })
  rmSync(site, { recursive: true, force: true, maxRetries: 5 })
})
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2))
for (const member of members) await setUp(member)
// The first backups and the collection of garbage end in this time.
await sleep(idleMs)
for (let round = 0; round < Number(options.rounds); round++)
  await Promise.all(members.map(measureIdle))
for (let round = 0; round < Number(options.rounds); round++)
  for (const member of members) await measureBalance(member)
const [own, base] = members.map(mediansOf)
for (const [name, values] of Object.entries(members[0].figures))
  for (const value of values) reportFigures({ [name]: value })
if (base !== undefined) {
  const ratio = (name) => (own[name] / base[name]).toFixed(2)
  const more = (name) => Math.round(own[name] - base[name])
  console.log(`balance: ${ratio('balanceMs')} of the base's processor time`)
  console.log(`idle: ${ratio('idleMs')} of its processor time`)
  console.log(
    `idle: ${more('memoryMiB')} MiB more resident, ${more('proportionalMiB')} MiB more proportional`,
  )
}
