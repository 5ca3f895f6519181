import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  LIGHT_OLD_HEADER: {
    cause: 'The header is not newer than the last block that the light client has verified.',
    evidence: 'Returned by `step`, or the reason of a failed call of the contract `LightClient`.',
    remedy:
      'Nothing, if another relay was faster. Otherwise send headers after the last verified block.',
  },
  LIGHT_NOT_LINKED: {
    cause:
      'The headers do not continue the trusted chain. They belong to another chain or another group, or one of them was changed.',
    evidence: 'Returned by `step`, with the number of the first header that does not fit.',
    remedy:
      'Check the group and the trusted block. If both are right, the node that was asked is wrong or dishonest: use another one.',
  },
  LIGHT_TOO_FEW_SIGNATURES: {
    cause: 'Fewer sealers have signed the block than the chain needs for a decision.',
    evidence: 'Returned by `step`, with the number of valid signatures and the needed number.',
    remedy:
      'Ask another node for the signatures of the block. Groups with Raft do not sign their blocks and cannot be followed.',
  },
  LIGHT_SEALERS_REPLACED: {
    cause:
      'Too few of the known sealers have signed the block. The chain has replaced many sealers since the last verified block, or former sealers have signed another chain.',
    evidence:
      'Returned by `step`, with the number of known sealers that have signed, and the needed number.',
    remedy:
      'Verify a block between the two first; `ChainFollower` and the relay do this. If the chain replaced its sealers in one step, choose a new trusted block, and confirm its hash with several members of the chain.',
  },
  LIGHT_INVALID_TRUST: {
    cause: 'The trusted block cannot be the start of a light client.',
    evidence: 'Thrown at the start. The message contains the reason.',
    remedy:
      'Check the number and the hash. For rPBFT, use a block after the genesis block. Groups with Raft cannot be followed.',
  },
  LIGHT_EXPIRED: {
    cause:
      'The contract `LightClient` has seen no recent header within its period of trust, 30 days by default. The sealers that it knows may have left since.',
    evidence: 'The reason of a failed update, in the log of a relay and in `bcos-ts relay why`.',
    remedy:
      'Let the guardians of the channel run `bcos-ts relay replace-client`. Keep a relay running: it sends headers each day.',
  },
  LIGHT_NOT_FINAL: {
    cause:
      'The block is the newest one, and nothing proves yet that the group has committed it. C++ nodes and nodes of 0.5.0 give no commit proof, and the votes of C++ sealers form none. With `isFinal: true`, only the next block counts.',
    evidence:
      'Thrown by `ChainFollower`. A client with `verify` has it as the cause of `SDK_UNVERIFIED`, and reports no receipt yet.',
    remedy:
      'Ask another node, or try again after the next block. In an idle group, send any transaction.',
  },
}

/** The values of `code` in the errors of this package. */
export type LightErrorCode = keyof typeof GUIDE

/** Cause, evidence and remedy of each `LIGHT_` code, as `bcos-ts explain` prints them. */
export const lightErrorGuide: Readonly<Record<LightErrorCode, ErrorGuide>> = GUIDE
