import { isBcosError } from '@bcos-ts/common'
import * as declared from '@bcos-ts/protocol/internal/methods'
import { memberGroupOf, type Method } from '../method.ts'
import { parseHash } from '../params.ts'
import { implement } from './added.ts'

/**
 * Executes a transaction again: `{ call, rows }`, with the frames of geth's `callTracer` and the changed rows of
 * applications' tables. `{ oldestBlock }` when the state before its block is gone. `null` for an unknown transaction.
 */
export const getTransactionTrace: Method = implement(
  declared.getTransactionTrace,
  async (call, [groupId, hash]) => {
    const { chain, inspector } = memberGroupOf(call, groupId)
    const mined = chain.transaction(parseHash(hash))
    if (mined === undefined) return null
    if (inspector === undefined) return { oldestBlock: chain.height() + 1 }
    try {
      const tracer = { name: 'callTracer', withRows: true } as const
      const ofClient = inspector.forClient(call.caller.client ?? '')
      const traces = await ofClient.traceBlock(mined.blockNumber, tracer, mined.index)
      const { rows = [], ...frame } = traces.at(-1) ?? {}
      return { call: frame, rows }
    } catch (error) {
      if (!isBcosError(error, 'EXECUTOR_NO_HISTORY')) throw error
      return { oldestBlock: inspector.oldestBlock() + 1 }
    }
  },
)
