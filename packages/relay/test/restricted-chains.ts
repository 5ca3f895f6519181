/** Two connected chains on which only an operator may deploy, with tokens, `JointWrite` and a hostile contract. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { devAccountOf, startDevNode } from '@bcos-ts/node/internal'
import { type AbiValue, encodeAbi, encodeCall } from '@bcos-ts/protocol/abi'
import {
  type Account,
  accountOf,
  Client,
  Contract,
  generateAccount,
  Governance,
} from '@bcos-ts/sdk'
import type { CompiledContract } from '@bcos-ts/solidity'
import { vi } from 'vitest'
import { standardSuite } from '../../crypto/test/fast-suites.ts'
import { plainHttp } from '../../sdk/test/plain-http.ts'
import { ChainPort } from '../src/chain-port.ts'
import type { ConnectedChain } from '../src/connect.ts'
import { ChannelControl, compiledContract, connectChains } from '../src/index.ts'
import { type RelayResult, relay } from '../src/relay-round.ts'
import { findRoutes, type Route } from '../src/routes.ts'
import { functionOf } from '../src/target-port.ts'
import { compileBetweenRequests } from './compile.ts'

/** Of `Hostile.sol`. */
export const Mode = { works: 0, fails: 1, creates: 2, createsAndFails: 3, runsOutOfGas: 4 } as const
export const Status = { done: 0, failed: 1, expired: 2 } as const
export const HERE: bigint = 2n ** 256n - 1n
export const MINUTE_MS = 60_000
export const DAY_MS = 86_400_000
/** What the user and the hostile contract own at first, on each chain. */
export const FUNDS = 100_000

/** The same accounts on both chains. Only `operator` and `committee` have permissions. */
export const operator: Account = generateAccount(standardSuite)
/** The owner of both chains. */
export const committee: Account = accountOf(devAccountOf(standardSuite, 0).secretKey, standardSuite)
export const relayer: Account = generateAccount(standardSuite)
export const stranger: Account = generateAccount(standardSuite)
export const user: Account = generateAccount(standardSuite)

/** Its contracts send with the account `user`. */
export interface Side {
  readonly chain: ConnectedChain
  readonly messenger: Contract
  readonly token: Contract
  readonly joint: Contract
  readonly hostile: Contract
  /** For the operator, who is the guardian. */
  readonly control: ChannelControl
}

export interface RestrictedChains {
  readonly sides: readonly [Side, Side]
  /** Lets time pass on both chains. */
  wait(ms: number): void
  stop(): Promise<void>
}

let hostileCode: Promise<CompiledContract> | undefined

export function compiledHostile(): Promise<CompiledContract> {
  const main = 'Hostile.sol'
  hostileCode ??= readFile(join(import.meta.dirname, main), 'utf8').then((source) =>
    compileBetweenRequests({ sources: new Map([[main, source]]), main }),
  )
  return hostileCode
}

/** The sealers commit undone writes, as C++ sealers do. */
export async function startRestrictedChains(): Promise<RestrictedChains> {
  const init = { refusesUndoneWrites: false }
  const nodes = [await startDevNode(init), await startDevNode(init)] as const
  const chainAt = (name: string, { url }: { readonly url: string }) => {
    const client = new Client({ transport: plainHttp(url) })
    return { name, client, account: relayer, deployer: operator }
  }
  const ends = await connectChains(chainAt('a', nodes[0]), chainAt('b', nodes[1]))
  const sides = [await sideOf(ends[0]), await sideOf(ends[1])] as const
  await sides[0].token.as(operator).send('setPeer', sides[1].token.address)
  await sides[1].token.as(operator).send('setPeer', sides[0].token.address)
  const realNowMs = systemClock.nowMs.bind(systemClock)
  let aheadMs = 0
  const clock = vi.spyOn(systemClock, 'nowMs').mockImplementation(() => realNowMs() + aheadMs)
  return {
    sides,
    wait: (ms) => {
      aheadMs += ms
    },
    stop: async () => {
      for (const node of nodes) await node.stop()
      clock.mockRestore()
    },
  }
}

export async function deploy(
  { client }: Pick<ConnectedChain, 'client'>,
  { abi, code }: CompiledContract,
  ...args: readonly AbiValue[]
): Promise<Contract> {
  return (await Contract.deploy({ client, account: operator, abi }, code, args)).as(user)
}

export async function restrictDeployment(client: Client): Promise<void> {
  const governance = new Governance({ client, account: committee })
  await governance.grantCommitteeMember(committee.address)
  await governance.grantOperator(operator.address)
}

async function sideOf(chain: ConnectedChain): Promise<Side> {
  const { client, messenger, channel } = chain
  const bridged = await compiledContract('BridgedToken')
  const token = await deploy(chain, bridged, 'Coin', 2 * FUNDS, messenger, channel)
  const joint = await deploy(chain, await compiledContract('JointWrite'), messenger)
  const hostile = await deploy(chain, await compiledHostile())
  for (const { address } of [user, hostile]) {
    await token.as(operator).send('transfer', address, FUNDS)
  }
  await restrictDeployment(client)
  const { abi } = await compiledContract('Messenger')
  return {
    chain,
    messenger: new Contract(messenger, { client, account: user, abi }),
    token,
    joint,
    hostile,
    control: new ChannelControl({ ...chain, account: operator }, channel),
  }
}

/** Call data for a contract of this package. */
export async function dataOf(
  contract: string,
  name: string,
  ...args: readonly AbiValue[]
): Promise<Uint8Array> {
  return encodeCall(functionOf((await compiledContract(contract)).abi, name), args, standardSuite)
}

export async function numberOf(
  contract: Contract,
  name: string,
  ...args: readonly AbiValue[]
): Promise<number> {
  return Number((await contract.call(name, ...args))[0])
}

let tags = 0
export const newTag = (): number => ++tags

export interface Sent {
  readonly sequence: number
  readonly tag: number
}

/** Sends a message to the hostile contract of the other chain. */
export async function sendTo(from: Side, to: Side, mode: number, gas = 300_000): Promise<Sent> {
  const tag = newTag()
  const payload = encodeAbi(['uint256', 'uint256'], [mode, tag])
  const { channel } = from.chain
  const { values } = await from.messenger.send('send', channel, to.hostile.address, payload, 0, gas)
  return { sequence: Number(values[0]), tag }
}

/** The status with which a chain has answered a message, and how often its hostile contract has handled it. */
export async function fateOf(
  { chain, hostile }: Side,
  { sequence, tag }: Sent,
): Promise<readonly [status: number | undefined, effects: number]> {
  const port = new ChainPort(chain)
  const effects = await numberOf(hostile, 'effects', tag)
  if ((await port.progress(chain.channel)).received <= sequence) return [undefined, effects]
  return [(await port.answerTo(chain.channel, sequence))[1][31], effects]
}

/** The direction from one side to the other, for a relay with this account. */
export async function routeOf(from: Side, to: Side, account: Account = relayer): Promise<Route> {
  const routes = await findRoutes(
    [from, to].map(({ chain }) => new ChainPort({ ...chain, account })),
  )
  const route = routes.find(
    ({ source }) => source.port.name === from.chain.name && source.channel === from.chain.channel,
  )
  if (route === undefined) throw new Error('the chains are connected')
  return route
}

export async function relayAs(account: Account, from: Side, to: Side): Promise<RelayResult> {
  return relay(await routeOf(from, to, account))
}

export const inMs = (ms: number): number => Math.floor(systemClock.nowMs()) + ms
