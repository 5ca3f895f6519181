/**
 * The part of the service that the agent of a member runs. It is no part of the public interface.
 * @module
 */
import { every, type Logger, messageOf, type Startable, systemTimers } from '@bcos-ts/common'
import { localTransport } from '@bcos-ts/sdk/internal'
import { localTokenOf } from '@bcos-ts/shell/internal'
import { Connection } from './business/connection.ts'
import { prepareMember, publishViewingKeys } from './business/new-assets.ts'
import { Tidying } from './business/tidying.ts'
import type { ServiceInit } from './host.ts'

const PERIOD_MS = 2000
/** Roles and labels change in group 1, without a block in the group that they concern. */
const RECHECK_MS = 30_000

/** Opens the account of the member in each new asset, so that it can be paid while no console of it runs. It also tidies its accounts. */
export function accountOpener(init: ServiceInit, logger: Logger): Startable {
  const connection = new Connection(init, 'http')
  const node = localTransport({ url: init.nodeUrl, getToken: localTokenOf(init.nodeFolder) })
  const seen = new Map<
    number,
    {
      height?: number
      dueMs: number
      problem?: string
      tidying?: Tidying
      readonly done: Set<string>
    }
  >()
  const mayWrite = (number: number) => async () =>
    (await connection.hostedGroups()).some((one) => one.number === number && one.mayWrite)
  const tidy = async (number: number): Promise<void> => {
    await seen
      .get(number)
      ?.tidying?.run(mayWrite(number))
      .catch((error: unknown) =>
        logger.warn(
          `group ${number}: expired offers or income are not tidied yet: ${messageOf(error)}`,
        ),
      )
  }
  const look = async (number: number): Promise<void> => {
    const state = seen.get(number) ?? { dueMs: 0, done: new Set<string>() }
    seen.set(number, state)
    try {
      const group = await connection.group(number)
      state.tidying ??= new Tidying(group)
      const isDue = group.clock.nowMs() >= state.dueMs
      if (!isDue && (await group.client.getBlockNumber()) === state.height) return
      const { indexedBlock } = await group.client.index.status()
      // The members must be at least as new as the blocks.
      connection.refresh()
      await prepareMember(group, state.done, mayWrite(number))
      await publishViewingKeys(group, state.done)
      state.height = indexedBlock
      state.dueMs = group.clock.nowMs() + RECHECK_MS
    } catch (error) {
      const problem = `group ${number}: accounts in new assets are not opened yet: ${messageOf(error)}`
      const hasAnswered = state.height !== undefined || state.done.size > 0
      if (problem !== state.problem && hasAnswered) logger.warn(problem)
      state.problem = problem
    }
  }
  let running: Promise<void> | undefined
  let cancel: (() => void) | undefined
  const lookAtAll = async (): Promise<void> => {
    // The agent reports a node that does not answer.
    const groups: unknown = await node.request('getGroupList', []).catch(() => [])
    for (const number of Array.isArray(groups) ? groups.map(Number) : [])
      if (number > 1) await look(number).then(() => tidy(number))
    running = undefined
  }
  return {
    start: () => {
      cancel = every(systemTimers, PERIOD_MS, () => void (running ??= lookAtAll()))
    },
    stop: async () => {
      cancel?.()
      await Promise.all([connection.close(), node.close()])
    },
  }
}
