import { Recovery } from '@bcos-ts/alliance/agent'
/**
 * During a recovery, asks other members what the alliance log says about this organisation. Only the root key is
 * needed.
 * @module
 */
import { isHost } from '@bcos-ts/alliance/internal'
import { isBcosError, sleep, systemTimers } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { MEMBER_FOLDER, UsageError } from '@bcos-ts/shell/internal'
import { USUAL_PORTS } from '../create/choose-ports.ts'
import { contentOf, type OrganisationParts } from '../create/create-organisation.ts'
import { planOrganisation } from '../create/plan-organisation.ts'
import { nodeCredentials } from '../keys/node-credentials.ts'
import { targetOf } from '../own-address.ts'

/** How often to check that the node is offline. Other members need some seconds to notice that it has stopped. */
const OFFLINE_ATTEMPTS = 20
/** More attempts after this command has stopped the node itself, because giving up would then leave the node down. */
const ATTEMPTS_AFTER_STOP = 60
const OFFLINE_PAUSE_MS = 1000

/**
 * A placeholder for `origin` in the settings of a recovered organisation. Its agent starts as a member, and never reads
 * it.
 */
export const ORIGIN = { kind: 'founder', title: 'alliance', approvals: 'majority' } as const

export type Membership = Awaited<ReturnType<Recovery['read']>>

export interface BlockOfMember {
  readonly from: string
  readonly hash: string
  /** The number of that member's latest block in the group. */
  readonly height: number
}

/** The combined answer of the members that could be reached, with methods for further questions to them. */
export interface MembersAnswer {
  /** The address of the member with the longest log. */
  readonly from: string
  readonly found: Membership
  /** Throws `ALLIANCE_REFUSED` if one of these members is still connected to this organisation's node. */
  assertOffline(): Promise<void>
  /** Like `assertOffline`, but waits longer. Use it after this command has stopped the node. */
  untilOffline(): Promise<void>
  /** Asks each of these members for the hash of a block. Members that lack the block are left out. */
  blockHashes(group: number, number: number): Promise<readonly BlockOfMember[]>
}

/**
 * Returns a function that connects to a member for a recovery. It uses a throwaway certificate, because TLS needs one.
 * The root key's signature is what proves who is asking.
 */
export async function connectorOf(
  keys: EcKeyPair,
  { command, clock }: OrganisationParts,
): Promise<(from: string) => Recovery> {
  const isGuomi = keys.curve === 'sm2'
  const settings = {
    name: 'recovery',
    host: '127.0.0.1',
    isLocalHost: false,
    ports: USUAL_PORTS,
    isGuomi,
    origin: ORIGIN,
  }
  const files = await planOrganisation({ settings, command, nowMs: clock.nowMs() })
  const credentials = nodeCredentials(
    (file) => contentOf(files, `${MEMBER_FOLDER.conf.path}/${file}`),
    settings,
  )
  const suite = isGuomi ? guomiSuite : standardSuite
  return (from) => {
    const target = targetOf(/:\d+$/.test(from) ? from : `${from}:${USUAL_PORTS.reception}`)
    if (!isHost(target.host) || target.port < 1 || target.port > 0xff_ff)
      throw new UsageError('--from', `"${from}" is not an address such as 10.0.0.5:30400`)
    return new Recovery({ ...target, suite, keys, credentials, clock, timers: systemTimers })
  }
}

/**
 * Asks the members at `addresses` about this organisation. Resolves with `undefined` if none is reachable. If the only
 * responses are refusals, throws one of them.
 */
export async function askMembers(
  addresses: readonly string[],
  keys: EcKeyPair,
  parts: OrganisationParts,
): Promise<MembersAnswer | undefined> {
  if (addresses.length === 0) return undefined
  parts.onProgress('asking the other members')
  const connect = await connectorOf(keys, parts)
  const ask = async <T>(from: string, question: (recovery: Recovery) => Promise<T>): Promise<T> => {
    const recovery = connect(from)
    return question(recovery).finally(() => recovery.close())
  }
  const results = await Promise.allSettled(
    [...new Set(addresses)].map(async (from) => ({
      from,
      found: await ask(from, (one) => one.read()),
    })),
  )
  const answers = results.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []))
  const [best] = answers.toSorted(
    (a, b) => (b.found.memory.entriesMin ?? 0) - (a.found.memory.entriesMin ?? 0),
  )
  if (best === undefined) {
    for (const one of results)
      if (one.status === 'rejected' && !isBcosError(one.reason, 'ALLIANCE_UNREACHABLE'))
        throw one.reason
    return undefined
  }
  const assertOffline = async (attempts: number, attempt = 1): Promise<void> => {
    try {
      await Promise.all(answers.map(({ from }) => ask(from, (one) => one.assertOffline())))
    } catch (error) {
      if (attempt === attempts || !isBcosError(error, 'ALLIANCE_REFUSED')) throw error
      if (attempt === 1) parts.onProgress('a member still sees the node online')
      await sleep(systemTimers, OFFLINE_PAUSE_MS)
      await assertOffline(attempts, attempt + 1)
    }
  }
  return {
    ...best,
    blockHashes: async (group, number) => {
      const hashes = answers.map(async ({ from }) => {
        const block = await ask(from, (one) => one.blockHash(group, number)).catch(() => undefined)
        return block === undefined ? [] : [{ from, ...block }]
      })
      return (await Promise.all(hashes)).flat()
    },
    assertOffline: () => assertOffline(OFFLINE_ATTEMPTS),
    untilOffline: () => assertOffline(ATTEMPTS_AFTER_STOP),
  }
}
