/**
 * The service words its causes in English. The frequent ones have a translation.
 * @module
 */
import { COMMAND_USER } from '../../state/session.ts'
import { type BusinessText, useWords } from './words.ts'

/** Each pattern has the name of its text. The named groups of the pattern fill that text. */
export type Causes<TName> = readonly (readonly [RegExp, TName])[]

const CAUSES: Causes<BusinessText> = [
  [/^the account has only (?<value>.+)/, 'causeBalance'],
  [/^(?<value>\S+) has no account in .+ yet/, 'causeNoAccount'],
  [/^no open offer has this price/, 'causeNoOffer'],
  [/^the reference names the open invoice .*? \(no\. (?<value>".*?"), /, 'causeNamedInvoice'],
  [/^other payments name receivable \d+: (?<value>.+?)\. To pay all/, 'causeInstalments'],
  [/^the rest of receivable \d+ must be less than (?<value>.+?), and/, 'causeNoRest'],
  [/^another person must approve/, 'causeOwnRequest'],
  [/^only these users decide.*?: (?<value>.+)/, 'causeNotListed'],
  [/^(?<value>.+) has declined it$/, 'causeDeclined'],
  [/^(?<value>.+) has cancelled the batch$/, 'causeCancelled'],
  [/^(?<value>.+) has replaced the batch$/, 'causeReplaced'],
  [/^Failed to fetch|^NetworkError|^Load failed/, 'causeNoAnswer'],
]

/** `undefined` if no pattern fits. */
export function translatedCause<TName>(
  text: string,
  causes: Causes<TName>,
  translate: (name: TName, values: Readonly<Record<string, string>>) => string,
): string | undefined {
  const found = causes.find(([pattern]) => pattern.test(text))
  return found && translate(found[1], found[0].exec(text)?.groups ?? {})
}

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
