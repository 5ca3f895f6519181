/**
 * Asks other members, with nothing but the root key, what the log says about an organisation.
 * @module
 */
import { isHost } from '@bcos-ts/alliance'
import { Recovery } from '@bcos-ts/alliance/agent'
import { isBcosError, sleep, systemTimers } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { UsageError } from '@bcos-ts/shell'
import { MEMBER_FOLDER } from '@bcos-ts/shell/internal'
import { USUAL_PORTS } from '../create/choose-ports.ts'
import { contentOf, type OrganisationParts } from '../create/create-organisation.ts'
import { planOrganisation } from '../create/plan-organisation.ts'
import { nodeCredentials } from '../keys/node-credentials.ts'
import { targetOf } from '../own-address.ts'

/** Members need some seconds to notice that a node has stopped. */
const OFFLINE_ATTEMPTS = 20
/** A refusal would leave a node down that this command has just stopped. */
const ATTEMPTS_AFTER_STOP = 60
const OFFLINE_PAUSE_MS = 1000

/** Never used, because the agent begins as a member. */
export const ORIGIN = { kind: 'founder', title: 'alliance', approvals: 'majority' } as const

export type Membership = Awaited<ReturnType<Recovery['read']>>

export interface BlockOfMember {
  readonly from: string
  readonly hash: string
  /** Of its latest block. */
  readonly height: number
}

/** What the members that have answered say. */
export interface MembersAnswer {
  /** The address of the member with the longest log. */
  readonly from: string
  readonly found: Membership
  /** Throws `ALLIANCE_REFUSED` while one of them is connected to the node. */
  assertOffline(): Promise<void>
  /** The same after this command has stopped the node, with more time for the members to notice. */
  untilOffline(): Promise<void>
  /** The hash of a block, from each of them that has it. */
  blockHashes(group: number, number: number): Promise<readonly BlockOfMember[]>
}

/** TLS needs some certificate. Only the signature of the root key proves who asks. */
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

/** Resolves with `undefined` when none of them can be reached. Throws the refusal if that is the only answer. */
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
