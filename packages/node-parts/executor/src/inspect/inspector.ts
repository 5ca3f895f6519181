import { isBcosError } from '@bcos-ts/common'
import type { BlockStore, Simulation, StateInspector } from '@bcos-ts/protocol/internal/ports'
import { NoHistoryError } from '../errors.ts'
import { inspect, type Inspection, type InspectionResult } from './inspect.ts'
import type { InspectionSource } from './source.ts'

/**
 * What an inspector, which simulates and traces transactions on past states, needs: a chain, and a
 * source of those states.
 */
export interface InspectorInit {
  readonly chain: Pick<BlockStore, 'height' | 'header' | 'encodedBlock'>
  readonly source: InspectionSource
  /** The oldest block whose state `source` can provide. */
  readonly oldestBlock: () => number
  /**
   * Runs one request to read, simulate or trace, for example on a worker thread.
   * @default runs on the calling thread, with the deadline of `source`
   */
  readonly run?: (job: Inspection, client?: string) => InspectionResult | Promise<InspectionResult>
}

/** Creates an inspector, which reads, simulates and traces on the state after any block that `source` can provide. */
export function createInspector(init: InspectorInit): StateInspector {
  const { chain, source, run = (job) => inspect(job, source) } = init
  /**
   * The highest block whose record in the state history was found damaged. The states before it
   * cannot be rebuilt.
   */
  let damaged = 0
  const oldestBlock = (): number => Math.min(chain.height(), Math.max(init.oldestBlock(), damaged))
  const unknown = (block: number) => new NoHistoryError(block, oldestBlock(), chain.height())
  const assertKnown = (block: number): void => {
    if (!(block >= oldestBlock() && block <= chain.height())) throw unknown(block)
  }
  const explained = (error: unknown, block: number): unknown => {
    if (!isBcosError(error, 'STORAGE_HISTORY_GAP')) return error
    damaged = Math.max(damaged, Number(error.details['block']))
    return unknown(block)
  }
  const askFor =
    (client?: string) =>
    async <TJob extends Inspection>(job: TJob): Promise<InspectionResult<TJob['type']>> => {
      assertKnown(job.block)
      try {
        // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- each type of job has its result
        return (await run(job, client)) as InspectionResult<TJob['type']>
      } catch (error) {
        throw explained(error, job.block)
      }
    }
  const simulated = <T extends Pick<Simulation, 'block'>>(simulation: T) => {
    const { block } = simulation
    assertKnown(block)
    const { number, timestamp, gasLimit, sealer, sealerList } = chain.header(block)!
    return { block, simulation, header: { number, timestamp, gasLimit, sealer, sealerList } }
  }
  const toReplay = (number: number): Uint8Array => {
    assertKnown(number - 1)
    const encoded = chain.encodedBlock(number)
    if (encoded === undefined) throw unknown(number)
    return encoded
  }
  const asking = (ask: ReturnType<typeof askFor>): StateInspector => ({
    forClient: (client) => asking(askFor(client)),
    oldestBlock,
    account: (address, block) => ask({ type: 'account', address, block }),
    storage: (address, slot, block) => ask({ type: 'storage', address, slot, block }),
    simulate: async (one) => ask({ type: 'simulate', ...simulated(one) }),
    simulateBlocks: async (series) => {
      const { block, header } = simulated(series)
      return ask({ type: 'simulateBlocks', block, header, series })
    },
    estimateGas: async (one) => ask({ type: 'estimateGas', ...simulated(one) }),
    createAccessList: async (one) => ask({ type: 'createAccessList', ...simulated(one) }),
    traceCall: async (one, tracer, position) => {
      const job = { type: 'traceCall', tracer, ...simulated(one) } as const
      if (position === undefined) return ask(job)
      return ask({
        ...job,
        block: one.block - 1,
        within: { encoded: toReplay(one.block), position },
      })
    },
    traceBlock: async (number, tracer, only) => {
      if (number === 0) return []
      return ask({ type: 'traceBlock', block: number - 1, encoded: toReplay(number), tracer, only })
    },
  })
  return asking(askFor())
}
