/**
 * What guardians do with their end of a channel (protocol/light-client §9).
 * @module
 */
import { bareHex } from '@bcos-ts/common'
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

/** What `decideAnswer` can decide: handled or failed, with an empty result. */
const DECIDED_ANSWERS = [0, 1].map((status) =>
  encodeAbi(['uint256', 'bytes'], [status, new Uint8Array()]),
)

/**
 * One end of a channel, for the account of a guardian. Methods that return a boolean are votes: they return whether more
 * than half of the guardians have now made the same call. All throw `RELAY_OLD_CONTRACTS`, and `SDK_TRANSACTION_FAILED`
 * with the reason of the messenger.
 */
export class ChannelControl {
  readonly #chain: RelayChain
  readonly #channel: number

  constructor(chain: RelayChain, channel: number) {
    this.#chain = chain
    this.#channel = channel
  }

  /** Stops sending and receiving. One guardian is enough. */
  async pause(): Promise<void> {
    await this.#send('pause')
  }

  resume(): Promise<boolean> {
    return this.#send('resume')
  }

  /** At most so many messages take effect in each period. A period of 0 is no limit. */
  setLimit(messages: number, periodMs: number): Promise<boolean> {
    return this.#send('setLimit', messages, periodMs)
  }

  /** Without guardians, the channel can never be changed or repaired. */
  setGuardians(accounts: readonly Address[]): Promise<boolean> {
    return this.#send('setGuardians', listOf(accounts))
  }

  /** Names the accounts, besides the guardians, with which a failed delivery is final at once. */
  setRelays(accounts: readonly Address[]): Promise<boolean> {
    return this.#send('setRelays', listOf(accounts))
  }

  /** Deploys a light client that starts with the newest block of `source`, for {@link replaceClient}. */
  async deployClient(source: RelayChain, options: TrustOptions = {}): Promise<Address> {
    await this.#requireCurrent()
    const take = directly(asDeployer(this.#chain))
    return (await deployLightClient(this.#chain, () => trustIn(source), options, take)).address
  }

  /**
   * The channel then pauses for a day at least. Throws `RELAY_NOT_REPAIRABLE` if the client does not follow `source`, and
   * `RELAY_CONTRADICTION` if one end has taken messages or answers that the other has lost.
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

  /** Stops this end for ever. After a day, tokens can go on with the channel `successor`. */
  close(successor: number = this.#channel): Promise<boolean> {
    return this.#send('close', successor)
  }

  /** Decides the missing answer to a message, a day after {@link close}. {@link settle} passes it to the sender. */
  decideAnswer(sequence: number, isHandled: boolean): Promise<boolean> {
    return this.#send('decideAnswer', sequence, isHandled)
  }

  /**
   * Revokes the answer "handled" to a message that the other chain has lost, a day after {@link close}. After a further day,
   * {@link settle} tells the sender. Until then, `isRevoked` false takes it back. Throws `RELAY_NOT_REPAIRABLE` before version 4.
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
   * Passes an answer to a sender that has not accepted it, or its revocation. Any account can do this, also with contracts of version 1. The
   * sender runs with its permissions. `others` must contain the chain that has answered. Throws `RELAY_NOT_REPAIRABLE`.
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

  /** The messenger keeps only the hash of an answer. The other chain is asked last, because it may have stopped. */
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

/** Guardians vote for the same list, however they write it. */
function listOf(accounts: readonly Address[]): readonly Address[] {
  return [...new Set(accounts.map(bareHex))].toSorted()
}
