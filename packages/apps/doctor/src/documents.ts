import { isBcosError, recordOf } from '@bcos-ts/common/internal'
import { type Finding, ok, skipped, warning, wrong } from './finding.ts'
import { say } from './messages.ts'
import { listOf, numberOf, type RunningNodeView, textOf } from './node-rpc.ts'

/** Lets the node read the documents of each group that has the extension. */
export async function checkDocuments(
  groups: readonly { readonly genesis: { readonly groupId: number } }[],
  { ask }: Pick<RunningNodeView, 'ask'>,
): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const { genesis } of groups) {
    const group = genesis.groupId
    try {
      const { result } = await ask('checkDocuments', [group])
      if (result !== undefined) findings.push(...findingsOf(group, recordOf(result)))
    } catch (error) {
      // A healthy node can need long to read many documents.
      if (!isBcosError(error, 'CLI_PROBE_FAILED')) throw error
      findings.push(skipped(say('groupDocuments', { group }), say('notReported')))
    }
  }
  return findings
}

function findingsOf(group: number, answer: Readonly<Record<string, unknown>>): readonly Finding[] {
  const check = say('groupDocuments', { group })
  const fault = textOf(answer['fault'])
  const found =
    fault === undefined
      ? []
      : [wrong(check, say('documentsFault', { reason: fault }), say('documentsFaultRemedy'))]
  for (const [list, detail, remedy] of [
    ['damaged', 'documentsDamaged', 'documentsRemedy'],
    ['missing', 'documentsMissing', 'documentsRemedy'],
    ['undelivered', 'documentsUndelivered', 'documentsUndeliveredRemedy'],
    ['unreleased', 'documentsUnreleased', 'documentsUnreleasedRemedy'],
    ['stranded', 'documentsStranded', 'documentsStrandedRemedy'],
  ] as const) {
    const ids = listOf(answer[list])
    if (ids.length > 0)
      found.push(
        warning(check, say(detail, { count: ids.length, id: `0x${textOf(ids[0])}` }), say(remedy)),
      )
  }
  const unread = numberOf(answer['unread']) ?? 0
  if (unread > 0)
    found.push(
      warning(check, say('documentsUnread', { count: unread }), say('documentsUnreadRemedy')),
    )
  const counts = { count: numberOf(answer['held']) ?? 0, checked: numberOf(answer['checked']) ?? 0 }
  return found.length > 0 ? found : [ok(check, say('documentsIntact', counts))]
}
