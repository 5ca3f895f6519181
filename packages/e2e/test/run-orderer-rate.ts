/**
 * Measures four orderers in four processes, with TLS and durable stores, in turns with four validators of CometBFT. Both
 * get writes of 100 bytes from the same HTTP client. Needs a build:
 *
 *     pnpm --filter @bcos-ts/e2e orderer-rate [--cometbft PROGRAM] [--rounds 3] [--values 200000]
 */
import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import process, { execPath, exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import type { ReplicaStatus } from '@bcos-ts/consensus/orderer'
import { createAuthority, issueIdentity } from '@bcos-ts/network/peer'
import { wholeNumber } from '@bcos-ts/shell'
import { writeOf } from './orderer/key-values.ts'
import { startCometBft } from './others/cometbft.ts'
import { ask, type OtherChain, throughputOf, until } from './others/load.ts'
import { median } from './others/measure.ts'
import { NODES, Programs, URLS } from './others/programs.ts'

const { values } = parseArgs({
  options: {
    cometbft: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    values: { type: 'string', default: '200000' },
  },
})
const count = wholeNumber('--values', values.values, { max: 2_000_000 })
const roundCount = wholeNumber('--rounds', values.rounds, { max: 100 })
const write = (line: string): void => void stdout.write(`${line}\n`)
const paramsOf = (index: number): unknown => ({ tx: btoa(writeOf(index)) })
const status = (url: string): Promise<ReplicaStatus> => ask(url, 'status', {})
const committed = async (): Promise<number> => (await status(URLS[0]!)).position

async function startOrderers(programs: Programs): Promise<OtherChain> {
  const authority = createAuthority()
  const identities = NODES.map(() => issueIdentity(authority))
  writeFileSync(join(programs.folder, 'identities.json'), JSON.stringify(identities))
  const member = import.meta.resolve('./orderer/member.ts')
  // A URL has no spaces, which separate the words of a command here.
  for (const node of NODES)
    programs.start(`--import ${import.meta.resolve('tsx')} --import ${member} --eval 0 ${node}`)
  for (const url of URLS)
    await until('the members', async () => (await status(url)).members.every((m) => m.isConnected))
  return { urls: URLS, method: 'broadcast_tx_async', paramsOf, committed }
}

/** The orderer keeps no index of its values and does not pause between batches, so CometBFT gets the same. */
async function startValidators(programs: Programs): Promise<OtherChain> {
  return {
    ...(await startCometBft(programs, { indexer: 'null', timeout_commit: '50ms' })),
    paramsOf,
  }
}

async function rateOf(program: string, start: (programs: Programs) => Promise<OtherChain>) {
  const programs = new Programs(program)
  const perSecond = await throughputOf(await start(programs), count)
  await programs.remove()
  return perSecond
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => exit(1))
const own: number[] = []
const other: number[] = []
while (own.length < roundCount) {
  write(`orderer, round ${own.push(await rateOf(execPath, startOrderers))}: ${own.at(-1)} values/s`)
  if (values.cometbft === undefined) continue
  other.push(await rateOf(resolve(values.cometbft), startValidators))
  write(`CometBFT, round ${other.length}: ${other.at(-1)} values/s`)
}
write(`orderer: ${median(own)} values/s`)
if (other.length > 0) {
  const ratio = median(other.map((rate, round) => own[round]! / rate))
  write(`CometBFT: ${median(other)} values/s; the orderer is ${ratio.toFixed(1)} times as fast`)
}
