/**
 * Limits of `[flow_control]` for a node and its groups (protocol/p2p §14, protocol/channel §19).
 * @module
 */
import { type Clock, type RateLimiter, TokenBucket } from '@bcos-ts/common/internal'

/** The most bytes that a bandwidth limit saves up while it is not used, which is the size of its token bucket. */
const BANDWIDTH_STORED_MAX = 5_242_880

/** The limits of a node or of a group; `undefined` for none. */
export interface FlowLimits {
  readonly requestsPerSecond: number | undefined
  readonly outgoingBytesPerSecond: number | undefined
}

/** Rate limiters of a node. All components that send or serve use them. */
export interface FlowControl {
  /** Sets the limits of a group when it opens. Replaces earlier ones. */
  configure(groupId: number, config: FlowLimits): void
  /** The limiters for client requests to the node, and to one group. */
  readonly requests: RateLimiter | undefined
  requestsOf(groupId: number): RateLimiter | undefined
  /** The limiter for the outgoing bytes of the node. */
  readonly bandwidth: RateLimiter | undefined
  /** The limiters that count the bytes of a group's consensus messages, which are never delayed. */
  outgoingOf(groupId: number): readonly RateLimiter[]
  /** Whether this number of bytes may be sent now, such as the estimated compressed size of a block. */
  mayServe(groupId: number, bytes: number): boolean
}

interface Limits {
  readonly requests: RateLimiter | undefined
  readonly bandwidth: RateLimiter | undefined
}

/** The rate limiters of a node with these limits. Groups get theirs by `configure`. */
export function createFlowControl(node: FlowLimits, clock: Clock): FlowControl {
  const ofNode = limitsOf(node, clock)
  const ofGroup = new Map<number, Limits>()
  const outgoingOf = (groupId: number): readonly RateLimiter[] =>
    [ofNode.bandwidth, ofGroup.get(groupId)?.bandwidth].filter((one) => one !== undefined)
  return {
    configure: (groupId, config) => void ofGroup.set(groupId, limitsOf(config, clock)),
    requests: ofNode.requests,
    requestsOf: (groupId) => ofGroup.get(groupId)?.requests,
    bandwidth: ofNode.bandwidth,
    outgoingOf,
    mayServe: (groupId, bytes) => outgoingOf(groupId).every((limiter) => limiter.tryAcquire(bytes)),
  }
}

function limitsOf(config: FlowLimits, clock: Clock): Limits {
  const { requestsPerSecond, outgoingBytesPerSecond } = config
  const bucket = (permitsPerSecond: number | undefined, storedMax?: number) =>
    permitsPerSecond === undefined
      ? undefined
      : new TokenBucket({ permitsPerSecond, ...(storedMax !== undefined && { storedMax }) }, clock)
  return {
    requests: bucket(requestsPerSecond),
    bandwidth: bucket(outgoingBytesPerSecond, BANDWIDTH_STORED_MAX),
  }
}
