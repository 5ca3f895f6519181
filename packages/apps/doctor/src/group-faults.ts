/**
 * Names the defective transactions and the slow sealers that a running node knows of.
 * @module
 */
import { recordOf } from '@bcos-ts/common/internal'
import { getGroupFaults } from '@bcos-ts/protocol/internal/methods'
import { type Finding, warning } from './finding.ts'
import { say } from './messages.ts'
import { type Ask, listOf, numberOf, textOf } from './node-rpc.ts'

/** Older ones of a flood add nothing that an operator could act on, and the log has all of them. */
const TRANSACTIONS_MAX = 5

/** For each defect: the codes of its description and of its remedy. */
const DEFECTS = {
  differentResults: ['defectResults', 'defectResultsRemedy'],
  exception: ['defectException', 'defectExceptionRemedy'],
  timeout: ['defectTimeout', 'defectTimeoutRemedy'],
} as const

/** One warning for each fault. The group goes on beside all of them, so none is an error of this node. */
export async function checkFaults(
  group: number,
  ask: Ask,
  nameOf: (nodeId: string) => string,
): Promise<Finding[]> {
  const faults = recordOf((await ask(getGroupFaults.name, [group])).result)
  const transactions = listOf(faults['defectiveTransactions']).slice(0, TRANSACTIONS_MAX)
  return [
    ...transactions.map((one) => findingOf(one, group)),
    ...listOf(faults['slowSealers']).map((one) =>
      warning(
        say('groupSlowSealer', { group }),
        say('sealerSlow', { sealer: nameOf(textOf(recordOf(one)['nodeId']) ?? '') }),
        say('sealerSlowRemedy'),
      ),
    ),
  ]
}

/** Whether the node names itself as slow because of its writes. That explains why it lacks blocks, or knows no leader. */
export async function hasSlowStorage(group: number, ask: Ask, nodeId: string): Promise<boolean> {
  const faults = recordOf((await ask(getGroupFaults.name, [group])).result)
  const own = listOf(faults['slowSealers'])
    .map(recordOf)
    .find((one) => one['nodeId'] === nodeId)
  return own?.['cause'] === 'votes' || own?.['cause'] === 'commits'
}

function findingOf(transaction: unknown, group: number): Finding {
  const { hash, contract, selector, defect, isDropped, agoMs } = recordOf(transaction)
  const [detail, remedy] =
    Object.entries(DEFECTS).find(([one]) => one === defect)?.[1] ?? DEFECTS.exception
  const check = say(isDropped === true ? 'groupDropped' : 'groupSetAside', { group })
  const values = {
    hash: String(hash),
    contract: textOf(contract) ?? '—',
    selector: String(selector),
    minutes: Math.floor((numberOf(agoMs) ?? 0) / 60_000),
  }
  return warning(check, say(detail, values), say(remedy))
}
