/**
 * The service words its causes in English. The frequent ones have a translation.
 * @module
 */
import { type Causes, translatedCause } from '../../state/causes.ts'
import { COMMAND_USER } from '../../state/session.ts'
import { type BusinessText, useWords } from './words.ts'

const CAUSES: Causes<BusinessText> = [
  [/^the account has only (?<value>.+)/, 'causeBalance'],
  [/^(?<value>\S+) has no account in .+ yet/, 'causeNoAccount'],
  [/^no open offer has this price/, 'causeNoOffer'],
  [/^the reference names the open invoice .*? \(no\. (?<value>".*?"), /, 'causeNamedInvoice'],
  [/^the reference names invoice (?<value>\d+), which this member has repaid/, 'causeRepaid'],
  [/^other payments name receivable \d+: (?<value>.+?)\. To pay all/, 'causeInstalments'],
  [/^the rest of receivable \d+ must be less than (?<value>.+?), and/, 'causeNoRest'],
  [/^another person must approve/, 'causeOwnRequest'],
  [/^only these users decide.*?: (?<value>.+)/, 'causeNotListed'],
  [/^(?<value>.+) has declined it$/, 'causeDeclined'],
  [/^(?<value>.+) has cancelled the batch$/, 'causeCancelled'],
  [/^(?<value>.+) has replaced the batch$/, 'causeReplaced'],
  [/^Failed to fetch|^NetworkError|^Load failed/, 'causeNoAnswer'],
]

/** A page that has further causes passes its own `translation`. */
export function Cause(props: { readonly text: string; readonly translation?: string | undefined }) {
  const { b, user } = useWords()
  const { text, translation = translatedCause(text, CAUSES, b) } = props
  return (
    <p class="cause" lang={translation === undefined ? 'en' : undefined}>
      {(translation ?? text).replaceAll(COMMAND_USER, user)}
    </p>
  )
}
