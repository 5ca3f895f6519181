/**
 * Logs the transactions that the safe rules have refused, with their remedy, because several SDKs of 2.x do not show the reason.
 * @module
 */
import { createThrottle, type Logger, type Startable } from '@bcos-ts/common/internal'
import type { Block, CryptoSuite } from '@bcos-ts/protocol'
import { decodeErrorText } from '@bcos-ts/protocol/internal/abi'
import { WAY_ON } from '@bcos-ts/protocol/internal/groups'
import type { BlockStore } from '@bcos-ts/protocol/ports'

const PERIOD_MS = 1000
/** The text of a refusal is shorter. A contract can fail with any text. */
const OUTPUT_BYTES_MAX = 1024

/** Logs at most one refusal a second, until it is stopped. */
export function logRefusals(
  chain: Pick<BlockStore, 'onCommit'>,
  { suite, logger }: { readonly suite: CryptoSuite; readonly logger: Logger },
): Startable {
  const mayLog = createThrottle(PERIOD_MS)
  const inspect = ({ receipts, transactions }: Block): void => {
    for (let index = 0; index < receipts.length; index++) {
      const { status, output } = receipts[index]!
      if (status === 0 || output.length > OUTPUT_BYTES_MAX) continue
      const reason = decodeErrorText(output, suite)
      if (reason?.includes(WAY_ON) !== true) continue
      if (mayLog())
        logger.info('A transaction has failed', { hash: transactions[index]?.hashText, reason })
      return
    }
  }
  const unsubscribe = chain.onCommit(({ block }) => inspect(block))
  return { start: async () => {}, stop: async () => unsubscribe() }
}
