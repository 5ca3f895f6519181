import {
  type Clock,
  type Logger,
  type RandomSource,
  silentLogger,
  systemRandom,
  type Timers,
  toHex,
  utf8,
} from '@bcos-ts/common'
import { bytesArgument, guardedLogger, saysYes } from '@bcos-ts/common/internal'
import { type BlockHeader, hashHeader, type NodeId, ZERO_HASH } from '@bcos-ts/protocol/internal'
import { InvalidOrdererError } from '../errors.ts'
import type { MemberName, OrdererOptions, OrdererStore } from './init.ts'
import { Keyring } from './keyring.ts'
import { checkedStore, checkOptions, unknownOptions } from './options.ts'
import { type Protocol, PROTOCOLS } from './protocols.ts'
import { timeOf, type Timeouts } from './timeouts.ts'

/** Runs a task beside the protocol. Its failure stops the member. */
export type Background = (action: string, task: () => Promise<void>) => void

/** The checked options of a member, which all its parts share. */
export interface Context {
  readonly self: NodeId
  readonly keyring: Keyring
  readonly protocol: Protocol
  /** The header before the first batch. It contains the name, the protocol and the founders of the log. */
  readonly firstHeader: BlockHeader
  /** The hash of {@link firstHeader}. Every signature depends on it. */
  readonly logId: Uint8Array
  readonly store: Required<OrdererStore>
  /** Whether the store outlives the process. */
  readonly isDurable: boolean
  /** The time of the protocol, which {@link Timeouts.stretch} slows down. */
  readonly clock: Clock
  readonly timers: Timers
  readonly timeouts: Timeouts
  readonly random: RandomSource
  readonly logger: Logger
  /** Reports a mistake in the options of the group. It reaches the user also without a logger. */
  readonly warn: (message: string) => void
  /** Reports each problem once, with the detail of its first occurrence. */
  readonly warnOnce: (problem: string, detail?: string) => void
}

/** Checks the options of a member, and builds its context. Throws `CONSENSUS_INVALID_ORDERER` and `COMMON_INVALID_ARGUMENT`. */
export function contextOf(init: OrdererOptions<MemberName, unknown>): Context {
  checkOptions(init)
  const { protocol: protocolName = 'pbft' } = init
  const logger = init.logger && guardedLogger(init.logger)
  const warn = (message: string): void =>
    logger === undefined ? Object(globalThis).process?.emitWarning?.(message) : logger.warn(message)
  const reported = new Set<string>()
  const warnOnce = (problem: string, detail?: string): void => {
    if (!reported.has(problem)) warn(detail === undefined ? problem : `${problem}: ${detail}`)
    reported.add(problem)
  }
  for (const name of unknownOptions(init))
    warn(`createOrderer has no option ${name}, and ignores it`)
  const founders = init.members.map(copyKey)
  if (!Object.hasOwn(PROTOCOLS, protocolName)) {
    throw new InvalidOrdererError("its protocol is neither 'pbft' nor 'raft'")
  }
  if (new Set(founders.map((key) => toHex(key))).size < founders.length) {
    throw new InvalidOrdererError('two members have the same key')
  }
  const protocol = PROTOCOLS[protocolName]
  const keyring = new Keyring(init, founders)
  const firstHeader = firstHeaderOf(protocol, [utf8(init.name ?? ''), ...founders])
  return {
    self: selfOf(init, keyring),
    keyring,
    protocol,
    firstHeader,
    logId: hashHeader(firstHeader, keyring.suite),
    store: init.store === 'memory' ? memoryStore() : checkedStore(init.store),
    isDurable: init.store !== 'memory',
    ...timeOf(init),
    random: init.random ?? systemRandom,
    logger: logger ?? silentLogger,
    warn,
    warnOnce,
  }
}

/** Copies a public key. A Buffer stays a Buffer, because the program's `verify` gets the key back. */
function copyKey(key: Uint8Array): Uint8Array {
  return Uint8Array.prototype.slice.call(bytesArgument(key, 'the key of a member'))
}

function selfOf(init: OrdererOptions<MemberName, unknown>, keyring: Keyring): NodeId {
  const { self } = init
  if (!ArrayBuffer.isView(self)) {
    const founder = typeof self === 'number' ? keyring.find(self) : undefined
    if (founder !== undefined) return founder.id
    throw new InvalidOrdererError(`there is no member ${self}; self is a position or a public key`)
  }
  if (keyring.founders.length === 0) throw new InvalidOrdererError('it has no founding members')
  const key = copyKey(self)
  const digest = keyring.suite.hash(utf8('bcos-ts/orderer/own-key'))
  const signature = keyring.sign(digest)
  if (!saysYes(() => init.verify(signature, digest, key))) {
    throw new InvalidOrdererError('verify refuses a signature of sign for the key in self')
  }
  return keyring.idOf(key)
}

function firstHeaderOf({ mark }: Protocol, extraData: readonly Uint8Array[]): BlockHeader {
  return {
    parentHash: ZERO_HASH,
    stateRoot: ZERO_HASH,
    transactionsRoot: ZERO_HASH,
    receiptsRoot: ZERO_HASH,
    dbHash: ZERO_HASH,
    logBloom: new Uint8Array(256),
    number: 0,
    gasLimit: mark,
    gasUsed: 0n,
    timestamp: 0n,
    extraData,
    sealer: 0n,
    sealerList: [],
  }
}

function memoryStore(): Required<OrdererStore> {
  const values = new Map<string, Uint8Array>()
  return {
    get: (key) => values.get(key),
    put: async (key, value) => void values.set(key, value),
    remove: async (keys) => keys.forEach((key) => values.delete(key)),
  }
}

export function otherLog(): InvalidOrdererError {
  return new InvalidOrdererError('its store belongs to other founders, another name or protocol')
}
