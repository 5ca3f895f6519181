/**
 * Shows what the service of an issuer has found on its links between groups.
 * @module
 */
import { readLinkAlarms } from '@bcos-ts/shell/internal'
import { type Finding, warning, wrong } from './finding.ts'
import { say } from './messages.ts'

/** A restore can lose thousands of transfers, and `bcos-ts transfers` names them all. */
const FINDINGS_MAX = 20

export function checkLinks(folder: string): readonly Finding[] {
  return readLinkAlarms(folder)
    .slice(0, FINDINGS_MAX)
    .map(({ kind, group, otherGroup, asset, transfer = '', count = 1 }) => {
      const check = say('linkCheck', { asset, group, otherGroup })
      if (kind === 'overdue')
        return warning(
          check,
          say('transfersOverdue', { count: String(count), transfer }),
          say('transfersOverdueRemedy', { group }),
        )
      if (kind === 'lowStock')
        return warning(check, say('stockLow', { group }), say('stockLowRemedy', { asset, group }))
      return wrong(
        check,
        say(kind, { otherGroup, transfer }),
        say(`${kind}Remedy`, { group, otherGroup }),
      )
    })
}
