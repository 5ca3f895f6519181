/**
 * A token that two partners share. One of them issues all of it, and each deploys the `BridgedToken` of its own chain.
 * @module
 */
import { bareHex, isBcosError } from '@bcos-ts/common'
import { Contract, type TransactionReceipt } from '@bcos-ts/sdk'
import { UsageError } from '@bcos-ts/shell'
import { compiledContract } from '../artifacts.ts'
import type { RelayChain } from '../chain-port.ts'
import { PartnerDiffersError } from '../errors.ts'
import { unlessRefused } from '../light-client-tip.ts'
import { isCreation } from './link.ts'
import { announce, Notices } from './notices.ts'
import {
  type Partner,
  type WaitOptions,
  requireName,
  type SharedToken,
  waitFor,
} from './partner.ts'
import { callOf, creationOf, once } from './steps.ts'

const DAY_MS = 86_400_000

/** Both partners state the same name and supply. */
export interface TokenTerms {
  readonly name: string
  readonly supply: bigint
  readonly isIssuer: boolean
  /** The most that arrives from the partner in a day. */
  readonly dailyLimit?: bigint | undefined
}

export interface Balance {
  readonly token: string
  /** Of the member. */
  readonly own: bigint
  /** Of all accounts of its chain. */
  readonly inGroup: bigint
  readonly supply: bigint
  readonly isIssuer: boolean
}

export async function tokenAt({ client, account }: RelayChain, address: string): Promise<Contract> {
  const { abi } = await compiledContract('BridgedToken', account.suite.name)
  return new Contract(address, { client, account, abi })
}

/** The token with this name, also if it is not ready. */
export function tokenNamed({ state }: Partner, name: string): SharedToken | undefined {
  return Object.hasOwn(state.tokens, name) ? state.tokens[name] : undefined
}

/** Resolves with whether both contracts are connected in time. Throws `RELAY_PARTNER_DIFFERS`, `CLI_USAGE`, and errors of the chains. */
export async function shareToken(
  partner: Partner,
  terms: TokenTerms,
  waiting: WaitOptions,
): Promise<boolean> {
  requireName(terms.name)
  const known = tokenNamed(partner, terms.name)
  if (
    known !== undefined &&
    (known.isIssuer !== terms.isIssuer || BigInt(known.supply) !== terms.supply)
  )
    throw new UsageError(
      terms.name,
      `this token has --${known.isIssuer ? 'issue' : 'accept'} ${known.supply}; repeat that, or choose another name`,
    )
  const address = known?.address ?? (await connectContracts(partner, terms, waiting))
  if (address === undefined) return false
  await noteToken(partner, terms, address)
  if (known?.address !== undefined) await setLimit(await partner.here(), address, terms)
  await partner.member.backUp()
  return true
}

function noteToken(
  partner: Partner,
  { name, supply, isIssuer }: TokenTerms,
  address?: string,
): Promise<void> {
  const token = { supply: String(supply), isIssuer, ...(address !== undefined && { address }) }
  return partner.save({ tokens: { ...partner.state.tokens, [name]: token } })
}

async function setLimit(
  here: RelayChain,
  address: string,
  { dailyLimit }: TokenTerms,
): Promise<void> {
  if (dailyLimit !== undefined)
    await (await tokenAt(here, address)).send('setLimit', dailyLimit, DAY_MS)
}

async function connectContracts(
  partner: Partner,
  terms: TokenTerms,
  waiting: WaitOptions,
): Promise<string | undefined> {
  const { name, supply, isIssuer } = terms
  const { line, channels } = partner.linked()
  const [here, there] = [await partner.here(), await partner.there()]
  const notices = new Notices(there, line.account)
  const expected = await creationOf(there, 'BridgedToken', [
    name,
    isIssuer ? 0 : supply,
    there.messenger,
    channels[1],
  ])
  const findPeer = async (): Promise<string | undefined> => {
    const creation = await creationNamed(there, await notices.list(), name)
    if (creation === undefined) return undefined
    if (isCreation(creation, expected.data)) return bareHex(creation.contractAddress)
    const wanted = isIssuer ? 0n : supply
    const other = await tokenAt(there, creation.contractAddress)
    const issued = (await unlessRefused(amountOf(other, 'issued'))) ?? wanted
    const difference =
      issued === wanted
        ? 'is not the contract of this release, or belongs to another channel'
        : `has issued ${issued} units instead of ${wanted}`
    throw new PartnerDiffersError(partner.name, `its token ${name} ${difference}`)
  }
  const what = `the token ${name} of ${partner.name}`
  // Terms that differ are found before they use up the name.
  if (isIssuer) await findPeer()
  else if ((await waitFor(waiting, what, findPeer)) === undefined) return undefined
  await noteToken(partner, terms)
  const own = await once(partner, `token ${name}`, () =>
    creationOf(here, 'BridgedToken', [name, isIssuer ? supply : 0, here.messenger, channels[0]]),
  )
  await setLimit(here, own.address, terms)
  await announce(here, own)
  const peer = await waitFor(waiting, what, findPeer)
  if (peer === undefined) return undefined
  const { abi } = await compiledContract('BridgedToken')
  await once(partner, `peer of ${name}`, () => callOf(here, { ...own, abi }, 'setPeer', [peer]))
  const other = await tokenAt(there, peer)
  const connectedTo = await waitFor(waiting, `${what} to connect`, async () => {
    const address = bareHex(String((await other.call('peer'))[0]))
    return /[^0]/.test(address) ? address : undefined
  })
  if (connectedTo === undefined || connectedTo === own.address) return connectedTo
  throw new PartnerDiffersError(partner.name, `its token ${name} leads to another contract`)
}

async function creationNamed(
  chain: RelayChain,
  notices: readonly TransactionReceipt[],
  name: string,
): Promise<TransactionReceipt | undefined> {
  for (const receipt of notices.filter(({ to }) => !/[^0]/.test(bareHex(to)))) {
    const token = await tokenAt(chain, receipt.contractAddress)
    const [found] = await token.call('name').catch((error: unknown) => {
      // The light client has no name.
      if (isBcosError(error, 'SDK_CALL_FAILED')) return []
      throw error
    })
    if (found === name) return receipt
  }
  return undefined
}

/** It reads only the own chain. */
export async function balancesOf(partner: Partner): Promise<readonly Balance[]> {
  const balances: Balance[] = []
  for (const [token, { address, supply, isIssuer }] of Object.entries(partner.state.tokens)) {
    if (address === undefined) continue
    const here = await partner.here()
    const contract = await tokenAt(here, address)
    const own = await amountOf(contract, 'balanceOf', here.account.address)
    balances.push({
      token,
      own,
      inGroup: await amountOf(contract, 'totalSupply'),
      supply: BigInt(supply),
      isIssuer,
    })
  }
  return balances
}

interface TokenContracts {
  readonly token: string
  readonly supply: bigint
  /** A restored chain can have lost its contract. */
  readonly here: string | undefined
  readonly there: string | undefined
}

const peerOf = async (chain: RelayChain, address: string): Promise<string | undefined> => {
  if ((await chain.client.getCode(address)).length === 0) return undefined
  const [peer] = (await unlessRefused((await tokenAt(chain, address)).call('peer'))) ?? []
  return typeof peer === 'string' && /[^0]/.test(bareHex(peer)) ? bareHex(peer) : undefined
}

/** The two contracts of each token that is ready. */
export async function contractsOf(partner: Partner): Promise<readonly TokenContracts[]> {
  const [here, there] = [await partner.here(), await partner.there()]
  const found: TokenContracts[] = []
  for (const [token, { address, supply }] of Object.entries(partner.state.tokens)) {
    if (address === undefined) continue
    const peer = await peerOf(here, address)
    const isWhole = peer !== undefined && (await peerOf(there, peer)) === address
    found.push({
      token,
      supply: BigInt(supply),
      here: peer && address,
      there: isWhole ? peer : undefined,
    })
  }
  return found
}

/** What exists of a token on both chains, without what is under way. */
export interface TokenSupply {
  readonly token: string
  readonly issued: bigint
  /** `undefined` if a chain has lost its contract. */
  readonly total: bigint | undefined
  readonly surplus: bigint
}

const totalOf = async (chain: RelayChain, address: string) =>
  amountOf(await tokenAt(chain, address), 'totalSupply')

/** It reads both chains. */
export async function suppliesOf(partner: Partner): Promise<readonly TokenSupply[]> {
  const supplies: TokenSupply[] = []
  for (const { token, supply: issued, here, there } of await contractsOf(partner)) {
    const total =
      here === undefined || there === undefined
        ? undefined
        : (await totalOf(await partner.here(), here)) +
          (await totalOf(await partner.there(), there))
    supplies.push({
      token,
      issued,
      total,
      surplus: total !== undefined && total > issued ? total - issued : 0n,
    })
  }
  return supplies
}

export async function amountOf(
  token: Contract,
  name: string,
  ...args: readonly string[]
): Promise<bigint> {
  const [amount] = await token.call(name, ...args)
  return typeof amount === 'bigint' ? amount : 0n
}
