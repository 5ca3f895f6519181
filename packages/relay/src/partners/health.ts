/**
 * Whether the channel of two partners can carry a transfer.
 * @module
 */
import { systemClock } from '@bcos-ts/common'
import { ChainPort } from '../chain-port.ts'
import { problemsOf } from '../channel-problems.ts'
import { NotRepairableError, PartnerStoppedError, type RelayError } from '../errors.ts'
import { nameOf, readChannels } from '../routes.ts'
import type { Partner } from './partner.ts'

interface Obstacle {
  readonly reason: string
  readonly kind: 'away' | 'paused' | 'broken' | 'lost'
}

const KINDS: Readonly<Partial<Record<RelayError['code'], Obstacle['kind']>>> = {
  RELAY_CHAIN_AWAY: 'away',
  RELAY_CONTRADICTION: 'broken',
  RELAY_CLIENT_EXPIRED: 'broken',
}

const remedyOf = ({ name }: Partner, kind: Obstacle['kind']): string =>
  ({
    away: 'Try again when that node runs',
    paused: 'Its guardian ends the pause with "bcos-ts relay resume"',
    broken: `Both partners repair it, you with "bcos-ts relay repair ${name}"`,
    lost: 'If that node is not behind, its chain has lost the end. Link again under another name',
  })[kind]

/** The worst comes first. */
async function obstaclesOf(partner: Partner): Promise<readonly Obstacle[]> {
  const { channels } = partner.linked()
  const ports = [new ChainPort(await partner.here()), new ChainPort(await partner.there())]
  const chains = await Promise.all(ports.map(readChannels))
  const obstacles: Obstacle[] = []
  for (const [at, { port, ends }] of chains.entries()) {
    const end = ends?.find(({ channel }) => channel === channels[at])
    if (end === undefined) {
      const kind = ends === undefined ? 'away' : 'lost'
      const fact = kind === 'away' ? 'does not answer' : 'does not have its end'
      obstacles.push({ kind, reason: `the node of ${port.name} ${fact}` })
      continue
    }
    const { phase = 'open' } = (await port.stateOf(end.channel)) ?? {}
    if (phase !== 'open') {
      const kind = phase === 'paused' ? 'paused' : 'broken'
      obstacles.push({ kind, reason: `${nameOf(end)} is ${phase}` })
    }
    for (const { code, message } of await problemsOf(end, chains, systemClock.nowMs()))
      if (KINDS[code] !== undefined) obstacles.push({ kind: KINDS[code], reason: message })
  }
  const rankOf = ({ kind }: Obstacle) => ['lost', 'away', 'broken', 'paused'].indexOf(kind)
  return obstacles.toSorted((a, b) => rankOf(a) - rankOf(b))
}

/** Throws `RELAY_PARTNER_STOPPED` for an obstacle of any other kind than the `tolerated` ones. */
export async function requireWorking(
  partner: Partner,
  tolerated: readonly ('away' | 'paused')[] = [],
): Promise<void> {
  const found = (await obstaclesOf(partner)).find(
    ({ kind }) => !tolerated.some((one) => one === kind),
  )
  if (found !== undefined)
    throw new PartnerStoppedError(partner.name, `${found.reason}. ${remedyOf(partner, found.kind)}`)
}

/** Throws `RELAY_NOT_REPAIRABLE` unless both chains answer, and have their ends. */
export async function needsRepair(partner: Partner): Promise<boolean> {
  const [worst] = await obstaclesOf(partner)
  if (worst?.kind !== 'away' && worst?.kind !== 'lost') return worst?.kind === 'broken'
  const name = `${partner.member.name}/${partner.linked().channels[0]}`
  throw new NotRepairableError(name, `${worst.reason}. ${remedyOf(partner, worst.kind)}`)
}
