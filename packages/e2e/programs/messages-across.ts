/**
 * Sends messages between live chains of every kind, with the commands of the guide, while relays are killed. Needs a built
 * command:
 *
 *     pnpm build
 *     pnpm --filter @bcos-ts/e2e messages-across /usr/bin/fisco-bcos --hardhat http://127.0.0.1:9545
 *
 * The program of a C++ node adds two chains, one of each suite. `--hardhat` adds a running `hardhat node`. `--count` is the
 * number of messages in each direction, `--sealers` the size of each chain. The exit code is 1 when a message is lost,
 * repeated or out of order.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { randomBytes, randomInt } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process, { execPath, exit, stdout } from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual, parseArgs } from 'node:util'
import { standardSuite } from '@bcos-ts/crypto'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { recordersToEthereum } from '@bcos-ts/fixtures/relay/ethereum-recorder'
import { deployRecorder, killRelay, numbersOf } from '@bcos-ts/fixtures/relay/message-run'
import { SUPPORTED_VERSION_DEFAULT } from '@bcos-ts/protocol/internal'
import { ethereumChainsIn, relayChainsIn } from '@bcos-ts/relay/internal/settings'
import { accountOf, type Contract, httpTransport } from '@bcos-ts/sdk'
import { wholeNumber } from '@bcos-ts/shell/internal'
import { COMMAND } from '../test/support/chain-kit.ts'
import { type Kind, MixedNetwork } from './mixed/network.ts'

interface Direction {
  readonly title: string
  /** For `relay why`. */
  readonly channel: string
  readonly sender: Contract
  readonly receiver: Pick<Contract, 'call'>
  readonly hasAnswers: boolean
}

const SENT_AT_ONCE = 50
const LOOK_MS = 2000
const IDLE_LOOKS_MAX = 90

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    hardhat: { type: 'string' },
    count: { type: 'string', default: '100' },
    sealers: { type: 'string', default: '4' },
  },
})
const [program = ''] = positionals
const count = wholeNumber('--count', values.count, { max: 1_000_000 })
const sealers = wholeNumber('--sealers', values.sealers, { max: 16 })
const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-across-'))
const file = join(folder, 'relay.json')
const networks: MixedNetwork[] = []
let relay: ChildProcess | undefined

const write = (line: string): void => void stdout.write(`${line}\n`)

async function command(...words: readonly string[]): Promise<string> {
  const { exitCode, out, err } = await bcosTs(['relay', ...words, '--file', file])
  if (exitCode !== 0) throw new Error(`relay ${words.join(' ')}: ${err}`)
  return out
}

/** Returns the chain as an argument of `relay connect`. */
async function startChain(name: string, kind: Kind, isGuomi: boolean): Promise<string> {
  const kinds = Array.from({ length: sealers }, () => kind)
  const supportedVersion = SUPPORTED_VERSION_DEFAULT
  const network = await MixedNetwork.make({
    kinds,
    program,
    sealers,
    isHasty: true,
    supportedVersion,
    isGuomi,
  })
  networks.push(network)
  await network.start()
  return `${name}=http://127.0.0.1:${network.nodes[0]?.member.ports.rpc}/1`
}

/** The end of a channel that a line of `relay connect` names. */
function endOf<T extends { readonly name: string }>(
  chains: readonly T[],
  line = '',
): T & { readonly channel: number } {
  write(line)
  const chain = chains.find(({ name }) => line.startsWith(`${name}:`))
  if (chain === undefined) throw new Error(`no chain in: ${line}`)
  return { ...chain, channel: Number(line.split(' ').at(-1)) }
}

async function connect(first: string, second: string): Promise<readonly Direction[]> {
  const lines = (await command('connect', first, second)).split('\n')
  const chains = await relayChainsIn(file)
  const ends = [endOf(chains, lines[0]), endOf(chains, lines[1])]
  const recorders = await Promise.all(ends.map(deployRecorder))
  return Promise.all(
    ends.map(async ({ name, messenger, channel }, index) => {
      const [sender, receiver] = [recorders[index]!, recorders[1 - index]!]
      await sender.send('connect', messenger, channel, receiver.address)
      const title = `${name} → ${ends[1 - index]?.name}`
      return { title, channel: `${name}/${channel}`, sender, receiver, hasAnswers: true }
    }),
  )
}

async function connectHardhat(chain: string, url: string): Promise<Direction> {
  const [key, secret] = [join(folder, 'hardhat.key'), randomBytes(32)]
  writeFileSync(key, secret.toString('hex'))
  const { address } = accountOf(secret, standardSuite)
  await httpTransport({ url }).request('hardhat_setBalance', [
    `0x${address}`,
    `0x${'f'.repeat(20)}`,
  ])
  const lines = (await command('connect-ethereum', chain, `hardhat=${url}`, '--key', key)).split(
    '\n',
  )
  const source = endOf(await relayChainsIn(file), lines[0])
  const [sender, receiver] = await recordersToEthereum(
    source,
    endOf(await ethereumChainsIn(file), lines[1]),
  )
  const { name, channel } = source
  return {
    title: `${name} → hardhat`,
    channel: `${name}/${channel}`,
    sender,
    receiver,
    hasAnswers: false,
  }
}

async function connectAll(): Promise<readonly Direction[]> {
  const standard = [await startChain('ts', 'ts', false)]
  const national = [await startChain('ts-guomi', 'ts', true)]
  if (program !== '') {
    standard.push(await startChain('cpp', 'C++', false))
    national.push(await startChain('cpp-guomi', 'C++', true))
  }
  const chains = [...standard, ...national]
  const directions: Direction[] = []
  for (const [index, first] of chains.entries()) {
    for (const second of chains.slice(index + 1)) directions.push(...(await connect(first, second)))
  }
  if (values.hardhat === undefined) return directions
  for (const chain of chains) directions.push(await connectHardhat(chain, values.hardhat))
  return directions
}

/** Every tenth message is late. */
async function stateOf({ title, sender, receiver, hasAnswers }: Direction) {
  const { answered = 0, refunded, disorder: own = 0 } = await numbersOf({ recorder: sender })
  const { received = 0, disorder = 0 } = await numbersOf({ recorder: receiver })
  const late = Math.floor(count / 10)
  const wanted = [count - late, 0, ...(hasAnswers ? [count, late] : [0, 0])]
  return {
    isDone: isDeepStrictEqual([received, own + disorder, answered, refunded], wanted),
    steps: received + answered,
    line: `${title.padEnd(22)} ${received} handled, ${answered} answered, ${refunded} refunded, ${own + disorder} out of order`,
  }
}

async function send({ sender }: Direction): Promise<void> {
  for (let left = count; left > 0; left -= SENT_AT_ONCE)
    await sender.send('send', Math.min(left, SENT_AT_ONCE))
}

/** A relay that has delivered something is killed at a random moment. */
async function relayAll(directions: readonly Direction[]): Promise<boolean> {
  for (let [kills, idleLooks, before] = [0, 0, 0]; ; idleLooks++) {
    relay ??= spawn(execPath, [COMMAND, 'relay', 'start', '--file', file], { stdio: 'inherit' })
    await sleep(LOOK_MS)
    const states = await Promise.all(directions.map(stateOf))
    const isDone = states.every((one) => one.isDone)
    if (isDone || idleLooks > IDLE_LOOKS_MAX) {
      write(['', ...states.map(({ line }) => line), `${kills} relays were killed`].join('\n'))
      return isDone
    }
    const steps = states.reduce((sum, one) => sum + one.steps, 0)
    if (steps === before) continue
    before = steps
    idleLooks = 0
    await sleep(randomInt(5 * LOOK_MS))
    await killRelay(relay)
    relay = undefined
    kills++
  }
}

// A C++ node does not notice that its parent is gone.
process.on('exit', () => {
  relay?.kill('SIGKILL')
  for (const { member } of networks.flatMap(({ nodes }) => nodes)) void member.process.kill()
})
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => exit(1))

const all = await connectAll()
const [isGood] = await Promise.all([relayAll(all), ...all.map(send)])
for (const { title, channel } of all) {
  write(
    `${title}, the last message: ${(await command('why', `${channel}/${count - 1}`)).replaceAll('\n', ' ')}`,
  )
}
if (relay !== undefined) await killRelay(relay)
for (const network of networks) {
  await network.stop()
  network.remove()
}
rmSync(folder, { recursive: true })
write(isGood ? 'Each message has arrived once and in order.' : 'FAILED')
exit(isGood ? 0 : 1)
