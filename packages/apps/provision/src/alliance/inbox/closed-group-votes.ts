import type { VoteCount } from '@bcos-ts/alliance'
import type { ChainVotes, OpenVotes, VoteCall } from '@bcos-ts/alliance/internal'
import { bareHex, fromHex, to0x, toHex } from '@bcos-ts/common/internal'
import type { NodeSuites } from '@bcos-ts/crypto/node'
import { votedFunctions } from '@bcos-ts/node/internal'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { ownershipOf } from '@bcos-ts/sdk'
import { type Call, GroupVotes, type Voter } from './group-votes.ts'
import type { SelectedFunction } from './vote-transactions.ts'

/** Byte offsets in the input of `retireAccount`: the account's address, and the 32-byte word with its successor. */
const [ACCOUNT_AT, SUCCESSOR_AT] = [16, 36]

/** Lists, signs and counts votes in all closed groups of a node. Votes are cast with the organisation's own account. */
export class ClosedGroupVotes implements ChainVotes {
  readonly #user: Voter
  readonly #groups = new Map<number, GroupVotes>()
  readonly #suites: NodeSuites
  #functions: readonly SelectedFunction[] | undefined

  constructor(user: Voter, suites: NodeSuites) {
    this.#suites = suites
    this.#user = user
  }

  open(group: number, isDeclined: (transaction: string) => boolean): Promise<OpenVotes> {
    return this.#of(group).open(isDeclined)
  }

  async sign(request: VoteCall & { readonly account: string }): Promise<string | undefined> {
    const { client, account } = this.#user
    const [votes, call] = [this.#of(request.group), callOf(request)]
    const called = votes.functionOf(call)
    if (called === undefined || (await this.#isOwnersOrder(request.group, called, call)))
      return undefined
    const sealers = await votes.sealers()
    const own = await votes.membersOf(bareHex(request.account), sealers)
    if (own.length > 0 || !sealers.ids.includes(account.address)) return undefined
    return toHex((await client.group(request.group).sign(account, call)).raw)
  }

  async count(request: VoteCall): Promise<VoteCount | undefined> {
    const [votes, call] = [this.#of(request.group), callOf(request)]
    return votes.functionOf(call) && votes.count(call)
  }

  /**
   * Whether a call of `retireAccount` would act as an owner's order instead of a vote. Such an order retires the
   * organisation's account at once, or gives all its property to a successor, so the agent must not sign it for others.
   */
  async #isOwnersOrder(
    group: number,
    { name }: SelectedFunction,
    { data }: Call,
  ): Promise<boolean> {
    if (name !== 'retireAccount') return false
    if (data.length < SUCCESSOR_AT || data.subarray(SUCCESSOR_AT).some((byte) => byte !== 0))
      return true
    const { client, account } = this.#user
    const found = await ownershipOf(
      client.group(group),
      to0x(data.subarray(ACCOUNT_AT, SUCCESSOR_AT)),
    )
    return found?.owner === `0x${account.address}`
  }

  #of(group: number): GroupVotes {
    const { client, account } = this.#user
    this.#functions ??= votedFunctions(this.#suites).map((one) =>
      Object.assign({ selector: to0x(selectorOf(one.selectorText, account.suite)) }, one),
    )
    const votes =
      this.#groups.get(group) ??
      new GroupVotes({ ...this.#user, client: client.group(group) }, this.#functions)
    this.#groups.set(group, votes)
    return votes
  }
}

function callOf({ to, data }: VoteCall): Call {
  return { to: bareHex(to), data: fromHex(data) }
}
