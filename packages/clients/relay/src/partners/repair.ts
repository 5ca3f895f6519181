/**
 * Replaces a stopped or expired channel between two partners (ADR 0057). Each partner administers the end on its own
 * chain.
 *
 * Invariant: the outcome of a message is decided only after both ends are closed. A node that shows the closing has all
 * earlier blocks, so the decision is based on every message. If the repair was started only because a node was lagging,
 * it therefore costs a day of waiting, but no tokens.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { ChainPort, type RelayChain } from '../chain-port.ts'
import { ChannelControl } from '../channel-control.ts'
import type { TrustOptions } from '../end-steps.ts'
import { NotRepairableError } from '../errors.ts'
import { dateOf, trustOf } from '../light-client-tip.ts'
import { type Decision, reconcileSenders } from '../reconcile.ts'
import { endAt } from '../routes.ts'
import { hasJustReplacedSealers } from '../sealer-changes.ts'
import { chainNamed, relayChainsIn } from '../settings/relay-file.ts'
import { needsRepair } from './health.ts'
import { openPair, stepOf } from './link.ts'
import { type Partner, type WaitOptions, waitFor } from './partner.ts'
import { isLost } from './steps.ts'
import { amountOf, contractsOf, forgetLostTokens, tokenAt } from './tokens.ts'
import { endOpenTransfers } from './transfers.ts'

const DAY_MS = 86_400_000
const VOTE = 'Your vote is counted. The other guardians of your end must vote too.'

/** The progress of a channel's repair after one run of `relay repair`. */
export interface Repair {
  /** A sentence that says what the repair is waiting for. `undefined` when the repair is complete. */
  readonly waitsFor: string | undefined
  /**
   * True if the channel was healthy and is not replaced. The repair has then only forgotten tokens whose contract this
   * member's chain has lost.
   */
  readonly keepsChannel?: boolean
  /**
   * Sentences for the user: one for each token whose contract was lost, each message on which the two chains disagree,
   * and each token transfer whose outcome no command has shown yet.
   */
  readonly findings: readonly string[]
}

/**
 * Repairs the channel to a partner as far as possible now. Calling it again resumes the repair. Throws
 * `RELAY_NOT_REPAIRABLE` if the channel needs no repair or a chain cannot be used, and `RELAY_PARTNER_DIFFERS` if the
 * partner's new end is not as expected.
 */
export async function repairChannel(partner: Partner, waiting: WaitOptions): Promise<Repair> {
  const [own] = partner.linked().channels
  const hasBegun = stepOf(partner, 'open') in partner.state.steps
  const isNeeded = hasBegun || (await needsRepair(partner))
  const forgotten = await forgetLostTokens(partner)
  if (!isNeeded) {
    if (forgotten.length > 0)
      return { waitsFor: undefined, keepsChannel: true, findings: forgotten }
    throw new NotRepairableError(
      `${partner.member.name}/${own}`,
      'it has neither stopped nor expired',
    )
  }
  const { waitsFor, findings } = await replaceChannel(partner, waiting)
  return { waitsFor, findings: [...forgotten, ...findings] }
}

async function replaceChannel(partner: Partner, waiting: WaitOptions): Promise<Repair> {
  const waitsFor = await closeEnds(partner, waiting)
  if (waitsFor !== undefined) return { waitsFor, findings: [] }
  const [own] = partner.linked().channels
  const here = await partner.here()
  const { waitsUntil = 0 } = (await new ChainPort(here).stateOf(own)) ?? {}
  return decideMessages(partner).catch((error: unknown) => {
    if (!isEarly(error)) throw error
    return { waitsFor: `Both ends are closed. Go on after ${dateOf(waitsUntil)}.`, findings: [] }
  })
}

const isEarly = (error: unknown): boolean =>
  isBcosError(error) && messageOf(error).includes('MESSENGER_WAITS')

const phaseOf = async (chain: RelayChain, channel: number) =>
  (await new ChainPort(chain).stateOf(channel))?.phase

/**
 * Opens the replacement channel, closes this member's old end, and waits for the partner to close its own. Resolves
 * with a sentence on what is still missing, or `undefined` if both old ends are closed.
 */
async function closeEnds(partner: Partner, waiting: WaitOptions): Promise<string | undefined> {
  const { name } = partner
  const [own, remote] = partner.linked().channels
  const [here, there] = [await partner.here(), await partner.there()]
  const control = new ChannelControl(here, own)
  if (
    partner.state.successors === undefined ||
    (await isLost(partner, stepOf(partner, 'connect')))
  ) {
    if ((await phaseOf(here, own)) === 'open') await control.pause()
    // Find out now what became of token transfers that were signed but not confirmed. Later, such a transfer could be sent
    // through the new channel.
    await endOpenTransfers(partner)
    // If the partner has just replaced its sealers, wait for a block that they have signed, because the new light
    // client must start from one. The partner's own repair produces such a block.
    const canFollow = await waitFor(waiting, `the next block of ${name}`, async () =>
      (await hasJustReplacedSealers(there.client)) ? undefined : true,
    )
    const successors = canFollow
      ? await openPair(partner, await trustAt(here, own), waiting)
      : 'open'
    if (successors === 'connect')
      return `${name} has begun its repair, and must repeat its command to connect its new end.`
    if (successors === 'open')
      return (await phaseOf(there, remote)) === 'open'
        ? `${name} has not begun its repair yet.`
        : `${name} has stopped its old end, and has yet to open the new one with its "relay repair".`
    await partner.save({ successors })
    await partner.member.backUp()
  }
  const [successor] = partner.state.successors ?? [own]
  if (partner.state.closedFor !== successor || (await phaseOf(here, own)) !== 'closed') {
    if (!(await control.close(successor))) return VOTE
    await partner.save({ closedFor: successor })
  }
  const isClosed = await waitFor(waiting, `${name} to close its end`, async () =>
    (await phaseOf(there, remote)) === 'closed' ? true : undefined,
  )
  return isClosed ? undefined : `${name} must repeat its command to close its old end.`
}

/** Reads the trust level and period of the channel's light client, so that its replacement gets the same. */
async function trustAt(chain: RelayChain, channel: number): Promise<TrustOptions> {
  const end = await endAt({ port: new ChainPort(chain), channel })
  const trust = end && (await trustOf(end))
  if (trust === undefined) return {}
  const trustDays = (2 * (trust.expiresAt - trust.warnsAt)) / DAY_MS
  return { trustLevel: trust.needsQuorum ? 'quorum' : 'third', trustDays }
}

/**
 * Decides for each message of the closed channel whether it counts as handled or failed. Once none is left, switches
 * the tokens to the new channel. Only messages of the tokens shared with the partner are considered, so that no other
 * contract can hold up the repair.
 */
async function decideMessages(partner: Partner): Promise<Repair> {
  const { name, state } = partner
  const [own] = partner.linked().channels
  const [here, chains] = [await partner.here(), await relayChainsIn(partner.file)]
  const tokens = await contractsOf(partner)
  const compare = () =>
    reconcileSenders(chains, { chain: here.name, channel: own }, (chain, sender) =>
      tokens.some((one) => sender === (chain === name ? one.there : one.here)?.address),
    )
  let isVoting = false
  for (const one of (await compare()).decisions.filter(({ chain }) => chain !== name))
    if (!(await decide(here, chains, one))) isVoting = true
  const { differences: findings, decisions } = await compare()
  if (isVoting) return { waitsFor: VOTE, findings }
  if (decisions.some(({ chain }) => chain !== name))
    return { waitsFor: 'Lost transfers return at the times above.', findings }
  if (decisions.length > 0) return { waitsFor: `${name} has transfers left to decide.`, findings }
  const ended = await endOpenTransfers(partner)
  for (const { here: contract } of tokens) {
    const token = contract && (await tokenAt(here, contract.address))
    if (token !== undefined && (await amountOf(token, 'channel')) === BigInt(own))
      await token.send('useSuccessor')
  }
  await partner.save({
    channels: state.successors ?? partner.linked().channels,
    successors: undefined,
    steps: ended.steps,
  })
  await partner.member.backUp()
  return { waitsFor: undefined, findings: [...findings, ...ended.outcomes] }
}

/**
 * Votes, as an administrator (guardian) of our end, on the outcome of one message of the closed channel, and tells the
 * sending contract if that is already allowed. Resolves with `false` if more guardians must vote.
 */
async function decide(
  here: RelayChain,
  chains: readonly RelayChain[],
  { channel, sequence, action }: Decision,
): Promise<boolean> {
  const control = new ChannelControl(here, channel)
  if (action === 'revoke') return control.revokeAnswer(sequence)
  if (action !== 'settle' && !(await control.decideAnswer(sequence, action === 'handled')))
    return false
  await new ChannelControl(chainNamed(chains, here.name), channel)
    .settle(sequence, chains)
    .catch((error: unknown) => {
      if (!isEarly(error)) throw error
    })
  return true
}
