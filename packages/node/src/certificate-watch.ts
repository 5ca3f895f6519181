import {
  type Clock,
  every,
  isBcosError,
  type Logger,
  type Startable,
  type Timers,
} from '@bcos-ts/common'
import {
  type Certificate,
  certificatesFromPem,
  nameText,
} from '@bcos-ts/crypto/internal/certificate'
import type { CertificateSet, NodeFiles } from './node-files.ts'

const DAY_MS = 86_400_000
/** How long before a certificate expires the warnings begin. It allows an agency several weeks to sign a new one. */
const NOTICE_MS = 30 * DAY_MS

export interface CertificateWatchParts {
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
}

/** Logs warnings about certificates that expire soon, at the start and every day. */
export function certificateWatch(
  files: Pick<NodeFiles, 'node' | 'channel'>,
  { clock, timers, logger }: CertificateWatchParts,
): Startable {
  const check = (): void => {
    // Read each time, because certificates can be replaced while the node runs.
    const certificates = [...new Set([files.node, files.channel])].flatMap(certificatesOf)
    for (const { subject, notAfterMs } of certificates) {
      const leftMs = notAfterMs - clock.nowMs()
      if (leftMs > NOTICE_MS) continue
      const day = new Date(notAfterMs).toISOString().slice(0, 10)
      logger.warn(leftMs > 0 ? 'A certificate expires soon' : 'A certificate has expired', {
        subject: nameText(subject),
        day,
        remedy: 'bcos-ts cert renew',
      })
    }
  }
  let stop: (() => void) | undefined
  return {
    start: () => {
      check()
      stop = every(timers, DAY_MS, check)
    },
    stop: () => stop?.(),
  }
}

function certificatesOf({ certificate, ca }: CertificateSet): readonly Certificate[] {
  try {
    return [...certificatesFromPem(certificate), ...certificatesFromPem(ca)]
  } catch (error) {
    if (!isBcosError(error)) throw error
    // Invalid certificates cause an error elsewhere during the start.
    return []
  }
}
