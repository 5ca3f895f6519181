/**
 * The light client as a pure function (protocol/light-client).
 *
 * The signatures of a block do not prove that the group has committed it: sealers give the same signature when they
 * accept a proposal. An honest sealer signs a block only after it has committed the one before. So a signed header
 * proves its parent, and all blocks before it.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import {
  type BlockHeader,
  type BlockSignature,
  type CryptoSuite,
  hashHeader,
} from '@bcos-ts/protocol'
import { quorumOf } from '@bcos-ts/protocol/internal/quorum'
import {
  type LightClientError,
  NotLinkedError,
  OldHeaderError,
  SealersReplacedError,
  TooFewSignaturesError,
} from './errors.ts'
import { knownNeeded, signersOf, type TrustLevel } from './signers.ts'
import type { TrustedBlock } from './trusted-block.ts'

/** The rules by which headers are accepted. They stay the same for the life of a client. */
export interface LightClientConfig {
  readonly suite: CryptoSuite
  /**
   * Accepts headers without those between them. Headers do not name their group, so this is safe only if the sealers
   * are not sealers of another group with the same keys.
   * @default false
   */
  readonly canSkip?: boolean
  /** @default 'third' */
  readonly trustLevel?: TrustLevel
}

/** All that a client has verified so far. A step returns a new state and leaves this one unchanged. */
export interface LightClientState {
  readonly config: LightClientConfig
  /** The newest block that is proven to be committed. Store it to continue later. */
  readonly trusted: TrustedBlock
}

/** Consecutive headers, with the signatures of the last one. */
export interface HeadersEvent {
  readonly type: 'headers'
  readonly headers: readonly BlockHeader[]
  readonly signatures: readonly BlockSignature[]
}

/** What a step has proven about a block, or why it has refused a header. */
export type LightClientEffect =
  /** The group has committed this block. */
  | { readonly type: 'final'; readonly header: BlockHeader; readonly hash: Uint8Array }
  /** A quorum has signed this block. It is final when its successor is signed. */
  | { readonly type: 'signed'; readonly header: BlockHeader; readonly hash: Uint8Array }
  | { readonly type: 'refused'; readonly error: LightClientError }

/** The result of one step: the state for the next one, and what the caller should learn. */
export interface LightClientTransition {
  readonly state: LightClientState
  readonly effects: readonly LightClientEffect[]
}

/** Verifies headers. Refused headers leave the state unchanged. */
export function step(state: LightClientState, event: HeadersEvent): LightClientTransition {
  const { headers, signatures } = event
  const { trusted, config } = state
  const last = headers.at(-1)
  if (last === undefined) return { state, effects: [] }
  const hashes = headers.map((header) => hashHeader(header, config.suite))
  const hash = hashes.at(-1) ?? trusted.hash
  const error =
    linkError(state, headers, hashes) ?? signatureError(state, { header: last, hash, signatures })
  if (error !== undefined) return { state, effects: [{ type: 'refused', error }] }
  const committed = headers.slice(0, -1).map((header, index): LightClientEffect => ({
    type: 'final',
    header,
    hash: hashes[index] ?? hash,
  }))
  return {
    state: {
      config,
      trusted: {
        number: last.number - 1,
        hash: new Uint8Array(last.parentHash),
        sealers: [...last.sealerList],
      },
    },
    effects: [...committed, { type: 'signed', header: last, hash }],
  }
}

function linkError(
  { trusted, config }: LightClientState,
  headers: readonly BlockHeader[],
  hashes: readonly Uint8Array[],
): LightClientError | undefined {
  const { number = 0 } = headers[0] ?? {}
  if (number <= trusted.number) return new OldHeaderError(number, trusted.number)
  const isNext = number === trusted.number + 1
  if (!isNext && config.canSkip !== true) return new NotLinkedError(number)
  for (const [index, header] of headers.entries()) {
    const parent = index === 0 ? (isNext ? trusted.hash : undefined) : hashes[index - 1]
    const isLinked = parent === undefined || equalBytes(header.parentHash, parent)
    if (!isLinked || header.number !== number + index) return new NotLinkedError(header.number)
  }
  return undefined
}

interface SignedBlock {
  readonly header: BlockHeader
  readonly hash: Uint8Array
  readonly signatures: readonly BlockSignature[]
}

/**
 * A quorum of the listed sealers must have signed, and at least one honest one of the known sealers: it has executed
 * the block before, and signs only headers that list the sealers of its chain.
 */
function signatureError(
  { trusted, config }: LightClientState,
  { header, hash, signatures }: SignedBlock,
): LightClientError | undefined {
  const { number, sealerList } = header
  const signers = signersOf(hash, signatures, sealerList, config.suite)
  const quorum = quorumOf(sealerList.length)
  if (signers.size < quorum) {
    return new TooFewSignaturesError({ number, found: signers.size, needed: quorum })
  }
  const known = trusted.sealers.filter((id) => signers.has(id)).length
  const needed = knownNeeded(trusted.sealers.length, config.trustLevel)
  if (known < needed) return new SealersReplacedError({ number, found: known, needed })
  return undefined
}
