/**
 * The calls with which guardians, the accounts that administer one end of a channel between chains, pause, limit,
 * repair and close that end (protocol/light-client §9).
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { type AbiValue, encodeAbi } from '@bcos-ts/protocol/abi'
import { Contract } from '@bcos-ts/sdk'
import { CONTROL_ABI } from './abi.ts'
import { ChainPort, type RelayChain } from './chain-port.ts'
import { asDeployer, messengerOf } from './connect.ts'
import { requireSameContents } from './contradiction.ts'
import { deployLightClient, directly, trustIn, type TrustOptions } from './end-steps.ts'
import { NotRepairableError, OldContractsError } from './errors.ts'
import { isFollowedBy } from './follow.ts'
import { isOldMessenger } from './old-contracts.ts'
import { outcomeOf } from './reconcile.ts'
import { endAt, findRoutes, linkOf, readChannels } from './routes.ts'

/**
 * The two encoded answers that a channel's administrators (guardians) can give to an unanswered message with
 * `decideAnswer`: "handled" and "failed", each with an empty result.
 */
const DECIDED_ANSWERS = [0, 1].map((status) =>
  encodeAbi(['uint256', 'bytes'], [status, new Uint8Array()]),
)

/**
 * Administers one end of a channel between chains, with the account of one of its administrators (*guardians*). Methods
 * that return a boolean are votes: they return whether more than half of the guardians have now made the same call. All
 * methods throw `RELAY_OLD_CONTRACTS` for a messenger contract of version 1, and `SDK_TRANSACTION_FAILED` if the
 * contract refuses the call.
 */
export class ChannelControl {
  readonly #chain: RelayChain
  readonly #channel: number

  constructor(chain: RelayChain, channel: number) {
    this.#chain = chain
    this.#channel = channel
  }

  /**
   * Pauses sending and receiving at this end of the channel. It needs no vote: any one of the end's administrators
   * (guardians) can do it.
   */
  async pause(): Promise<void> {
    await this.#send('pause')
  }

  resume(): Promise<boolean> {
    return this.#send('resume')
  }

  /**
   * Votes for a rate limit: at most `messages` incoming messages take effect in each period. A period of 0 removes the
   * limit.
   */
  setLimit(messages: number, periodMs: number): Promise<boolean> {
    return this.#send('setLimit', messages, periodMs)
  }

  /**
   * Votes for a new list of guardians, the accounts that administer this end of the channel. With an empty list, the
   * end can never be changed or repaired again.
   */
  setGuardians(accounts: readonly Address[]): Promise<boolean> {
    return this.#send('setGuardians', listOf(accounts))
  }

  /**
   * Votes for the list of trusted relay accounts. If one of them, or an administrator of this end, delivers a message
   * whose receiver fails, that failure is final at once. With any other account it is final only after a wait, because
   * the receiver runs with that account's permissions, and may succeed with another.
   */
  setRelays(accounts: readonly Address[]): Promise<boolean> {
    return this.#send('setRelays', listOf(accounts))
  }

  /**
   * Deploys on this chain a light client that follows the chain `source` from its newest block, for use with {@link
   * replaceClient}.
   */
  async deployClient(source: RelayChain, options: TrustOptions = {}): Promise<Address> {
    await this.#requireCurrent()
    const take = directly(asDeployer(this.#chain))
    return (await deployLightClient(this.#chain, () => trustIn(source), options, take)).address
  }

  /**
   * Votes to replace this end's light client with `client`. The end then pauses for at least a day. Throws
   * `RELAY_NOT_REPAIRABLE` if the client does not follow `source`, and `RELAY_CONTRADICTION` if one end has received
   * messages or answers that the other has lost.
   */
  async replaceClient(client: Address, source: RelayChain): Promise<boolean> {
    const [here, there] = [new ChainPort(this.#chain), new ChainPort(source)]
    if (!(await isFollowedBy(there, here, client))) {
      throw new NotRepairableError(this.#name, `the light client does not follow ${source.name}`)
    }
    const end = await endAt({ port: here, channel: this.#channel })
    const link = end && (await linkOf(end, [await readChannels(there)]))
    if (link?.other === undefined) {
      throw new NotRepairableError(this.#name, `${source.name} does not have its other end`)
    }
    await requireSameContents(link)
    return this.#send('replaceClient', client)
  }

  /** Votes to close this end permanently. A day later, token contracts can switch to the channel `successor`. */
  close(successor: number = this.#channel): Promise<boolean> {
    return this.#send('close', successor)
  }

  /**
   * Votes on whether a sent message whose answer never arrived counts as handled or failed. This is possible a day
   * after {@link close}. {@link settle} then passes the outcome to the contract that sent the message.
   */
  decideAnswer(sequence: number, isHandled: boolean): Promise<boolean> {
    return this.#send('decideAnswer', sequence, isHandled)
  }

  /**
   * Votes to take back the answer "handled" to a sent message, because the other chain has since lost the block that
   * handled it. This is possible a day after {@link close}. After another day, {@link settle} tells the sending
   * contract. Until then, a vote with `isRevoked` false withdraws this decision. Throws `RELAY_NOT_REPAIRABLE` if the
   * messenger contract is older than version 4.
   */
  async revokeAnswer(sequence: number, isRevoked = true): Promise<boolean> {
    if ((await this.#outcomeOf(sequence)) === undefined) {
      throw new NotRepairableError(this.#name, 'only contracts of version 4 can revoke an answer')
    }
    return this.#send('revokeAnswer', sequence, isRevoked)
  }

  #outcomeOf(sequence: number): ReturnType<typeof outcomeOf> {
    return outcomeOf({ port: new ChainPort(this.#chain), channel: this.#channel }, sequence)
  }

  /**
   * Tells the contract that sent message `sequence` the message's outcome, if it has not accepted that yet. The outcome
   * is the other chain's answer, or a decision from {@link decideAnswer} or {@link revokeAnswer}. Any account may call
   * this, even on the oldest messenger contract (version 1), and the sending contract runs with that account's
   * permissions. `others` must include the chain that gave the answer. Throws `RELAY_NOT_REPAIRABLE` if no outcome is
   * waiting, or its answer cannot be found.
   */
  async settle(sequence: number, others: readonly RelayChain[] = []): Promise<void> {
    const [channel, messenger] = [this.#channel, messengerOf(this.#chain)]
    const [isUnsettled] = await messenger.call('isUnsettled', channel, sequence)
    if (!isUnsettled) {
      if (((await this.#outcomeOf(sequence))?.revokedAt ?? 0) === 0) {
        throw new NotRepairableError(this.#name, `no answer to message ${sequence} waits`)
      }
      await this.#send('settleRevoked', sequence)
      return
    }
    const port = new ChainPort(this.#chain)
    for await (const answer of this.#answers(port, sequence, others)) {
      const refusal = await port.refusalOf(port.messengerCall('settle', channel, sequence, answer))
      if (refusal === 'MESSENGER_NOT_PROVEN') continue
      await messenger.send('settle', channel, sequence, answer)
      return
    }
    throw new NotRepairableError(this.#name, `no known chain has the answer to message ${sequence}`)
  }

  /**
   * Yields the possible answers to a sent message. The messenger contract stores only the answer's hash, so the caller
   * tries each. The two fixed answers of `decideAnswer` come first, since they do not need the other chain, which may
   * no longer be running.
   */
  async *#answers(
    port: ChainPort,
    sequence: number,
    others: readonly RelayChain[],
  ): AsyncGenerator<Uint8Array> {
    yield* DECIDED_ANSWERS
    const ports = others.filter(({ name }) => name !== port.name).map((one) => new ChainPort(one))
    for (const { source, target } of await findRoutes([port, ...ports])) {
      if (target.port !== port || target.channel !== this.#channel) continue
      yield (await source.port.answerTo(source.channel, sequence))[1]
    }
  }

  get #name(): string {
    return `${this.#chain.name}/${this.#channel}`
  }

  async #send(name: string, ...args: readonly AbiValue[]): Promise<boolean> {
    await this.#requireCurrent()
    const { client, account, messenger } = this.#chain
    const contract = new Contract(messenger, { client, account, abi: CONTROL_ABI })
    const { values } = await contract.send(name, this.#channel, ...args)
    return values[0] === true
  }

  async #requireCurrent(): Promise<void> {
    const { name, client, messenger } = this.#chain
    if (await isOldMessenger(client, messenger)) throw new OldContractsError(name, messenger)
  }
}

/**
 * Normalises and sorts the addresses. Votes count together only if their arguments are identical, however each voter
 * wrote the list.
 */
function listOf(accounts: readonly Address[]): readonly Address[] {
  return [...new Set(accounts.map(bareHex))].toSorted()
}
