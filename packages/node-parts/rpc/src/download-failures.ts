import type { IncomingMessage } from 'node:http'
import { isBcosError, LruMap, messageOf } from '@bcos-ts/common/internal'

/** Where a client asks why its download ended early, with the same header `Download-Id`. */
export const FAILURE_PATH = '/download-failure'
const FAILURES_KEPT = 64

/**
 * Remembers why the latest downloads ended early, so that their clients can ask. The response of a download cannot carry the reason: its
 * status has been sent, and only breaking the connection shows every client that it is incomplete.
 */
export class DownloadFailures {
  readonly #reasons = new LruMap<string, string>(FAILURES_KEPT)

  note({ headers: { 'download-id': id } }: IncomingMessage, error: unknown): void {
    const message = messageOf(error)
    // The error's code is not appended to a message that already ends with a code, which is more exact.
    const code = isBcosError(error) && !/\([A-Z_]+\)$/.test(message) ? ` (${error.code})` : ''
    if (typeof id === 'string') this.#reasons.set(id, `${message}${code}`)
  }

  reasonFor({ headers: { 'download-id': id } }: IncomingMessage): string | undefined {
    return typeof id === 'string' ? this.#reasons.get(id) : undefined
  }
}
