import { type ErrorGuide, isBcosError } from '@bcos-ts/common'
import { nodeErrorHelp } from '@bcos-ts/node'
import { relayErrorGuide } from '@bcos-ts/relay'
import { sdkErrorGuide } from '@bcos-ts/sdk'
import { secureLinkErrorGuide } from '@bcos-ts/secure-link'
import { cliErrorGuide } from '@bcos-ts/shell'

/** Result of one check. */
export interface Finding {
  /** The checked item, such as `peer 127.0.0.1:30301`. */
  readonly check: string
  /** `skipped`: the check was not possible because of another problem. */
  readonly state: 'ok' | 'warning' | 'wrong' | 'skipped'
  readonly detail: string
  /** Recommended action, if any. */
  readonly remedy?: string
}

export function ok(check: string, detail: string): Finding {
  return { check, state: 'ok', detail }
}

export function wrong(check: string, detail: string, remedy: string): Finding {
  return { check, state: 'wrong', detail, remedy }
}

export function warning(check: string, detail: string, remedy: string): Finding {
  return { check, state: 'warning', detail, remedy }
}

export function skipped(check: string, detail: string): Finding {
  return { check, state: 'skipped', detail }
}

/** Converts a typed error to a result with the remedy of its help text. Other errors are rethrown. */
export function failed(check: string, error: unknown): Finding {
  if (!isBcosError(error)) throw error
  const guides: Readonly<Record<string, ErrorGuide>> = {
    ...secureLinkErrorGuide,
    ...sdkErrorGuide,
    ...relayErrorGuide,
    ...cliErrorGuide,
  }
  const help = guides[error.code] ?? nodeErrorHelp.find(({ code }) => code === error.code)
  return wrong(check, `${error.message} (${error.code})`, help?.remedy ?? 'See the message.')
}
