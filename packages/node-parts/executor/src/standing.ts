/**
 * Determines the *standing* of a pool transaction's sender from the committed state: which member
 * organisation it belongs to, whether it may vote, and whether it can pay (protocol/shares §1).
 * @module
 */
import {
  type Address,
  CLOSED_GROUP_KEY,
  type ClosedGroup,
  decodeClosedGroup,
  GROUP_MEMBERS_ADDRESS,
  rightsKey,
  type Transaction,
  TransactionStatus as Status,
} from '@bcos-ts/protocol/internal'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import { DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import { HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { mayWrite } from '@bcos-ts/protocol/internal/groups'
import type { ImportResult, SenderStanding } from '@bcos-ts/protocol/internal/ports'
import { committedConfig } from './committed-config.ts'
import { feeOf } from './ethereum/fees.ts'
import { leastGas } from './ethereum/least-gas.ts'
import { intrinsicGas } from './execute-transaction.ts'
import { committee } from './gas-charging.ts'
import type { World } from './world.ts'

const ORDINARY: SenderStanding = {}
const VOTE: SenderStanding = { isVote: true }
const OF_NODES: SenderStanding = { isVote: true, member: 'nodes' }
const GOVERNANCE: Address = addressOfNative('chainGovernance')
/** The tables are reopened after this many lookups, because they cache what they read, and any sender can choose the keys. */
const LOOKUPS_MAX = 10_000

/**
 * Waiting transactions that would close or extend the group, but were found to lack the signatures
 * of all nodes. Cached, because that check is slow.
 */
const unsigned = new WeakSet<Transaction>()

/**
 * Checks the senders of pool transactions: their membership, their right to vote, and their funds. Valid for the state
 * after one block.
 */
export class Standings {
  readonly #open: () => World
  readonly #closed: ClosedGroup | undefined
  readonly #committee: ReadonlySet<Address>
  readonly #isPriced: boolean
  /**
   * Caches, for each registered account of a closed group, the member organisation that its
   * ordinary transactions are counted for.
   */
  readonly #registered = new Map<Address, SenderStanding>()
  #world: World
  #lookups = 0

  constructor(open: () => World) {
    this.#open = open
    this.#world = open()
    const { tables, charging, extension } = this.#world
    this.#closed = decodeClosedGroup(committedConfig(tables, CLOSED_GROUP_KEY) ?? '')
    this.#committee = new Set(this.#closed === undefined ? committee(tables) : [])
    this.#isPriced = charging.isOn || (extension?.baseFee ?? 0n) > 0n
  }

  /**
   * Returns what the pool must know about a transaction (its sender's member, whether it is a vote,
   * and its minimum fee), or a refusal. `reserved` is the sum of the fees of the sender's other
   * waiting transactions.
   */
  of(transaction: Transaction, sender: Address, reserved: bigint): SenderStanding | ImportResult {
    const { to, ethereum } = transaction
    const is2x = ethereum === undefined
    // A heartbeat, which makes an idle group produce a block, gets the same priority in the pool as
    // an administrative vote. The pool accepts heartbeats only from sealers.
    if (is2x && to === HEARTBEAT_ADDRESS && this.#world.extension !== undefined) return VOTE
    const standing = this.#closed ? this.#ofMember(this.#closed, sender, to) : ORDINARY
    // An Ethereum transaction never gets the priority of a vote, because it would overtake its
    // sender's earlier nonces. Its fee is not checked here either, because the pool does that.
    if (!is2x || 'status' in standing) return standing
    if (to === GROUP_MEMBERS_ADDRESS && this.#isOfAllNodes(transaction)) return OF_NODES
    if (this.#isVote(sender, transaction)) return { ...standing, isVote: true }
    if (!this.#isPriced) return standing
    const fee = this.#feeOf(transaction, sender, reserved)
    return typeof fee === 'bigint' ? { ...standing, fee } : fee
  }

  #lookUp(): World {
    if (++this.#lookups % LOOKUPS_MAX === 0) this.#world = this.#open()
    return this.#world
  }

  #ofMember(
    group: ClosedGroup,
    sender: Address,
    to: Address | undefined,
  ): SenderStanding | ImportResult {
    const known = this.#registered.get(sender)
    if (known !== undefined) return known
    const reason = this.#lookUp().native.gate?.refusalOf(sender, to)
    if (reason !== undefined) {
      return { status: Status.permissionDenied, reason: `SenderNotRegistered: ${reason}` }
    }
    // The accounts of one member have a common quota in the pool. An account that several members
    // have registered gets a separate quota, so that no member can draw another's account into its
    // own.
    const standing = { member: this.#membersOf(group, sender, 'write').join() || sender }
    // Observers and nodes may write to these two contracts without being registered. So a permitted
    // write there does not prove that the sender is registered, and is not cached.
    if (to !== group.observerContract && to !== DOCUMENTS_ADDRESS)
      this.#registered.set(sender, standing)
    return standing
  }

  #membersOf({ members }: ClosedGroup, account: Address, right: 'write' | 'vote'): Address[] {
    if (members.some(({ member }) => member === account)) return [account]
    const given = (committedConfig(this.#world.tables, rightsKey(account)) ?? '').split(',')
    return members
      .filter((one) => (right === 'write' ? mayWrite(one) : one.role === 'sealer'))
      .map(({ member }) => member)
      .filter((member) => given.includes(`${member}:${right}`) || given.includes(`${member}:vote`))
  }

  /** Whether a transaction carries the node signatures that close or extend an open group. Any account may submit those. */
  #isOfAllNodes(transaction: Transaction): boolean {
    if (this.#closed !== undefined || unsigned.has(transaction)) return false
    // Checking the signatures also writes rows, so it runs on fresh tables that are then discarded.
    if (this.#open().native.gate?.close(transaction.data) === true) return true
    unsigned.add(transaction)
    return false
  }

  /** Whether a transaction is a vote: an administrative call by a sender with the right to vote. Votes pay no fee. */
  #isVote(sender: Address, transaction: Transaction): boolean {
    const { to } = transaction
    const { native } = this.#world
    if (this.#closed !== undefined) {
      if (native.gate?.isAdministrative(to) !== true) return false
      return this.#membersOf(this.#closed, sender, 'vote').length > 0
    }
    if (to === undefined || !this.#committee.has(sender)) return false
    return native.administers(to, transaction.data, () => false)
  }

  #feeOf(transaction: Transaction, origin: Address, reserved: bigint): bigint | ImportResult {
    const world = this.#lookUp()
    const { accounts, extension, charging, native } = world
    const { to, value, data } = transaction
    if (extension !== undefined) {
      const call = { origin, to, value, data, gas: 0n, gasPrice: 0n, isSigned: true }
      const fee = (feeOf(call, world, extension.baseFee)?.price ?? 0n) * leastGas(call)
      const [have, want] = [accounts.balance(origin), reserved + fee + value]
      if (fee === 0n || want <= have) return fee
      const reason = `NotEnoughCash: insufficient funds for gas * price + value: address 0x${origin} have ${have} want ${want}`
      return { status: Status.notEnoughCash, reason }
    }
    const isFounding = to === GOVERNANCE && this.#committee.size === 0
    if (isFounding || charging.isExempt(origin) || native.gate?.isAdministrative(to)) return 0n
    const fee = BigInt(intrinsicGas(data, to === undefined))
    const have = accounts.remainGas(origin) ?? 0n
    if (reserved + fee <= have) return fee
    const reason = `NotEnoughRemainGas: account 0x${origin} has ${have} gas and needs ${reserved + fee}, ask a charger for more`
    return { status: Status.notEnoughRemainGas, reason }
  }
}
