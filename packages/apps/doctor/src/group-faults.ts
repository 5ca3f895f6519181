/**
 * Names the defective transactions and the slow sealers that a running node knows of.
 * @module
 */
import { isJsonObject } from '@bcos-ts/protocol/internal/json'
import { getGroupFaults, hasShape, type ResultOf } from '@bcos-ts/protocol/internal/methods'
import { type Finding, type Text, warning } from './finding.ts'
import { say } from './messages.ts'
import type { Ask } from './node-rpc.ts'

type Faults = ResultOf<typeof getGroupFaults>

/** Older ones of a flood add nothing that an operator could act on, and the log has all of them. */
const TRANSACTIONS_MAX = 5

/** For each defect: the codes of its description and of its remedy. */
const DEFECTS = {
  differentResults: ['defectResults', 'defectResultsRemedy'],
  exception: ['defectException', 'defectExceptionRemedy'],
  timeout: ['defectTimeout', 'defectTimeoutRemedy'],
} as const

/** A node of another release gives no such answer. */
const isFaults = (answer: unknown): answer is Faults =>
  isJsonObject(answer) && hasShape(answer, getGroupFaults.result)

/** One warning for each fault. The group goes on beside all of them, so none is an error of this node. */
export async function checkFaults(
  group: number,
  ask: Ask,
  nameOf: (nodeId: string) => string,
): Promise<Finding[]> {
  const { result } = await ask(getGroupFaults.name, [group])
  if (!isFaults(result)) return []
  const transactions = result.defectiveTransactions.slice(0, TRANSACTIONS_MAX)
  return [
    ...transactions.map((one) => findingOf(one, group)),
    ...result.slowSealers.map(({ nodeId }) =>
      warning(
        say('groupSlowSealer', { group }),
        say('sealerSlow', { sealer: nameOf(nodeId) }),
        say('sealerSlowRemedy'),
      ),
    ),
  ]
}

function findingOf(transaction: Faults['defectiveTransactions'][number], group: number): Finding {
  const { hash, contract, selector, defect, isDropped, agoMs } = transaction
  const [detail, remedy] =
    Object.entries(DEFECTS).find(([one]) => one === defect)?.[1] ?? DEFECTS.exception
  const check: Text = say(isDropped ? 'groupDropped' : 'groupSetAside', { group })
  const values = { hash, contract: contract ?? '—', selector, minutes: Math.floor(agoMs / 60_000) }
  return warning(check, say(detail, values), say(remedy))
}
