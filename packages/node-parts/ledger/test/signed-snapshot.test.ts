/** A member changes each part of the headers and blocks that lead to a snapshot. A new node learns the true sealers, or refuses. */
import { toHex } from '@bcos-ts/common'
import { keepsFields, uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import {
  membershipChange,
  mine,
  openTestChain,
  suite,
  testNodes,
} from '@bcos-ts/fixtures/ledger/chain-kit'
import { type Block, encodeHeader, hashHeader } from '@bcos-ts/protocol/internal'
import { expect, it } from 'vitest'
import { assertSigned } from '../src/chain/sealer-check.ts'
import { encodeHeaderPiece, HeaderChain } from '../src/sync/snapshot/header-chain.ts'

it('takes no changed header or list of sealers, whichever last hash the member names', async () => {
  const nodes = testNodes(5)
  const chain = await openTestChain(nodes.slice(0, 4))
  const blocks: Block[] = []
  for (const transactions of [[membershipChange(nodes[4]!.id, 'sealer')], []]) {
    await mine(chain, nodes, transactions)
    blocks.push(chain.store.block(blocks.length + 1)!)
  }
  const genesis = {
    hash: chain.store.genesisHash(),
    sealers: nodes.slice(0, 4).map(({ id }) => id),
  }
  const found = await uncoveredAlterations({
    message: blocks.map(({ header, signatures }) => ({ header, signatures })),
    // The start of the true chain is an older snapshot, which is true too.
    isTried: (name) => keepsFields(name) && !/^(?:empty|without item)/.test(name),
    receive: (given) => {
      const headers = new HeaderChain(genesis, suite)
      headers.add(encodeHeaderPiece(given.map(({ header }) => encodeHeader(header))))
      const hash = toHex(hashHeader(given.at(-1)!.header, suite))
      const { sealers, proofs } = headers.finish({ height: given.length, hash, digest: '' })
      for (const proof of proofs) assertSigned(proof, given[proof.number - 1]!.signatures, suite)
      return { hash, sealers }
    },
  })
  expect(found).toEqual([])
})
