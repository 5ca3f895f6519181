import { createLogger, createMetrics, type Metrics } from '@bcos-ts/common/internal'
import { onTestFinished } from 'vitest'
import type { RelayChain } from '../src/chain-port.ts'
import { Relay } from '../src/index.ts'

/** A relay for one test, with the error codes of its log. */
export function startRelay(chains: readonly RelayChain[]): {
  readonly codes: readonly unknown[]
  readonly metrics: Metrics
} {
  const codes: unknown[] = []
  const logger = createLogger({
    isOn: () => true,
    write: ({ fields }) => void ('code' in fields && codes.push(fields['code'])),
  })
  const [metrics, end] = [createMetrics(), new AbortController()]
  const running = new Relay({ chains, logger, metrics, pollMs: 20 }).run(end.signal)
  onTestFinished(() => {
    end.abort()
    return running
  })
  return { codes, metrics }
}
