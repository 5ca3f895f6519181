/**
 * Creates and inspects a token that two partners share. One partner issues the whole supply, and each deploys a
 * `BridgedToken` contract on its own chain.
 * @module
 */
import { bareHex, isBcosError } from '@bcos-ts/common/internal'
import { Contract, type TransactionReceipt } from '@bcos-ts/sdk'
import { UsageError } from '@bcos-ts/shell/internal'
import { compiledContract } from '../artifacts.ts'
import { ChainPort, type RelayChain } from '../chain-port.ts'
import { callOf, creationOf } from '../end-steps.ts'
import { PartnerDiffersError } from '../errors.ts'
import { unlessRefused } from '../light-client-tip.ts'
import { readToken, type Supply, supplyOf, type Token } from '../reconcile.ts'
import { isCreation } from './link.ts'
import { announce, Notices } from './notices.ts'
import {
  type Partner,
  type WaitOptions,
  requireName,
  type SharedToken,
  waitFor,
} from './partner.ts'
import { committedStep, isLost, once, without } from './steps.ts'

const DAY_MS = 86_400_000

/** The terms of a shared token. Both partners must give the same name and supply. */
export interface TokenTerms {
  readonly name: string
  readonly supply: bigint
  readonly isIssuer: boolean
  /** The most units that may arrive from the partner in one day. Without it, the present limit stays. */
  readonly dailyLimit?: bigint | 'none' | undefined
}

export interface Balance {
  readonly token: string
  /** The member's own balance. `undefined` if its node does not have the token contract. */
  readonly own: bigint | undefined
  /** The sum of all balances on the member's chain. */
  readonly inGroup: bigint | undefined
  readonly supply: bigint
  readonly isIssuer: boolean
}

export async function tokenAt({ client, account }: RelayChain, address: string): Promise<Contract> {
  const { abi } = await compiledContract('BridgedToken', account.suite.name)
  return new Contract(address, { client, account, abi })
}

/** Looks up a token in the partner's file, even if its setup is unfinished. */
function tokenNamed({ state }: Partner, name: string): SharedToken | undefined {
  return Object.hasOwn(state.tokens, name) ? state.tokens[name] : undefined
}

/**
 * Deploys this member's contract for a token that it shares with a partner, and connects it to the partner's contract.
 * Resolves with whether both were connected before the timeout. Throws `RELAY_PARTNER_DIFFERS` if the partner's
 * contract does not match, and `CLI_USAGE` if the terms differ from an earlier run.
 */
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
  if (await isLost(partner, `token ${terms.name}`)) throw lostToken(partner, terms.name)
  const own = known?.address && (await ownAddressOf(partner, terms.name))
  if (own) await setLimit(await partner.here(), own, terms)
  // If the partner's node is unreachable, assume that a token whose setup was completed is still connected, so that the
  // member can lower its daily limit anyway.
  const isReady = await contractsNamed(partner, terms.name).then(
    (found) => found?.there !== undefined,
    () => Boolean(own),
  )
  if (!isReady) {
    const address = await connectContracts(partner, terms, waiting)
    if (address === undefined) return false
    await noteToken(partner, terms, address)
  }
  await partner.member.backUp()
  return true
}

function lostToken({ name }: Partner, token: string): UsageError {
  return new UsageError(
    token,
    `your chain has lost this token; "bcos-ts relay repair ${name}" forgets it. Create one with another name`,
  )
}

function noteToken(
  partner: Partner,
  { name, supply, isIssuer }: TokenTerms,
  address = tokenNamed(partner, name)?.address,
): Promise<void> {
  const token = { supply: String(supply), isIssuer, ...(address !== undefined && { address }) }
  return partner.save({ tokens: { ...partner.state.tokens, [name]: token } })
}

async function setLimit(
  here: RelayChain,
  address: string,
  { dailyLimit }: TokenTerms,
): Promise<void> {
  if (dailyLimit === undefined) return
  const limit = dailyLimit === 'none' ? [0n, 0] : [dailyLimit, DAY_MS]
  await (await tokenAt(here, address)).send('setLimit', ...limit)
}

async function connectContracts(
  partner: Partner,
  terms: TokenTerms,
  waiting: WaitOptions,
): Promise<string | undefined> {
  const { name, supply, isIssuer } = terms
  const { invitation, channels } = partner.linked()
  const [here, there] = [await partner.here(), await partner.there()]
  const notices = new Notices(there, invitation.account)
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
  // If this token's setup was completed before, the partner's contract existed. So if it is missing now, the partner's chain
  // has lost it.
  if (tokenNamed(partner, name)?.address !== undefined && (await findPeer()) === undefined)
    throw new PartnerDiffersError(partner.name, `its chain has lost the token ${name}`)
  // Check the partner's token contract before deploying ours. Contracts cannot be changed, so after a deployment with a
  // mismatched supply, this token name could not be used again.
  const early = isIssuer ? await findPeer() : await waitFor(waiting, what, findPeer)
  if (!isIssuer && early === undefined) return undefined
  // If the partner's token contract is already connected although we have no record of deploying ours, our chain has lost
  // ours. Do not deploy again: the new contract could get the same address, and issue the supply a second time.
  if (
    early !== undefined &&
    !(`token ${name}` in partner.state.steps) &&
    (await connectedAt(there, early))
  )
    throw new PartnerDiffersError(
      partner.name,
      `its token ${name} belongs to a contract that your chain has lost`,
    )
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
  const connectedTo = await waitFor(
    waiting,
    `${what} to connect`,
    async () => (await connectedAt(there, peer))?.peer,
  )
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
      // Skip a contract without the function `name`. The partner's announced deployments include its light client, which is
      // not a token.
      if (isBcosError(error, 'SDK_CALL_FAILED')) return []
      throw error
    })
    if (found === name) return receipt
  }
  return undefined
}

/**
 * The address of this member's contract for `token`, if the node has its deployment. The stored address is not enough,
 * because after a restore another contract can have it.
 */
async function ownAddressOf(partner: Partner, token: string): Promise<string | undefined> {
  return (await committedStep(partner, `token ${token}`))?.address
}

function readyTokensOf({ state }: Partner): readonly (readonly [string, SharedToken])[] {
  return Object.entries(state.tokens).filter(([, { address }]) => address !== undefined)
}

/** Reads the balances of the tokens shared with a partner. Needs only the member's own chain. */
export async function balancesOf(partner: Partner): Promise<readonly Balance[]> {
  const balances: Balance[] = []
  for (const [token, { supply, isIssuer }] of readyTokensOf(partner)) {
    const [here, address] = [await partner.here(), await ownAddressOf(partner, token)]
    const contract = address === undefined ? undefined : await tokenAt(here, address)
    balances.push({
      token,
      own: contract && (await amountOf(contract, 'balanceOf', here.account.address)),
      inGroup: contract && (await amountOf(contract, 'totalSupply')),
      supply: BigInt(supply),
      isIssuer,
    })
  }
  return balances
}

/**
 * Returns the address of this member's contract for `token`. Throws `CLI_USAGE` if its setup is unfinished, or the
 * chain has lost it.
 */
export async function requireToken(partner: Partner, token: string): Promise<string> {
  const ready = readyTokensOf(partner).map(([name]) => name)
  if (!ready.includes(token))
    throw new UsageError(
      token,
      `complete "bcos-ts relay token" first. The tokens with ${partner.name} are: ${ready.join(', ') || 'none'}`,
    )
  const address = await ownAddressOf(partner, token)
  if (address === undefined) throw lostToken(partner, token)
  return address
}

/**
 * Removes from the partner's file the tokens whose contract this member's chain has lost. Resolves with a sentence
 * about each one for the user.
 */
export async function forgetLostTokens(partner: Partner): Promise<readonly string[]> {
  const findings: string[] = []
  for (const name of Object.keys(partner.state.tokens)) {
    if (!(await isLost(partner, `token ${name}`))) continue
    const { tokens, steps } = partner.state
    await partner.save({
      tokens: without(tokens, name),
      steps: without(steps, `token ${name}`, `peer of ${name}`),
    })
    await partner.member.backUp()
    findings.push(
      `Your chain has lost the token ${name}, which is now forgotten. Tell ${partner.name}, and create one with another name.`,
    )
  }
  return findings
}

type Connected = Token & { readonly address: string }

/**
 * A shared token's contracts on this member's chain (`here`) and the partner's (`there`). One is `undefined` if a
 * restored chain has lost the contract, or its connection to the other one.
 */
interface TokenContracts {
  readonly token: string
  readonly here: Connected | undefined
  readonly there: Connected | undefined
}

/**
 * Reads the token contract at `address`. Returns `undefined` if there is none, or it is not connected to a peer
 * contract.
 */
async function connectedAt(chain: RelayChain, address: string): Promise<Connected | undefined> {
  const token = await readToken(new ChainPort(chain), address)
  return token !== undefined && /[^0]/.test(token.peer) ? { ...token, address } : undefined
}

/** Reads both contracts of a shared token. Returns `undefined` if the token's setup was never completed. */
export async function contractsNamed(
  partner: Partner,
  token: string,
): Promise<TokenContracts | undefined> {
  if (tokenNamed(partner, token)?.address === undefined) return undefined
  const address = await ownAddressOf(partner, token)
  const here = address === undefined ? undefined : await connectedAt(await partner.here(), address)
  const there = here && (await connectedAt(await partner.there(), here.peer))
  return { token, here, there: there?.peer === address ? there : undefined }
}

/** Reads both contracts of every shared token whose setup is complete. */
export async function contractsOf(partner: Partner): Promise<readonly TokenContracts[]> {
  const found = await Promise.all(
    readyTokensOf(partner).map(([name]) => contractsNamed(partner, name)),
  )
  return found.filter((one) => one !== undefined)
}

/**
 * Reads each shared token's total supply on both chains together. `lost` names the tokens whose contract a chain has
 * lost.
 */
export async function suppliesOf(
  partner: Partner,
): Promise<{ readonly supplies: readonly Supply[]; readonly lost: readonly string[] }> {
  const all = await contractsOf(partner)
  return {
    supplies: all.flatMap(({ token, here, there }) =>
      here && there ? supplyOf(token, [here, there]) : [],
    ),
    lost: all.flatMap(({ token, there }) => (there === undefined ? token : [])),
  }
}

export async function amountOf(
  token: Contract,
  name: string,
  ...args: readonly string[]
): Promise<bigint> {
  const [amount] = await token.call(name, ...args)
  return typeof amount === 'bigint' ? amount : 0n
}
