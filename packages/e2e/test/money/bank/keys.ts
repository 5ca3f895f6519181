/**
 * Takes the steps with stolen keys, freezing and access lists, and compares each outcome with the prediction of their model.
 * @module
 */
import { bareHex, EMPTY_BYTES, isBcosError, recordOf } from '@bcos-ts/common/internal'
import {
  errorCodeOf,
  GROUP_MEMBERS_ADDRESS,
  ResultCode,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { assertPayable, Governance, NativeAddress, ownershipOf, Tables } from '@bcos-ts/sdk'
import type { Group, Message } from './group.ts'
import { type KeyParts, type Outcome, sendBySdk, sendByWallet, sendVotes } from './key-clients.ts'
import { KeyModel, SHOP, type Signer, type Verdict } from './key-model.ts'
import { KeyPayments, REGISTRY, TITLES_EACH, tokenPayment } from './key-payments.ts'
import {
  type Decision,
  type Holder,
  HOLDERS,
  homeOf,
  type KeyAct,
  type Member,
  type Order,
  type Registration,
  RIVAL,
  type Spending,
} from './key-plan.ts'
import { FEE_COINS, replaceRootKey } from './root-key.ts'
import { contractOf, deploy } from './set-up.ts'

const TOKENS = 100_000n
/** The lone votes of the rival stay open. With it in every majority, no other vote does. */
const MAJORITY: readonly Signer[] = ['member0', RIVAL, 'member2']

export class Keys {
  readonly model: KeyModel
  readonly payments: KeyPayments
  /** Such as `key permit refused`. */
  readonly happened: string[] = []
  readonly parts: KeyParts
  readonly #group: Group
  /** The group never gets the extension, and the model still applies its rules. */
  readonly #isOlder: boolean

  constructor(parts: KeyParts) {
    const { access, ownership } = parts.features.groups[parts.books.group.id]
    this.parts = parts
    this.model = new KeyModel(access === 'closed')
    this.payments = new KeyPayments(parts)
    this.#group = parts.books.group
    this.#isOlder = ownership === 'never'
  }

  async create(): Promise<void> {
    const { network, books } = this.parts
    const group = this.#group
    const bank = network.account('bank')
    const names = [...HOLDERS, SHOP] as const
    for (const name of names) group.name(name, network.accountOfKey(name).address)
    const contract = contractOf('Titles', network.suite.name)
    const holders = HOLDERS.map((name) => group.address(name))
    await Promise.all([
      deploy(group, network, { name: 'titles', contract }, [holders, TITLES_EACH]),
      new Tables(group.client, bank).create(REGISTRY, 'id', ['note']),
      ...names.flatMap((name) => [
        this.#send('bank', tokenPayment(books, { to: name, amount: TOKENS })),
        group.hasGenesisCoins && this.#send('bank', this.#coins(name, FEE_COINS)),
        this.model.isClosed &&
          this.#setRight(name === SHOP ? 'member0' : homeOf(name), name, 'write'),
      ]),
    ])
  }

  /** Takes steps at the same time, so none may depend on another. */
  async takeAll(steps: readonly KeyAct[]): Promise<void> {
    const { network, features } = this.parts
    const { id, client, chainId } = this.#group
    // The model must know the outcome of each call.
    network.leaders[id].cheat = undefined
    // Other steps can switch extensions on.
    this.model.hasEthereum = chainId !== undefined
    this.model.hasRules ||= this.#isOlder
      ? this.model.isClosed || features.groups[id].hasHidden
      : recordOf(recordOf(await client.request('getExtensions'))['ownership'])['isOn'] === true
    await Promise.all(steps.map((step) => this.#take(step)))
  }

  async #take(step: KeyAct): Promise<void> {
    switch (step.act) {
      case 'pay':
        return this.#pay(step)
      case 'decide':
        return this.#decide(step)
      case 'delegate':
        return this.#delegate(step.of)
      case 'receive':
        return this.#receive(step.of)
      case 'newRoot':
        return this.#replaceRoot(step.member)
      default:
        return this.model.isClosed ? this.#register(step) : undefined
    }
  }

  #judge(what: string, verdict: Verdict, { isDone, text }: Outcome, step: object): void {
    const { report } = this.parts
    const details = `${JSON.stringify(step)}: ${text}`
    this.happened.push(`key ${what}${isDone ? '' : ' refused'}`)
    if (typeof verdict === 'function') {
      if (!isDone) report('access', `${what} is refused`, details)
      verdict()
    } else if (verdict !== undefined && isDone)
      report('keys', `${what} succeeds although ${verdict}`, details)
  }

  async #pay(step: Spending): Promise<void> {
    const verdict = this.model.pay(step)
    const outcome = await this.payments.send(step, this.model.signerOf(step))
    if (outcome !== undefined) this.#judge(`a payment by ${step.route}`, verdict, outcome, step)
  }

  async #register(step: Registration): Promise<void> {
    const { act, of, member, successor } = step
    const verdict = this.model.register(step)
    const at = (name: Signer): string => this.#account(name).address
    if (act === 'register' || act === 'unregister') {
      const outcome = await this.#setRight(member, of, act === 'register' ? 'write' : 'none')
      const isDone = outcome.receipt?.status === 0
      this.#judge(act, verdict, { ...outcome, isDone }, step)
    } else if (this.#isOlder) await this.#imitate(verdict, of)
    else if (act === 'setOwner')
      this.#judge(act, verdict, await this.#ask(of, 'setOwner(address)', at(member)), step)
    else {
      const parties = [at(of), successor === undefined ? ZERO_ADDRESS : at(successor)]
      const outcome = await this.#ask(member, 'retireAccount(address,address)', ...parties)
      this.#judge(act, verdict, outcome, step)
    }
    await this.#compareOwner(of)
  }

  /** An older group lacks the function. All that an honest member can do there is to end its registration. */
  async #imitate(verdict: Verdict, of: Holder): Promise<void> {
    if (typeof verdict !== 'function') return
    verdict()
    const { isRetired, rights } = this.model.account(of)
    const honest = isRetired ? [...rights.keys()].filter((member) => member !== RIVAL) : []
    await Promise.all(honest.map((member) => this.#setRight(member, of, 'none')))
  }

  async #decide(step: Order): Promise<void> {
    const { decision, of } = step
    const isOfOwners = decision === 'retireAccount' || decision === 'releaseAccount'
    if (isOfOwners && !this.model.isClosed) return
    const verdict = this.model.decide(step)
    if (isOfOwners && this.#isOlder) return this.#imitate(verdict, of)
    const voters = this.#votersOf(step).map((name) => this.#account(name))
    const message = messageOf(this.#group, decision, of)
    const outcome = await sendVotes(this.parts, voters, message)
    this.#judge(decision, verdict, outcome, step)
    if (isOfOwners) await this.#compareOwner(of)
    else if (this.model.isClosed && step.by === 'admin') await this.#expectNewVote(message)
  }

  /** A decision ends its votes, so the member outside the majority cannot repeat it alone. */
  async #expectNewVote({ to, data }: Message): Promise<void> {
    const from = this.#account('member3').address
    const { status, output } = await this.#group.client.call(from, to, data)
    if (status === 0 && errorCodeOf(to, output) !== ResultCode.voteCounted)
      this.parts.report('rights', 'the votes of a decision count again')
  }

  #votersOf({ by, decision }: Order): readonly Signer[] {
    const { isClosed } = this.model
    if (by === 'rival') return [isClosed ? RIVAL : SHOP]
    if (by !== 'admin') return [by]
    if (isClosed) return MAJORITY
    // No step removes `member0` from the committee. Only a manager changes the access list of a contract.
    return [decision.endsWith('Write') ? 'bank' : 'member0']
  }

  async #delegate(of: Holder): Promise<void> {
    const group = this.#group
    if (group.chainId === undefined) return
    const user = { client: group.client, account: this.#account(SHOP) }
    // The sponsor needs the permission to deploy.
    if ((await new Governance(user).listOperators()).length > 0) return
    const nonce = () =>
      group.ethereum('eth_getTransactionCount', `0x${group.address(of)}`, 'latest')
    const [verdict, before] = [this.model.delegate(of), await nonce()]
    const { text } = await sendByWallet(this.parts, SHOP, this.#coins(SHOP, 0n), of)
    this.#judge('an authorization', verdict, { isDone: (await nonce()) !== before, text }, { of })
  }

  async #receive(of: Holder): Promise<void> {
    const { client, hasGenesisCoins } = this.#group
    const refusal = await assertPayable(client, this.#group.address(of)).catch((error: unknown) => {
      if (!isBcosError(error, 'SDK_UNUSABLE_ACCOUNT')) throw error
      return error.message
    })
    const verdict = this.model.mayWrite(of) ? () => {} : 'nobody can use the account'
    const outcome = { isDone: refusal === undefined, text: refusal ?? '' }
    this.#judge('the check of a receiver', verdict, outcome, { of })
    if (!hasGenesisCoins) return
    const paid = await this.#send(SHOP, this.#coins(of, 5n))
    this.#judge('a payment of coin to a holder', this.model.receive(of), paid, { of })
  }

  async #replaceRoot(member: Member): Promise<void> {
    // A key that leaves before the vote for the extension gets no successor.
    if (!this.model.isClosed || !this.model.hasRules) return
    await this.parts.clients.retry()
    await replaceRootKey(this.parts, member)
    this.model.replaceRoot(member)
    this.happened.push('key new root')
    for (const holder of HOLDERS) await this.#compareOwner(holder)
  }

  async #compareOwner(holder: Holder): Promise<void> {
    const found = await ownershipOf(this.#group.client, this.#group.address(holder))
    if (found === undefined) return
    const { owner, isRetired, successor } = this.model.account(holder)
    // A successor may be a former root key.
    const nameOf = (address: string | undefined) =>
      address && this.#group.nameOf(address).replaceAll("'", '')
    const present = owner && this.#account(owner).address
    const isEqual =
      (found.owner && bareHex(found.owner)) === present &&
      found.isRetired === isRetired &&
      nameOf(found.successor) === successor
    if (!isEqual)
      this.parts.report('keys', 'the owner or the successor differs from the model', holder)
  }

  #account(name: Signer) {
    const { network } = this.parts
    return network.accountOfKey(network.keyOf(name))
  }

  #coins(to: string, value: bigint): Message {
    return { to: this.#group.address(to), data: EMPTY_BYTES, value }
  }

  #send(by: Signer, message: Message): Promise<Outcome> {
    return sendBySdk(this.parts, this.#account(by), message)
  }

  #ask(by: Signer, signature: string, ...values: readonly string[]): Promise<Outcome> {
    return this.#send(by, this.#group.message(GROUP_MEMBERS_ADDRESS, signature, ...values))
  }

  #setRight(by: Member, of: string, right: 'write' | 'none'): Promise<Outcome> {
    return this.#ask(by, 'setAccounts(string,string)', this.#group.address(of), right)
  }
}

function messageOf(group: Group, decision: Decision, of: Holder): Message {
  const [account, titles] = [group.address(of), group.address('titles')]
  const { chainGovernance, contractLifeCycle, permission } = NativeAddress
  const call = (to: string, ...addresses: readonly string[]): Message =>
    group.message(to, `${decision}(${addresses.map(() => 'address').join()})`, ...addresses)
  if (decision === 'retireAccount') return call(GROUP_MEMBERS_ADDRESS, account, ZERO_ADDRESS)
  if (decision === 'releaseAccount') return call(GROUP_MEMBERS_ADDRESS, account)
  if (decision.endsWith('Account')) return call(chainGovernance, account)
  if (decision.endsWith('freeze')) return call(contractLifeCycle, titles)
  if (decision.endsWith('Manager')) return call(contractLifeCycle, titles, account)
  if (decision.endsWith('Write')) return call(permission, titles, account)
  return group.message(permission, `${decision}(string,string)`, REGISTRY, `0x${account}`)
}
