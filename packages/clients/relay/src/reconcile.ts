/**
 * After a channel between chains was closed, compares the messages that each chain has sent with those that the other
 * has received. Lists what the channel's administrators (guardians) must decide about each message, so that no token is
 * created or lost.
 * @module
 */
import {
  bareHex,
  bytesToBigInt,
  equalBytes,
  integerArgument,
  toHex,
} from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { CONTROL_ABI, SUPPLY_ABI } from './abi.ts'
import { type Arrival, ChainPort, type RelayChain } from './chain-port.ts'
import { NotRepairableError } from './errors.ts'
import { dateOf, unlessRefused } from './light-client-tip.ts'
import { type ChannelEnd, linkOf, nameOf, readChannels } from './routes.ts'
import type { MessageName } from './why.ts'

/**
 * What the administrators (guardians) of a closed channel must do about one message that their chain has sent.
 * `handled` and `failed` mean: give the unanswered message that outcome. `revoke` means: take back the answer
 * "handled", because the other chain has lost the message. After each, `settle` tells the sending contract. The action
 * `settle` means that only this last step remains.
 */
export interface Decision extends MessageName {
  readonly action: 'handled' | 'failed' | 'revoke' | 'settle'
}

/** The supply of a `BridgedToken` that has sent messages on the channel. */
export interface Supply {
  /** A label for the token: its name, or its contracts such as `bank 0x12…, shop 0x34…`. */
  readonly token: string
  /** The units of the token that exist on both chains together, without those in flight on other channels. */
  readonly total: bigint
  /** The units that were issued. `undefined` for token contracts before version 4, which do not record that. */
  readonly issued: bigint | undefined
}

/** The result of comparing the messages of a closed channel on both chains, and what its administrators must still do. */
export interface Reconciliation {
  /** One sentence for each message on which the chains disagree. */
  readonly differences: readonly string[]
  readonly decisions: readonly Decision[]
  /**
   * The supply of each token that has used the channel. Empty while `decisions` remain, because carrying those out
   * refunds tokens and so changes the totals.
   */
  readonly supplies: readonly Supply[]
}

/**
 * One chain of a closed channel. `channel` is `undefined` if the chain has lost its end, which counts as having sent
 * and received nothing.
 */
interface Side {
  readonly port: ChainPort
  readonly channel: number | undefined
}

export interface Token {
  readonly peer: Address
  readonly total: bigint
  readonly issued: bigint | undefined
}

const PAGE = 1000
const WORD = 32
const PAYLOAD_AT = 192

/**
 * Compares the messages of a closed channel in both directions, starting at sequence number `from`, and lists the
 * messages whose outcome the channel's administrators (guardians) must decide. It only reads, and the nodes must have
 * the blocks with those messages. Throws `RELAY_NOT_REPAIRABLE` unless both chains are reachable and both ends are
 * closed.
 */
export async function reconcileChannel(
  chains: readonly RelayChain[],
  { chain, channel }: Omit<MessageName, 'sequence'>,
  from = 0,
): Promise<Reconciliation> {
  integerArgument(from, 'from', 0, Number.MAX_SAFE_INTEGER)
  return reconcileSenders(chains, { chain, channel }, () => true, from)
}

/** Selects the sending contracts whose messages are compared. */
type SenderFilter = (chain: string, sender: Address) => boolean

/** Like {@link reconcileChannel}, but only for messages whose sender passes `isWanted`. */
export async function reconcileSenders(
  chains: readonly RelayChain[],
  { chain, channel }: Omit<MessageName, 'sequence'>,
  isWanted: SenderFilter,
  from = 0,
): Promise<Reconciliation> {
  const [here, there] = await closedSides(chains, `${chain}/${channel}`)
  const comparison = new Comparison(isWanted)
  await comparison.add(here, there, from)
  await comparison.add(there, here, from)
  const { differences, decisions, supplies } = comparison
  return { differences, decisions, supplies: decisions.length > 0 ? [] : [...supplies.values()] }
}

async function closedSides(
  chains: readonly RelayChain[],
  name: string,
): Promise<readonly [Side, Side]> {
  const all = await Promise.all(chains.map((one) => readChannels(new ChainPort(one))))
  const end = all.flatMap(({ ends = [] }) => ends).find((one) => nameOf(one) === name)
  const link = end && (await linkOf(end, all))
  if (!(end?.port instanceof ChainPort && link?.peer instanceof ChainPort)) {
    throw new NotRepairableError(name, 'both of its chains must be in the settings, and answer')
  }
  for (const one of link.other === undefined ? [end] : [end, link.other]) {
    if ((await one.port.stateOf(one.channel))?.phase === 'closed') continue
    throw new NotRepairableError(name, `messages can still move; close ${nameOf(one)} first`)
  }
  return [
    { port: end.port, channel: end.channel },
    { port: link.peer, channel: link.other?.channel },
  ]
}

class Comparison {
  readonly differences: string[] = []
  readonly decisions: Decision[] = []
  readonly supplies = new Map<string, Supply>()
  readonly #tokens = new Map<string, Token | undefined>()
  readonly #isWanted: SenderFilter

  constructor(isWanted: SenderFilter) {
    this.#isWanted = isWanted
  }

  /**
   * Compares the messages that the chain `source` sent with those that `target` received. Adds to `differences` each
   * message on which the two disagree, and to `decisions` each one whose outcome the administrators of `source` must
   * set or take back.
   */
  async add(source: Side, target: Side, from: number): Promise<void> {
    const [{ sent, answered }, { received }] = [await progressOf(source), await progressOf(target)]
    const isWanted = (message: Uint8Array) =>
      this.#isWanted(source.port.name, addressAt(message, 0))
    for (let first = from; first < Math.max(sent, received); first += PAGE) {
      const upTo = (end: number) => ({ first, count: Math.max(0, Math.min(PAGE, end - first)) })
      const [sending, arriving] = [{ ...upTo(sent), isAnswers: false }, upTo(received)]
      const messages = await source.port.contents(source.channel ?? 0, sending)
      const arrivals = await target.port.arrivals(target.channel ?? 0, arriving)
      for (let at = 0; at < Math.max(messages.length, arrivals.length); at++) {
        const [message, arrival, sequence] = [messages[at], arrivals[at], first + at]
        const isSame = arrival && message && equalBytes(arrival.message, message)
        if (arrival?.isHandled === true && isSame !== true && isWanted(arrival.message)) {
          const what = await this.#describe(arrival.message, source, target)
          this.differences.push(
            `${target.port.name} has handled a message ${sequence} that ${source.port.name} has lost: ${what}.`,
          )
        }
        if (message === undefined || !isWanted(message)) continue
        const one = { message, sequence, hasAnswer: sequence < answered }
        await this.#decide(
          { ...one, arrival: isSame === true ? arrival : undefined },
          source,
          target,
        )
      }
    }
  }

  /**
   * Compares what the sender of one message was told with what really happened on the target chain. If the sender has
   * no answer yet, or wrongly believes that the message was handled, records the decision that corrects this.
   */
  async #decide(sent: Sent, source: Side, target: Side): Promise<void> {
    const { sequence, message, arrival } = sent
    const end = { port: source.port, channel: source.channel ?? 0 }
    const name = { chain: end.port.name, channel: end.channel, sequence }
    const what = `${nameOf(end)}/${sequence} (${await this.#describe(message, source, target)})`
    const isHandled = arrival?.isHandled === true
    if (await lacksAnswer(end, sent)) {
      this.decisions.push({ ...name, action: isHandled ? 'handled' : 'failed' })
      return
    }
    const told = await outcomeOf(end, sequence)
    const lost = `${target.port.name} has lost ${what}`
    if (told === undefined) {
      if (!sent.hasAnswer || arrival !== undefined) return
      this.differences.push(`${lost}. Contracts before version 4 cannot revoke its answer.`)
    } else if (isHandled && !told.isHandled) {
      this.differences.push(`${target.port.name} has handled ${what}, which counts as failed.`)
    } else if (!isHandled && told.isHandled) {
      const since = told.revokedAt > 0 ? ` It can be settled from ${dateOf(told.revokedAt)}.` : ''
      this.differences.push(`${lost}, which counts as handled.${since}`)
      await this.#revoke(name, source.port, addressAt(message, 0), told.revokedAt)
    }
  }

  /**
   * Records that the answer "handled" to a lost message must be taken back, but only if the message's sender is a
   * `BridgedToken` of version 4. Other contracts may lack the callback `onRevoked`, which undoes the message.
   */
  async #revoke(
    name: MessageName,
    port: ChainPort,
    sender: Address,
    revokedAt: number,
  ): Promise<void> {
    if ((await this.#tokenAt(port, sender))?.issued === undefined) return
    this.decisions.push({ ...name, action: revokedAt > 0 ? 'settle' : 'revoke' })
  }

  /** Returns a description of a message for the user. If it is a token transfer, also records that token's supply. */
  async #describe(message: Uint8Array, source: Side, target: Side): Promise<string> {
    const [sender, receiver] = [addressAt(message, 0), addressAt(message, WORD)]
    const here = await this.#tokenAt(source.port, sender)
    const there = await this.#tokenAt(target.port, receiver)
    const tokens = [
      ...(here?.peer === receiver ? [here] : []),
      ...(there?.peer === sender ? [there] : []),
    ]
    if (tokens.length === 0) return `from 0x${sender} to 0x${receiver}`
    const token = [`${source.port.name} 0x${sender}`, `${target.port.name} 0x${receiver}`]
      .toSorted()
      .join(', ')
    this.supplies.set(token, supplyOf(token, tokens))
    const amount = bytesToBigInt(message.subarray(PAYLOAD_AT + WORD, PAYLOAD_AT + 2 * WORD))
    return `${amount} of the token 0x${sender} for 0x${addressAt(message, PAYLOAD_AT)}`
  }

  async #tokenAt(port: ChainPort, address: Address): Promise<Token | undefined> {
    const key = `${port.name} ${address}`
    if (!this.#tokens.has(key)) this.#tokens.set(key, await readToken(port, address))
    return this.#tokens.get(key)
  }
}

interface Sent {
  readonly sequence: number
  readonly message: Uint8Array
  /** Whether the sending chain has received an answer to this message. */
  readonly hasAnswer: boolean
  /**
   * How the target chain received the message. `undefined` if it has received no message, or a different one, under
   * this sequence number.
   */
  readonly arrival: Arrival | undefined
}

async function progressOf({ port, channel }: Side) {
  return channel === undefined ? { sent: 0, answered: 0, received: 0 } : port.progress(channel)
}

/**
 * Whether the contract that sent this message has not yet accepted any answer to it, neither from the other chain nor
 * from a decision of the channel's administrators.
 */
async function lacksAnswer({ port, channel }: ChannelEnd, sent: Sent): Promise<boolean> {
  if ((await port.messenger.call('isUnsettled', channel, sent.sequence))[0]) return true
  if (sent.hasAnswer) return false
  const deciding = port.messengerCall('decideAnswer', channel, sent.sequence, false)
  return (await port.refusalOf(deciding)) !== 'MESSENGER_ANSWERED'
}

/** Reads the peer and the supply of the `BridgedToken` at `address`. Returns `undefined` if there is no such token. */
export async function readToken(port: ChainPort, address: Address): Promise<Token | undefined> {
  const reader = port.reader(address, SUPPLY_ABI)
  const found = await unlessRefused(Promise.all([reader.call('peer'), reader.call('totalSupply')]))
  if (found === undefined) return undefined
  const [[peer], [total]] = found
  const issued = await unlessRefused(reader.call('issued'))
  return { peer: bareHex(peer), total, issued: issued?.[0] }
}

export function supplyOf(token: string, contracts: readonly Token[]): Supply {
  const issued = contracts.flatMap((one) => one.issued ?? [])
  return {
    token,
    total: sumOf(contracts.map(({ total }) => total)),
    issued: issued.length === contracts.length ? sumOf(issued) : undefined,
  }
}

/**
 * How many more units of a token exist on both chains than were issued, as can happen after one chain was restored from
 * a backup. Never negative.
 */
export function surplusOf({ total, issued = total }: Supply): bigint {
  return total > issued ? total - issued : 0n
}

/**
 * Reads whether the sender of a message was told that it was handled. If that answer was taken back, `revokedAt` is the
 * time from which the sender can be told so, and otherwise 0. Returns `undefined` for a messenger contract before
 * version 4.
 */
export async function outcomeOf(
  { port, channel }: ChannelEnd,
  sequence: number,
): Promise<{ readonly isHandled: boolean; readonly revokedAt: number } | undefined> {
  const reader = port.reader(port.messenger.address, CONTROL_ABI)
  const found = await unlessRefused(reader.call('outcomeOf', channel, sequence))
  return found && { isHandled: found[0] === true, revokedAt: Number(found[1]) }
}

const addressAt = (message: Uint8Array, at: number): Address =>
  toHex(message.subarray(at + 12, at + WORD))

const sumOf = (amounts: readonly bigint[]): bigint => amounts.reduce((sum, one) => sum + one, 0n)
