/**
 * Says whether the other members could replace an organisation without its consent, and whether it can give that consent.
 * @module
 */
import type { ConsentView } from '@bcos-ts/alliance/internal'
import { type Finding, ok, warning } from './finding.ts'
import { say } from './messages.ts'

const CHECK = say('consentCheck')

/** `ownKey` is the recovery key in the present recovery file of the organisation. */
export function checkConsent(
  folder: string,
  consent: ConsentView,
  ownKey: string | undefined,
): Finding {
  const problem = problemOfRules(consent) ?? problemOfMandate(folder, consent, ownKey)
  if (problem !== undefined) return problem
  if (consent.isBeingReplaced === true)
    return warning(CHECK, say('consentIsAsked'), say('consentIsAskedRemedy'))
  const { recoveryKey, trustee, groupsBehind } = consent
  if (groupsBehind.length > 0) {
    return warning(
      CHECK,
      `these groups lack the present recovery key, trustee or nodes of this organisation, or do not answer: ${groupsBehind.join(', ')}`,
      'Repeat this in a minute. If it stays, see "bcos-ts group list", and keep no assets in these groups.',
    )
  }
  if (trustee?.isChosen === false) return unchosenTrustee(folder, trustee.name, recoveryKey)
  if (trustee === undefined) return ok(CHECK, say('consentByFile'))
  const byFile = recoveryKey === undefined ? '' : 'the recovery file or '
  return ok(CHECK, `only ${byFile}the trustee ${trustee.name} gives it`)
}

/** It is no warning, because that would fail every member whose stored trustee was never confirmed. */
function unchosenTrustee(folder: string, name: string, recoveryKey: string | undefined): Finding {
  const other = recoveryKey === undefined ? 'make a recovery file' : 'remove it'
  return ok(
    CHECK,
    `${name} can give it as the trustee, and you have not confirmed that; confirm it with "bcos-ts approve --folder ${folder}", or ${other}`,
  )
}

function problemOfRules(consent: ConsentView): Finding | undefined {
  const { obstacle, groupsWithoutRule: groups } = consent
  if (obstacle !== undefined)
    return warning(CHECK, say('consentNotNeeded'), `To change that, ${obstacle}.`)
  if (groups.length === 0) return undefined
  return warning(
    CHECK,
    say('consentWithoutRule', { groups: groups.join(', ') }),
    say('consentWithoutRuleRemedy', { group: groups[0] }),
  )
}

function problemOfMandate(
  folder: string,
  { recoveryKey, trustee, waiting }: ConsentView,
  ownKey: string | undefined,
): Finding | undefined {
  const name = `bcos-ts alliance trustee NAME --folder ${folder}`
  const show = `"bcos-ts alliance trustee --folder ${folder}" shows the next step.`
  if (recoveryKey === undefined && trustee === undefined) {
    return warning(
      CHECK,
      say('consentByNobody'),
      ownKey === undefined
        ? say('consentByNobodyRemedy', { folder, name })
        : say('consentAwaitsPartners'),
    )
  }
  const still = trustee === undefined ? '' : `; the trustee ${trustee.name} can give it`
  if (ownKey !== undefined && ownKey !== recoveryKey)
    return warning(CHECK, `the present recovery file cannot give it yet${still}`, show)
  if (waiting !== undefined)
    return warning(CHECK, `a change of the recovery key or the trustee waits${still}`, show)
  if (ownKey === undefined && recoveryKey !== undefined) {
    return warning(
      CHECK,
      `a recovery file that this folder does not know can give it${still}`,
      `bcos-ts alliance backup --backup-to DIR --folder ${folder}`,
    )
  }
  if (trustee?.isMember !== false) return undefined
  return warning(
    CHECK,
    `the key of the trustee ${trustee.name} is no member any more, and can still give it`,
    name,
  )
}
