import { allianceErrorGuide } from '@bcos-ts/alliance/internal'
import { lightErrorGuide } from '@bcos-ts/light-client/internal'
import { type ErrorHelp, nodeErrorHelp, helpOf } from '@bcos-ts/node/internal'
import { recoveryErrorGuide } from '@bcos-ts/recovery'
import { relayErrorGuide } from '@bcos-ts/relay/internal'
import { sdkErrorGuide } from '@bcos-ts/sdk/internal'
import { httpErrorGuide, secureLinkErrorGuide } from '@bcos-ts/secure-link/internal'
import { serviceErrorGuide } from '@bcos-ts/service'
import { cliErrorGuide, editDistance } from '@bcos-ts/shell/internal'

/** All errors with a code or a number, by area. */
export const errorHelp: readonly ErrorHelp[] = [
  ...nodeErrorHelp,
  ...helpOf('Secure links', secureLinkErrorGuide),
  ...helpOf('HTTP servers', httpErrorGuide),
  ...helpOf('The client of bcos-ts', sdkErrorGuide),
  ...helpOf('Light clients', lightErrorGuide),
  ...helpOf('Messages between chains', relayErrorGuide),
  ...helpOf('Alliances', allianceErrorGuide),
  ...helpOf('The service of a member', serviceErrorGuide),
  ...helpOf('Backups and recovery', recoveryErrorGuide),
  ...helpOf('The command line', cliErrorGuide),
]

const HEX_AREAS: ReadonlySet<string> = new Set([
  'Status of a transaction',
  'Answers of group management',
])

/** The number of an error as users see it: `-40011`, `22 (0x16)`. */
export function numberText({ area, number }: ErrorHelp): string | undefined {
  if (number === undefined) return undefined
  return HEX_AREAS.has(area) ? `${number} (0x${number.toString(16)})` : String(number)
}

/** The area and number of an error: `Status of a transaction 22 (0x16), RevertInstruction`. */
export function titleOf(help: ErrorHelp): string {
  const number = numberText(help)
  const alias = help.alias === undefined ? '' : `, ${help.alias}`
  return number === undefined ? help.area : `${help.area}: ${number}${alias}`
}

/** Finds errors by code, decimal or hexadecimal number, or name. Several errors may share a number. */
export function findHelp(query: string): readonly ErrorHelp[] {
  const text = query.trim()
  if (/^(?:-?\d+|0x[0-9a-f]+)$/i.test(text)) {
    return errorHelp.filter(({ number }) => number === Number(text))
  }
  const wanted = squeezed(text)
  const exact = errorHelp.filter(({ code }) => squeezed(code) === wanted)
  if (exact.length > 0) return exact
  return errorHelp.filter((help) => namesOf(help).includes(wanted))
}

const SUGGESTIONS = 3

/** The codes that are most similar to the query. */
export function nearestCodes(query: string): readonly string[] {
  const wanted = squeezed(query)
  return errorHelp
    .map((help) => ({
      code: help.code,
      distance: Math.min(...namesOf(help).map((name) => editDistance(wanted, name))),
    }))
    .toSorted((a, b) => a.distance - b.distance)
    .slice(0, SUGGESTIONS)
    .map(({ code }) => code)
}

/** The complete code, the code without its prefix, the name in receipts, and the names of refusals. */
function namesOf({ code, alias, evidence }: ErrorHelp): readonly string[] {
  const refusals = evidence.match(/(?<=`)Transaction[A-Z]\w+/g) ?? []
  const bare = code.slice(code.indexOf('_') + 1)
  return [code, bare, ...(alias === undefined ? [] : [alias]), ...refusals].map(squeezed)
}

function squeezed(text: string): string {
  return text.toUpperCase().replaceAll(/[^A-Z0-9]/g, '')
}
