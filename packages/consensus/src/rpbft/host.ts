import type { RandomSource } from '@bcos-ts/common'
import { PBFT_DEFAULTS, type PbftHost, type PbftOptions } from '../driver/host.ts'

/** The verifiable random function of this node (protocol/rpbft §5). */
export interface VrfProver {
  /** The public key of the VRF, as 64 hexadecimal digits. */
  readonly publicKey: string
  /** Proof of the random value for an input text. */
  prove(input: string): string
}

/** What rPBFT needs in addition to PBFT. */
export interface RpbftHost extends PbftHost {
  readonly chainId: number
  readonly random: RandomSource
  readonly lottery: VrfProver
}

/** Keys of section `[consensus]` in `group.N.ini`. */
export interface RpbftOptions extends PbftOptions {
  /**
   * `broadcast_prepare_by_tree`: proposals are distributed along a tree of working sealers. Default true. All sealers
   * need the same value.
   */
  readonly isPrepareByTree: boolean
  /**
   * `prepare_status_broadcast_percent`: percentage of working sealers that receive the announcement of a proposal.
   * Default 33.
   */
  readonly mentionPercent: number
  /** `max_request_prepare_waitTime`: ms to wait for the tree before an announced proposal is requested. Default 100. */
  readonly prepareWaitMs: number
}

/** The default options of rPBFT: those of PBFT, with proposals sent along a tree. */
export const RPBFT_DEFAULTS: RpbftOptions = {
  ...PBFT_DEFAULTS,
  isPrepareByTree: true,
  mentionPercent: 33,
  prepareWaitMs: 100,
}
