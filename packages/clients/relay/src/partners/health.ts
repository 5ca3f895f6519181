/**
 * Checks the health of the channel to a partner, and turns its faults into errors with advice for the user.
 * @module
 */
import { systemClock } from '@bcos-ts/common'
import { ChainPort } from '../chain-port.ts'
import { type Fault, faultOf, isBroken, verdictOf } from '../channel-problems.ts'
import { NotRepairableError, PartnerStoppedError } from '../errors.ts'
import { readChannels } from '../routes.ts'
import type { Partner } from './partner.ts'

function adviceOf({ name }: Partner, { state, reason }: Fault): string {
  const repair = `Both partners repair it, you with "bcos-ts relay repair ${name}"`
  const remedies = {
    incomplete:
      'If that node is not behind, its chain has lost the end. Link again under another name',
    closed: repair,
    stopped: repair,
    expired: repair,
    unreachable: 'Try again when that node runs',
    paused: 'Its guardian ends the pause with "bcos-ts relay resume"',
  }
  return `${reason}. ${remedies[state]}`
}

async function faultsOf(partner: Partner): Promise<readonly Fault[]> {
  const [own] = partner.linked().channels
  const [here, there] = await Promise.all([
    partner.here().then((chain) => readChannels(new ChainPort(chain))),
    partner.there().then((chain) => readChannels(new ChainPort(chain))),
  ])
  const end = here.ends?.find(({ channel }) => channel === own)
  if (end === undefined) return [faultOf(here, own)]
  return (await verdictOf(end, [here, there], systemClock.nowMs())).faults
}

/** Throws `RELAY_PARTNER_STOPPED` unless the channel to the partner works, or all its faults are among the `tolerated` states. */
export async function requireWorking(
  partner: Partner,
  tolerated: readonly Fault['state'][] = [],
): Promise<void> {
  const found = (await faultsOf(partner)).find(({ state }) => !tolerated.includes(state))
  if (found !== undefined) throw new PartnerStoppedError(partner.name, adviceOf(partner, found))
}

/**
 * Whether the channel to the partner is closed, stopped or expired. Throws `RELAY_NOT_REPAIRABLE` if a chain is
 * unreachable or lacks its end of the channel.
 */
export async function needsRepair(partner: Partner): Promise<boolean> {
  const faults = await faultsOf(partner)
  const obstacle = faults.find(({ state }) => state === 'incomplete' || state === 'unreachable')
  if (obstacle === undefined)
    return faults.some(({ state }) => state === 'closed' || isBroken(state))
  const name = `${partner.member.name}/${partner.linked().channels[0]}`
  throw new NotRepairableError(name, adviceOf(partner, obstacle))
}
