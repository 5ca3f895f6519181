import { toHex } from '@bcos-ts/common'
import { type NodeId, TX_COUNT_LIMIT_DEFAULT } from '@bcos-ts/protocol/internal'
import { consensusTimeoutMsOf, settingOf } from '@bcos-ts/protocol/internal/parts'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { type Committee, committeeOf } from '../committee.ts'
import type { Head, HeadEvent, PbftState } from '../pbft/state.ts'
import { startPbft } from '../pbft/step.ts'

/** Chain settings for the next block. They take effect when the current block is committed. */
export interface ChainView {
  readonly head: Head
  readonly committee: Committee
  readonly consensusTimeoutMs: number
  readonly txCountLimit: number
}

/** Source of the settings for the next block. */
export interface ChainSource {
  readonly self: NodeId
  readonly chain: Pick<BlockStore, 'head' | 'headHash' | 'membership' | 'systemConfig'>
}

export const txCountLimitOf = (chain: ChainSource['chain']): number =>
  settingOf(chain, 'tx_count_limit', TX_COUNT_LIMIT_DEFAULT)

export function viewChain({ chain, self }: ChainSource): ChainView {
  return {
    head: { number: chain.head().number, hash: toHex(chain.headHash()) },
    committee: committeeOf(chain.membership(), self),
    consensusTimeoutMs: consensusTimeoutMsOf(chain),
    txCountLimit: txCountLimitOf(chain),
  }
}

/** The state of an engine that does not run. */
export function stateAtRest(host: ChainSource): PbftState {
  const { head, committee, consensusTimeoutMs } = viewChain(host)
  return startPbft({ head, committee, consensusTimeoutMs, nowMs: 0, restored: undefined }).state
}

export function headEvent(host: ChainSource, nowMs: number): HeadEvent {
  const { head, committee, consensusTimeoutMs } = viewChain(host)
  return { type: 'head', head, committee, consensusTimeoutMs, nowMs }
}
