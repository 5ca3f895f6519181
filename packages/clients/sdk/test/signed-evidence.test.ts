/** The maker of evidence changes each of its parts in turn. The verifier proves the honest facts, or refuses. */
import { uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import { recoverEachSignatureOnce } from '@bcos-ts/fixtures/sdk/known-signers'
import older from '@bcos-ts/fixtures/sdk/vectors/older-evidence.json' with { type: 'json' }
import { expect, it } from 'vitest'
import { inspectEvidence } from '../src/evidence/verify.ts'
import { verifyEvidence } from '../src/index.ts'

recoverEachSignatureOnce()

const { rotated, ethereum } = older.cases
const { sealers } = inspectEvidence(ethereum.evidence)

it.each([
  ['a trusted block and a change of the sealers', rotated.evidence, { blockHash: rotated.anchor }],
  ['trusted sealers', ethereum.evidence, { sealers, group: 2, ethereumChainId: 7002 }],
])('proves no changed fact with %s', async (_, message, anchor) => {
  const found = await uncoveredAlterations({
    message,
    // The notes prove nothing, and they are most of the file.
    isTried: (name) => !name.startsWith('unproven abis'),
    receive: (one) => {
      const { signers, suite, anchors: __, ...proven } = verifyEvidence(one, anchor)
      return { ...proven, suite: suite.name, signers: signers.toSorted() }
    },
  })
  expect(found).toEqual([])
})
