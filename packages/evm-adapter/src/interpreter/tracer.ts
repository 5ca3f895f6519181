import { type CompleteTracer, completeTracer } from '@bcos-ts/protocol/internal/parts'
import type { VmHost } from '@bcos-ts/protocol/ports'

/** The tracer of a host with all its methods, or `undefined` when nothing is traced. */
export function tracerOf({ tracer }: Pick<VmHost, 'tracer'>): CompleteTracer | undefined {
  return tracer && completeTracer(tracer)
}
