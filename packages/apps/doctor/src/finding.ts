import { type ErrorGuide, isBcosError } from '@bcos-ts/common'
import { nodeErrorHelp } from '@bcos-ts/node/internal'
import { relayErrorGuide } from '@bcos-ts/relay/internal'
import { sdkErrorGuide } from '@bcos-ts/sdk/internal'
import { secureLinkErrorGuide } from '@bcos-ts/secure-link/internal'
import { cliErrorGuide } from '@bcos-ts/shell/internal'
import { type Message, MESSAGES, say } from './messages.ts'

/** Result of one check. */
export interface Finding {
  /** The checked item, such as `peer 127.0.0.1:30301`. */
  readonly check: string
  /** `skipped`: the check was not possible because of another problem. */
  readonly state: 'ok' | 'warning' | 'wrong' | 'skipped'
  readonly detail: string
  /** Recommended action, if any. */
  readonly remedy?: string
  /** The codes and values of the three texts, for translations. A text from another package has none. */
  readonly messages?: {
    readonly check?: Message
    readonly detail?: Message
    readonly remedy?: Message
  }
}

export type Text = string | Message

export function ok(check: Text, detail: Text): Finding {
  return findingOf('ok', check, detail)
}

export function wrong(check: Text, detail: Text, remedy: Text): Finding {
  return findingOf('wrong', check, detail, remedy)
}

export function warning(check: Text, detail: Text, remedy: Text): Finding {
  return findingOf('warning', check, detail, remedy)
}

export function skipped(check: Text, detail: Text): Finding {
  return findingOf('skipped', check, detail)
}

function findingOf(state: Finding['state'], check: Text, detail: Text, remedy?: Text): Finding {
  return {
    check: englishOf(check),
    state,
    detail: englishOf(detail),
    ...(remedy !== undefined && { remedy: englishOf(remedy) }),
    messages: {
      ...(typeof check === 'object' && { check }),
      ...(typeof detail === 'object' && { detail }),
      ...(typeof remedy === 'object' && { remedy }),
    },
  }
}

function englishOf(text: Text): string {
  if (typeof text === 'string') return text
  return MESSAGES[text.code].replaceAll(/\{(\w+)\}/g, (_, name: string) => text.values[name] ?? '')
}

/** Converts a typed error to a result with the remedy of its help text. Other errors are rethrown. */
export function failed(check: Text, error: unknown): Finding {
  if (!isBcosError(error)) throw error
  const guides: Readonly<Record<string, ErrorGuide>> = {
    ...secureLinkErrorGuide,
    ...sdkErrorGuide,
    ...relayErrorGuide,
    ...cliErrorGuide,
  }
  const help = guides[error.code] ?? nodeErrorHelp.find(({ code }) => code === error.code)
  const { code, message } = error
  const advice = help?.remedy ?? 'See the message.'
  return wrong(check, say('error', { message, code }), say('errorRemedy', { advice, code }))
}
