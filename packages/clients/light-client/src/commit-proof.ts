import { fromHex, toHex } from '@bcos-ts/common'
import type { BlockHeader, CryptoSuite } from '@bcos-ts/protocol'
import { isCommitProof, quorumOf } from '@bcos-ts/protocol/internal/quorum'

/**
 * Whether a quorum of the sealers that a verified header lists has voted to commit it. The key of a vote identifies its
 * sealer: in rPBFT, the index belongs to the list of all sealers, which headers do not contain.
 */
export function provesCommit(
  proof: Uint8Array,
  { number: height, sealerList }: BlockHeader,
  hash: Uint8Array,
  suite: CryptoSuite,
): boolean {
  return isCommitProof(
    proof,
    { height, hash: toHex(hash) },
    {
      quorum: quorumOf(sealerList.length),
      suite,
      signerOf({ signature }) {
        const key = suite.recover(signature, hash)
        const id = key && toHex(key)
        if (id !== undefined && sealerList.includes(id)) return id
        // Nodes ignore the key at the end of an SM2 signature, so they may store a valid vote with another one.
        return sealerList.find((sealer) => suite.verify(signature, hash, fromHex(sealer)))
      },
    },
  )
}
