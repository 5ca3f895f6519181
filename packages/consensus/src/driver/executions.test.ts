import { headerOf } from '@bcos-ts/fixtures/consensus/header'
import { type Block, ZERO_HASH } from '@bcos-ts/protocol/internal'
import { NO_TABLES } from '@bcos-ts/protocol/internal/ports'
import { createSimulatedSuite } from '@bcos-ts/testing/simulator'
import { expect, it } from 'vitest'
import { completeProposal } from '../pbft/proposal.ts'
import { Executions } from './executions.ts'

it.each([true, false])(
  'hides the receipts root of a leader from the executor; checked first: %s',
  (isChecked) => {
    const suite = createSimulatedSuite()
    const header = { ...headerOf(1, []), receiptsRoot: new Uint8Array(32).fill(1) }
    const proposal = completeProposal(
      { header, transactions: [], receipts: [], signatures: [] },
      suite,
    )
    const executor = { execute: (block: Block) => ({ block, hash: ZERO_HASH, tables: NO_TABLES }) }
    const pool = { hasCppMembers: () => false, disputedHazards: () => [] }
    const executions = new Executions({ suite, executor, pool } as never)
    if (isChecked) executions.attempt(proposal, {})
    expect(executions.take(proposal)?.block.header.receiptsRoot).toEqual(ZERO_HASH)
  },
)
