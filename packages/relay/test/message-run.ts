/** Two chains that send each other messages while relays are killed. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { randomBelow, systemRandom, toHex } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import { startDevNode, startMemoryChain } from '@bcos-ts/node'
import { type Account, accountOf, Client, Contract, generateAccount } from '@bcos-ts/sdk'
import type { CompiledContract } from '@bcos-ts/solidity'
import { guomiSuite, standardSuite } from '../../crypto/test/fast-suites.ts'
import { plainHttp } from '../../sdk/test/plain-http.ts'
import type { ConnectedChain } from '../src/connect.ts'
import { connectChains, contractSources } from '../src/index.ts'
import { compileBetweenRequests } from './compile.ts'

export interface TestChain extends ConnectedChain {
  readonly url: string
  readonly recorder: Contract
}

export interface TwoChains {
  readonly chains: readonly [TestChain, TestChain]
  stop(): Promise<void>
}

interface StartedChain {
  readonly url: string
  stop(): void | Promise<void>
}

/** A chain that makes a block for each transaction, or one of several sealers. */
async function startChain(sealers: number, isGuomi: boolean): Promise<StartedChain> {
  if (sealers === 1) return startDevNode({ isGuomi })
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-relay-'))
  const chain = await startMemoryChain({ folder, size: sealers, isGuomi })
  return {
    url: chain.urls[0] ?? '',
    stop: async () => {
      await chain.stop()
      rmSync(folder, { recursive: true })
    },
  }
}

/** Of the relays in other processes. */
const RELAY_KEY = new Uint8Array(32).fill(7)

const recorders = new Map<SuiteName, CompiledContract>()

/** The contract that sends and records messages. */
export async function recorderOf(suite: SuiteName = 'standard'): Promise<CompiledContract> {
  const source = await readFile(join(import.meta.dirname, 'Recorder.sol'), 'utf8')
  const all = await contractSources()
  const needed = ['MessengerApi.sol', 'Rlp.sol']
  const sources = new Map(needed.map((name) => [name, all.get(name) ?? '']))
  sources.set('Recorder.sol', source)
  const compiled =
    recorders.get(suite) ?? (await compileBetweenRequests({ sources, main: 'Recorder.sol', suite }))
  recorders.set(suite, compiled)
  return compiled
}

export async function startTwoChains(
  sealers = 1,
  suites: readonly [SuiteName, SuiteName] = ['standard', 'standard'],
): Promise<TwoChains> {
  const nodes = [
    await startChain(sealers, suites[0] === 'guomi'),
    await startChain(sealers, suites[1] === 'guomi'),
  ] as const
  const clients = nodes.map(({ url }) => new Client({ transport: plainHttp(url) }))
  const [first, second] = clients
  if (first === undefined || second === undefined) throw new Error('there are two chains')
  const relays = [accountOf(RELAY_KEY, standardSuite).address]
  const [one, other] = await connectChains(
    { name: 'one', client: first, account: accountFor(suites[0]), relays },
    { name: 'other', client: second, account: accountFor(suites[1]), relays },
  )
  const here = await deployRecorder(one)
  const there = await deployRecorder(other)
  await here.send('connect', one.messenger, one.channel, there.address)
  await there.send('connect', other.messenger, other.channel, here.address)
  return {
    chains: [
      { ...one, url: nodes[0].url, recorder: here },
      { ...other, url: nodes[1].url, recorder: there },
    ],
    stop: async () => {
      for (const node of nodes) await node.stop()
    },
  }
}

const accountFor = (suite: SuiteName): Account =>
  generateAccount(suite === 'guomi' ? guomiSuite : standardSuite)

export async function deployRecorder({ client, account }: ConnectedChain): Promise<Contract> {
  const { abi, code } = await recorderOf(account.suite.name)
  return Contract.deploy({ client, account, abi }, code)
}

/** A relay in a process of its own. */
export function startRelay(chains: readonly TestChain[]): ChildProcess {
  const settings = chains.map(({ name, url, messenger, courier }) => ({
    name,
    url,
    messenger,
    courier,
    key: toHex(RELAY_KEY),
  }))
  return spawn(
    process.execPath,
    [fileURLToPath(new URL('./relay-process.ts', import.meta.url)), JSON.stringify(settings)],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  )
}

export async function killRelay(relay: ChildProcess): Promise<void> {
  if (relay.exitCode !== null || relay.signalCode !== null) return
  const ended = once(relay, 'exit')
  relay.kill('SIGKILL')
  await ended
}

export async function numbersOf({
  recorder,
}: {
  readonly recorder: Pick<Contract, 'call'>
}): Promise<Readonly<Record<string, number>>> {
  const names = ['sent', 'received', 'answered', 'refunded', 'disorder']
  const values = await Promise.all(names.map((name) => recorder.call(name)))
  return Object.fromEntries(names.map((name, index) => [name, Number(values[index]?.[0])]))
}

export interface MessageRun {
  /** Messages from each chain. */
  readonly count: number
  /** Relays that are killed. The last one lives. */
  readonly kills: number
  readonly onProgress?: (text: string) => void
}

const SENT_AT_ONCE = 50
const HEADER_POLL_MS = 200

/** Returns when every message has its answer. */
export async function sendMessages(
  { chains }: TwoChains,
  { count, kills, onProgress = () => {} }: MessageRun,
): Promise<void> {
  const sending = chains.map(async ({ recorder }) => {
    for (let left = count; left > 0; left -= SENT_AT_ONCE) {
      await recorder.send('send', Math.min(left, SENT_AT_ONCE))
    }
  })
  // Two relays disturb each other, and one of them is killed after some answers.
  let relays = [startRelay(chains), startRelay(chains)]
  let killed = 0
  let killAt = 1
  for (;;) {
    const numbers = await Promise.all(chains.map(numbersOf))
    const answered = numbers.reduce((sum, one) => sum + (one['answered'] ?? 0), 0)
    onProgress(`${answered} of ${2 * count} messages have answers, ${killed} relays were killed`)
    if (answered >= 2 * count) break
    if (killed < kills && answered >= killAt) {
      const [victim, ...others] = relays
      if (victim !== undefined) await killRelay(victim)
      relays = [...others, startRelay(chains)]
      killed++
      killAt = answered + 1 + randomBelow(systemRandom, Math.ceil((2 * count) / (kills + 1)))
    }
    await new Promise((resolve) => setTimeout(resolve, HEADER_POLL_MS))
  }
  await Promise.all([...sending, ...relays.map(killRelay)])
}
