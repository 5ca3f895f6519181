// Two companies exchange tokens of two chains. Neither pays first: both claims need the same secret.
import { systemClock, systemRandom, to0x } from '@bcos-ts/common'
import { sha256, standardSuite } from '@bcos-ts/crypto'
import { type DevNode, startDevNode } from '@bcos-ts/node'
import { compiledContract } from '@bcos-ts/relay'
import { accountOf, Client, Contract, httpTransport } from '@bcos-ts/sdk'

const HOUR_MS = 3_600_000
const nodes = { steel: await startDevNode(), grain: await startDevNode() }
const [token, swap] = [await compiledContract('Token'), await compiledContract('Swap')]

/** A chain with a token of `owner`, and a contract for swaps. */
async function open(node: DevNode, name: string, owner: number) {
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  const [first, second] = node.accounts.map(({ secretKey }) => accountOf(secretKey, standardSuite))
  if (first === undefined || second === undefined)
    throw new Error('a development chain has accounts')
  const account = owner === 0 ? first : second
  const deployedToken = await Contract.deploy({ client, account, abi: token.abi }, token.code, [
    name,
    1000,
  ])
  const deployedSwap = await Contract.deploy({ client, account, abi: swap.abi }, swap.code)
  return {
    token: deployedToken,
    swap: deployedSwap,
    mill: first,
    farm: second,
  }
}

type Chain = Awaited<ReturnType<typeof open>>

interface Terms {
  readonly payer: string
  readonly receiver: string
  readonly amount: bigint
  /** The lock must last at least until then. */
  readonly until: number
}

/** Throws unless a lock is as agreed. It reads the state: on 2.x, an event can outlive its write. */
async function inspect(chain: Chain, secretHash: Uint8Array, terms: Terms): Promise<void> {
  const [id = ''] = await chain.swap.call('idOf', terms.payer, secretHash)
  const [lockedToken, , receiver, amount, deadline] = await chain.swap.call('locks', id)
  const isAgreed =
    lockedToken === chain.token.address0x &&
    receiver === `0x${terms.receiver}` &&
    amount === terms.amount &&
    Number(deadline) >= terms.until
  if (!isAgreed) throw new Error('the lock is not as agreed')
}

const inMs = (ms: number): number => Math.floor(systemClock.nowMs()) + ms

const steel = await open(nodes.steel, 'Steel', 0)
const grain = await open(nodes.grain, 'Grain', 1)

// The mill chooses the secret, and locks first and longer.
const secret = systemRandom.bytes(32)
const secretHash = sha256(secret)
await steel.token.send('approve', steel.swap.address, 20)
await steel.swap.send(
  'lock',
  steel.token.address,
  steel.farm.address,
  20,
  secretHash,
  inMs(3 * HOUR_MS),
)
console.log('the mill has locked 20 steel for the farm')

// The farm locks its part with the same hash, but only if it can claim the steel for an hour after its own deadline.
const farmDeadline = inMs(HOUR_MS)
await inspect(steel, secretHash, {
  payer: steel.mill.address,
  receiver: steel.farm.address,
  amount: 20n,
  until: farmDeadline + HOUR_MS,
})
await grain.token.send('approve', grain.swap.address, 300)
await grain.swap.send(
  'lock',
  grain.token.address,
  grain.mill.address,
  300,
  secretHash,
  farmDeadline,
)
console.log('the farm has locked 300 grain for the mill')

// The mill takes the grain, which reveals the secret. A claim that comes too late would reveal it too.
await inspect(grain, secretHash, {
  payer: grain.farm.address,
  receiver: grain.mill.address,
  amount: 300n,
  until: inMs(HOUR_MS / 2),
})
await grain.swap.as(grain.mill).send('claim', grain.farm.address, secret)
const [id] = await grain.swap.call('idOf', grain.farm.address, secretHash)
const [revealed] = await grain.swap.call('secrets', id ?? '')
console.log(
  `the mill has the grain; its secret is ${revealed === to0x(secret) ? 'public' : 'lost'}`,
)
await steel.swap.as(steel.farm).send('claim', steel.mill.address, revealed ?? '')

const [ofMill] = await grain.token.call('balanceOf', grain.mill.address)
const [ofFarm] = await steel.token.call('balanceOf', steel.farm.address)
console.log(`the mill owns ${String(ofMill)} grain, the farm owns ${String(ofFarm)} steel`)
await nodes.steel.stop()
await nodes.grain.stop()
