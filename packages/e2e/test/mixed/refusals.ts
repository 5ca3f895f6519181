/** Transactions that bcos-ts sealers refuse, among the load of a mixed network. */
import { EMPTY_BYTES, fromHex, messageOf, systemRandom, to0x } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { signTransaction } from '@bcos-ts/protocol'
import { generateAccount } from '@bcos-ts/sdk'
import type { MixedNetwork, MixedNode } from './network.ts'

/** Reads 50,000 slots, which is above the limit of work. */
const HEAVY = '6200c3505b805450600190038060045700'
/** Calls a native contract without data, which ends a C++ node. */
const FATAL = '600060006000600060006110045af100'

/**
 * Sends both calls to each bcos-ts node, and the heavy one to a C++ node too. Resolves when each is refused or its nonce
 * is used, and every C++ sealer has led a block since. Returns the hashes of the refused ones.
 */
export async function sendRefusedCalls(network: MixedNetwork): Promise<readonly string[]> {
  const [heavy, fatal] = [await deploy(network, HEAVY), await deploy(network, FATAL)]
  await reach(network, await network.height())
  const cpp = network.nodes.filter(({ kind }) => kind === 'C++')
  const refused: string[] = []
  for (const node of network.nodes.filter(({ kind }) => kind === 'ts'))
    for (const to of [fatal, heavy]) refused.push(...(await send(network, node, to)))
  await send(network, cpp[0]!, heavy)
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

async function deploy({ clients, suite }: MixedNetwork, code: string): Promise<string> {
  const data = fromHex(`60${(code.length / 2).toString(16)}80600b6000396000f3${code}`)
  const { contractAddress } = await clients[0]!.transact(generateAccount(suite), { data })
  return contractAddress.replace('0x', '')
}

async function reach({ nodes }: MixedNetwork, height: number): Promise<void> {
  for (const { member, title } of nodes)
    await until(`${title} has the contracts`, async () => (await member.heightOf(1)) >= height)
}

/** Returns the hash of the call if the node has refused it. */
async function send(network: MixedNetwork, node: MixedNode, to: string): Promise<string[]> {
  const { suite } = network
  const nonce = BigInt(to0x(systemRandom.bytes(16)))
  const ids = {
    chainId: 1n,
    groupId: 1n,
    nonce,
    blockLimit: BigInt((await network.height()) + 900),
  }
  const call = { to, data: new Uint8Array(4), value: 0n, gas: 300_000_000n, gasPrice: 1n }
  const keys = suite.keyPair(systemRandom.bytes(32))
  const { raw, hash } = signTransaction({ ...ids, ...call, extraData: EMPTY_BYTES }, keys, suite)
  const newBlocks = await follow(node)
  await node.member.ask('sendRawTransaction', 1, to0x(raw))
  const isRefused = (): Promise<boolean> =>
    node.member.ask('getTransactionReceipt', 1, to0x(hash)).then(
      () => false,
      (error: unknown) => /TooMuchWork|EndsCppNodes/.test(messageOf(error)),
    )
  await until(`the call of ${to} through ${node.title} is decided`, async () => {
    const mined = (await newBlocks()).flatMap(({ transactions }) => transactions)
    return mined.some((one) => BigInt(one.nonce) === nonce) || isRefused()
  })
  return (await isRefused()) ? [to0x(hash)] : []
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
