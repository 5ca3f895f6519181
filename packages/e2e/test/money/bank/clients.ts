/**
 * The programs of the accounts. They pay through the SDK as its guides say, or with a wallet of Ethereum.
 * @module
 */
import { isBcosError, sleep, to0x, utf8 } from '@bcos-ts/common/internal'
import { decodeTransaction } from '@bcos-ts/protocol'
import {
  accountOfSuccessor,
  isNeverCommitted,
  isOutcomeUnknown,
  NoConnectionError,
  RpcError,
  type SigningAccount,
  type Transport,
} from '@bcos-ts/sdk/internal'
import type { Hex, SignedAuthorization } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import type { Books } from './books.ts'
import type { Report } from './findings.ts'
import type { Group, Message } from './group.ts'
import type { Network } from './network.ts'
import type { AccountName, Answer } from './plan.ts'
import type { Time } from './time.ts'

const GAS = 15_000_000n
/** Above every price that a plan votes for. */
const FEE = 2000n
/** A wallet gives up sooner than the SDK. Its transaction can still run later. */
const WALLET_POLLS = 60
const POLL_MS = 50

/** What an account wants to happen once. */
interface Order {
  readonly group: Group
  readonly account: SigningAccount
  readonly name: string
  readonly message: Message
  /** The signed bytes, while their outcome is unknown. */
  raw: Uint8Array | undefined
  isRefused?: boolean
}

const hex = (digits: string): Hex => `0x${digits}`

export class Clients {
  /** Everything that was sent to a node. Any member can read it, and send it again. */
  readonly signed: { readonly raw: string; readonly method: string }[] = []
  /** Orders whose nonce another transaction has taken, as a cheating leader can. */
  readonly displaced: Set<Message> = new Set()
  readonly #network: Network
  readonly #time: Time
  readonly #open = new Set<Order>()
  #orders = 0

  constructor(network: Network, time: Time) {
    this.#network = network
    this.#time = time
  }

  order(group: Group, by: AccountName, message: Message, answer: Answer = 'true'): Promise<void> {
    const [account, name] = [this.#accountOf(group, by, message), `order ${(this.#orders += 1)}`]
    return this.#attempt({ group, account, message, name, raw: undefined }, answer)
  }

  /** A member with a new root key votes with that key, and does its business as the successor of its first key. */
  #accountOf(group: Group, by: AccountName, { to, data }: Message): SigningAccount {
    const network = this.#network
    const [first, present] = [network.accountOfKey(by), network.account(by)]
    if (network.newRoots.get(by)?.group !== group.id) return first
    const meaning = group.meaningOf(to, data)?.do ?? 'deal'
    const isVote = data.length > 0 && ['grant', 'revoke', 'deal'].includes(meaning)
    return isVote ? present : accountOfSuccessor(present, first.address)
  }

  async retry(): Promise<void> {
    await Promise.all([...this.#open].map((order) => this.#attempt(order, 'true')))
  }

  /** Whether an order with one of these messages may still take effect. */
  isOpen(messages: readonly Message[]): boolean {
    return [...this.#open].some(({ message }) => messages.includes(message))
  }

  /** An outcome is known once another transaction has used its nonce. */
  checkOutcomes(books: Books, report: Report): void {
    for (const { group, raw, name } of this.#open) {
      if (raw === undefined || group !== books.group) continue
      const { nonce, hash } = decodeTransaction(raw, this.#network.suite)
      const user = books.entries.find(({ transaction }) => transaction.nonce === nonce)?.transaction
      if (user !== undefined && user.hash !== to0x(hash))
        report('outcome', 'a client does not learn that its transaction was displaced', name)
    }
  }

  /** The table of the guide on unknown outcomes. */
  async #attempt(order: Order, answer: Answer): Promise<void> {
    const { group, account, message, name, raw } = order
    const client = this.#network.client(group.id, this.#transport(answer))
    const paying: SigningAccount = {
      ...account,
      sign: (fields) => account.sign({ ...fields, value: message.value }),
    }
    this.#open.delete(order)
    try {
      if (raw === undefined) await client.transact(paying, { ...message, extraData: utf8(name) })
      else await (order.isRefused ? client.replace(paying, raw) : client.resend(raw))
    } catch (error) {
      order.isRefused = isBcosError(error, 'SDK_TRANSACTION_REFUSED')
      if (isOutcomeUnknown(error)) order.raw = error.raw ?? raw
      else if (!isNeverCommitted(error)) throw error
      else if (error.details.never === 'replaced') return void this.displaced.add(message)
      else order.raw = undefined
      this.#open.add(order)
    } finally {
      await client.close()
    }
  }

  /** A node that takes the first transaction, and may answer something else. */
  #transport(first: Answer): Transport {
    const honest = this.#network.transport()
    let answer = first
    return {
      ...honest,
      request: async (method, params) => {
        if (method !== 'sendRawTransaction') return honest.request(method, params)
        const given = answer
        answer = 'true'
        this.signed.push({ method, raw: String(params[1]) })
        const hash = await honest.request(method, params)
        if (given === 'lost')
          throw new NoConnectionError('node0', 'the connection ended', { wasSent: true })
        if (given === 'refusal')
          throw new RpcError(method, -32_603, `InvalidGroupId, txHash=${String(hash)}`)
        return hash
      },
    }
  }

  /** Sends an Ethereum transaction. With `delegate`, the account then runs the code of that contract. */
  async sendByWallet(
    group: Group,
    by: AccountName,
    message: Message,
    delegate?: string,
  ): Promise<void> {
    if (group.chainId === undefined) return
    const raw = await this.signByWallet(group, by, message, { delegate })
    this.signed.push({ method: 'eth_sendRawTransaction', raw })
    await this.sendAgain(group, 0)
  }

  /** Sends Ethereum transactions with consecutive nonces, and waits until the last one is committed or dropped. */
  async sendInOrder(
    group: Group,
    by: AccountName,
    messages: readonly Message[],
    delegate?: string,
  ): Promise<void> {
    let hash = ''
    for (const message of messages)
      hash = String(
        await group.ethereum(
          'eth_sendRawTransaction',
          await this.signByWallet(group, by, message, { delegate }),
        ),
      )
    await group.client.waitForReceipt(hash).catch((error: unknown) => {
      if (!isBcosError(error)) throw error
    })
  }

  /** Signs with the next free nonce. The key `authority` signs the authorization for `delegate`. */
  async signByWallet(
    group: Group,
    by: string,
    message: Message,
    {
      delegate,
      authority = by,
    }: Readonly<Partial<Record<'delegate' | 'authority', string | undefined>>>,
  ): Promise<Hex> {
    const { chainId = 0 } = group
    const walletOf = async (key: string) => {
      const wallet = privateKeyToAccount(hex(to0x(this.#network.keysOf(key).secretKey).slice(2)))
      const count = await group.ethereum('eth_getTransactionCount', wallet.address, 'pending')
      return [wallet, Number(count)] as const
    }
    const [wallet, nonce] = await walletOf(by)
    const fees = {
      gas: GAS,
      maxFeePerGas: group.hasGenesisCoins ? FEE : 0n,
      maxPriorityFeePerGas: 0n,
    }
    const fields = {
      chainId,
      nonce,
      ...fees,
      to: hex(message.to),
      value: message.value,
      data: hex(to0x(message.data).slice(2)),
    }
    const [signer, next] = authority === by ? [wallet, nonce + 1] : await walletOf(authority)
    const authorizationList: SignedAuthorization[] =
      delegate === undefined
        ? []
        : [await signer.signAuthorization({ address: hex(delegate), chainId, nonce: next })]
    return wallet.signTransaction(
      delegate === undefined ? fields : { ...fields, authorizationList },
    )
  }

  /** Sends the bytes of a transaction, counted from the latest, to a group that may not be theirs. */
  async sendAgain(group: Group, which: number): Promise<void> {
    const sent = this.signed.at(-1 - which)
    if (sent === undefined) return
    const { method, raw } = sent
    try {
      const hash = String(
        await (method === 'sendRawTransaction'
          ? group.client.request(method, raw)
          : group.ethereum(method, raw)),
      )
      for (let polls = 0; polls < WALLET_POLLS; polls++) {
        if ((await group.client.getTransactionReceipt(hash)) !== undefined) return
        await sleep(this.#time, POLL_MS)
      }
    } catch (error) {
      if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
    }
  }
}
