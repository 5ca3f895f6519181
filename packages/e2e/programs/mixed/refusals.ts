/** Transactions that bcos-ts sealers refuse, among the load of a mixed network. */
import { kill } from 'node:process'
import { EMPTY_BYTES, fromHex, messageOf, systemRandom, to0x } from '@bcos-ts/common/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { signTransaction } from '@bcos-ts/protocol'
import { generateAccount } from '@bcos-ts/sdk'
import type { MixedNetwork, MixedNode } from './network.ts'

/** Reads 50,000 slots, which is above the limit of work. */
const HEAVY = '6200c3505b805450600190038060045700'
/** Calls a native contract without data, which ends a C++ node. */
const FATAL = '600060006000600060006110045af100'
/** Calls the address in its data. */
const FORWARDER = '600060006004600060006000355af100'
/** Is fatal after a call with five bytes. */
const SWITCHED = `36600414600d576001600055005b600054601557005b${FATAL}`

interface Call {
  readonly to: string
  readonly data?: Uint8Array
}

/**
 * Sends both calls to each bcos-ts node, the fatal one also while that node lags, and the heavy one to a C++ node too.
 * Resolves when each is refused or its nonce is used, and every C++ sealer has led a block since.
 * Returns the hashes of the refused ones.
 */
export async function sendRefusedCalls(network: MixedNetwork): Promise<readonly string[]> {
  const [heavy, fatal] = [await deploy(network, HEAVY), await deploy(network, FATAL)]
  const cpp = network.nodes.filter(({ kind }) => kind === 'C++')
  const refused: string[] = []
  for (const node of network.nodes.filter(({ kind }) => kind === 'ts'))
    for (const to of [fatal, heavy]) refused.push(...(await send(network, node, { to })))
  refused.push(...(await sendToLaggingNodes(network)))
  await send(network, cpp[0]!, { to: heavy })
  const waiting = new Set(cpp.map(({ member }) => member.nodeId))
  const newBlocks = await follow(cpp[0]!)
  await until('every C++ sealer has led a block', async () => {
    for (const { sealer, sealerList } of await newBlocks())
      waiting.delete(sealerList[Number(sealer)] ?? '')
    return waiting.size === 0
  })
  return refused
}

/** Throws if a node has a receipt of a transaction that another node has called refused. */
export async function expectInNoBlock(
  { nodes }: MixedNetwork,
  hashes: readonly string[],
): Promise<void> {
  for (const { member, title } of nodes.filter(({ kind }) => kind === 'C++'))
    for (const hash of hashes)
      if ((await member.ask('getTransactionReceipt', 1, hash)) !== null)
        throw new Error(`${title} has committed ${hash}, which was refused`)
}

/** Each bcos-ts node is paused while a block makes a call fatal. It wakes with that call, and must refuse it. */
async function sendToLaggingNodes(network: MixedNetwork): Promise<readonly string[]> {
  const forwarder = await deploy(network, FORWARDER)
  const refused: string[] = []
  for (const node of network.nodes.filter(({ kind }) => kind === 'ts')) {
    const switched = await deploy(network, SWITCHED)
    const missedBlocks: readonly (() => Promise<Call>)[] = [
      async () => ({ to: await deploy(network, FATAL) }),
      async () => ({
        to: forwarder,
        data: fromHex((await deploy(network, FATAL)).padStart(64, '0')),
      }),
      async () => {
        await transact(network, { to: switched, data: new Uint8Array(5) })
        return { to: switched }
      },
    ]
    for (const miss of missedBlocks) refused.push(await sendAfterPause(network, node, miss))
  }
  return refused
}

async function sendAfterPause(
  network: MixedNetwork,
  node: MixedNode,
  miss: () => Promise<Call>,
): Promise<string> {
  const { member, title } = node
  const pid = member.process.pid!
  const height = await network.height()
  await until(`${title} is in step`, async () => (await member.heightOf(1)) >= height)
  kill(pid, 'SIGSTOP')
  const sent = miss().then((call) => {
    const { raw, hash } = sign(network, call, height)
    return { hash: to0x(hash), answer: member.ask('sendRawTransaction', 1, to0x(raw)) }
  })
  // The request needs a moment to reach the socket of the paused node.
  const { hash, answer } = await sent.finally(() => setTimeout(() => kill(pid, 'SIGCONT'), 200))
  await answer
  await until(`${title} refuses a call that its missed block has made fatal`, () => {
    const ended = network.nodes.find((one) => !one.member.process.isRunning && one.kind === 'C++')
    if (ended !== undefined) throw new Error(`${ended.title} has ended`)
    return isRefused(node, hash)
  })
  return hash
}

/** Through a C++ node, because the others may be paused. */
function transact({ nodes, suite }: MixedNetwork, request: { to?: string; data: Uint8Array }) {
  const { client } = nodes.find(({ kind }) => kind === 'C++')!.member.process
  return client.transact(generateAccount(suite), request)
}

async function deploy(network: MixedNetwork, code: string): Promise<string> {
  const data = fromHex(`60${(code.length / 2).toString(16)}80600b6000396000f3${code}`)
  const { contractAddress } = await transact(network, { data })
  return contractAddress.replace('0x', '')
}

function sign({ suite }: MixedNetwork, { to, data = new Uint8Array(4) }: Call, height: number) {
  const nonce = BigInt(to0x(systemRandom.bytes(16)))
  const ids = { chainId: 1n, groupId: 1n, nonce, blockLimit: BigInt(height + 900) }
  const call = { to, data, value: 0n, gas: 300_000_000n, gasPrice: 1n }
  const keys = suite.keyPair(systemRandom.bytes(32))
  return signTransaction({ ...ids, ...call, extraData: EMPTY_BYTES }, keys, suite)
}

function isRefused({ member }: MixedNode, hash: string): Promise<boolean> {
  return member.ask('getTransactionReceipt', 1, hash).then(
    () => false,
    (error: unknown) => /TooMuchWork|EndsCppNodes/.test(messageOf(error)),
  )
}

/** Returns the hash of the call if the node has refused it. */
async function send(network: MixedNetwork, node: MixedNode, call: Call): Promise<string[]> {
  const { raw, hash, nonce } = sign(network, call, await network.height())
  const newBlocks = await follow(node)
  await node.member.ask('sendRawTransaction', 1, to0x(raw))
  await until(`the call of ${call.to} through ${node.title} is decided`, async () => {
    const mined = (await newBlocks()).flatMap(({ transactions }) => transactions)
    return mined.some((one) => BigInt(one.nonce) === nonce) || isRefused(node, to0x(hash))
  })
  return (await isRefused(node, to0x(hash))) ? [to0x(hash)] : []
}

interface BlockView {
  readonly sealer: string
  readonly sealerList: readonly string[]
  readonly transactions: readonly { readonly nonce: string }[]
}

/** Each call of the result gives the blocks since the last one. */
async function follow({ member }: MixedNode): Promise<() => Promise<readonly BlockView[]>> {
  let read = await member.heightOf(1)
  return async () => {
    const blocks: BlockView[] = []
    const height = await member.heightOf(1)
    for (; read < height; read++)
      blocks.push(Object(await member.ask('getBlockByNumber', 1, String(read + 1), true)))
    return blocks
  }
}
