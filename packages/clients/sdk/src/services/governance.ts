import { type Address, ResultCode } from '@bcos-ts/protocol/internal'
import { address0x } from '../client/hex.ts'
import { JsonReader, readList, readText } from '../json/read.ts'
import { NativeAddress, type NativeResult, type NativeUser } from './native-contract.ts'
import { governingOwnerOf } from './refusal-advice.ts'
import { SystemContract, SystemContractError } from './system-contract.ts'

/** A committee member or operator. */
export interface GovernanceMember {
  readonly address: string
  /** First block in which the membership is effective. */
  readonly enableNumber: number
}

/** An open vote. */
export interface Vote {
  readonly voter: string
  /** Last block in which the vote is valid. In a group with `safe_rules_2`, it is the time of `expiresAt` in ms, which no block number reaches. */
  readonly blockLimit: number
  /** In a group with `safe_rules_2`: the last time at which the vote is valid, in ISO 8601. */
  readonly expiresAt?: string
}

/** The open votes about one account: to add it to the committee, to remove it, or to change its weight. */
export interface VotesOfMember {
  readonly grant: readonly Vote[]
  readonly revoke: readonly Vote[]
  readonly updateWeight: readonly (Vote & { readonly weight: string })[]
}

/** Whether an account can send transactions. `notAccount`: the address is that of a contract. */
export type AccountState = 'available' | 'frozen' | 'nonexistent' | 'notAccount'

/** The state of an account, and the node's sentence from which it was read. */
export interface AccountStatus {
  readonly state: AccountState
  /** Text of the node. */
  readonly text: string
}

/** A vote's limit from this number on is a time: it is the year 2001 in ms, and 3,000 years of ten blocks a second. */
const TIME_MIN = 10 ** 12

const WORDS: readonly (readonly [string, AccountState])[] = [
  ['frozen', 'frozen'],
  ['nonexistent', 'nonexistent'],
  ['not a account', 'notAccount'],
]

/**
 * Committee, operators and frozen accounts: `ChainGovernance` (protocol/system-contracts §9). Proposals return 1 when they are accepted
 * and 0 when they need more votes. Codes: -52000 to -52012.
 */
export class Governance {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.chainGovernance)
  }

  /**
   * Votes to add an account to the committee. Without a committee, the first member is accepted without a vote. The owner of a group must
   * name itself first, because any other first member ends its rights: that throws `SDK_SYSTEM_CONTRACT_ERROR`, and nothing is sent.
   */
  async grantCommitteeMember(account: Address): Promise<NativeResult> {
    const signer = address0x(this.#contract.account.address)
    const isOther = signer !== address0x(account).toLowerCase()
    if (isOther && (await governingOwnerOf(this.#contract)) === signer) {
      throw new SystemContractError('grantCommitteeMember', {
        code: ResultCode.noAuthorized,
        message: 'the owner would lose all its rights for good',
        advice: `make the owner ${signer} the first member`,
      })
    }
    return this.#about('grantCommitteeMember', account)
  }

  revokeCommitteeMember(account: Address): Promise<NativeResult> {
    return this.#about('revokeCommitteeMember', account)
  }

  listCommitteeMembers(): Promise<readonly GovernanceMember[]> {
    return this.#members('listCommitteeMembers()')
  }

  updateCommitteeMemberWeight(account: Address, weight: number): Promise<NativeResult> {
    return this.#contract.write({
      signature: 'updateCommitteeMemberWeight(address,int256)',
      values: [address0x(account), weight],
    })
  }

  /** The weight of a committee member; `undefined` when the account is not a member. */
  async queryCommitteeMemberWeight(account: Address): Promise<number | undefined> {
    const [isMember, weight] = await this.#contract.read({
      signature: 'queryCommitteeMemberWeight(address)',
      values: [address0x(account)],
      outputs: ['bool', 'int256'],
    })
    return isMember === true ? Number(weight) : undefined
  }

  /** Votes on the threshold: the percentage of the weights that a proposal must exceed, 0 to 99. */
  updateThreshold(percent: number): Promise<NativeResult> {
    return this.#contract.write({ signature: 'updateThreshold(int256)', values: [percent] })
  }

  /** The threshold of votes, in percent. Nodes truncate instead of rounding: 29, 57 and 58 are returned as 28, 56 and 57. */
  async queryThreshold(): Promise<number> {
    const [percent] = await this.#contract.read({
      signature: 'queryThreshold()',
      values: [],
      outputs: ['int256'],
    })
    return Number(percent)
  }

  async queryVotesOfMember(account: Address): Promise<VotesOfMember> {
    const signature = 'queryVotesOfMember(address)'
    const values = [address0x(account)]
    const found = (await this.#contract.readJson({ signature, values })) ?? {}
    const json = new JsonReader(signature, found)
    const votes = <T>(name: string, read: (method: string, value: unknown) => T): T[] =>
      json.has(name) ? json.list(name, read) : []
    return {
      grant: votes('grant', readVote),
      revoke: votes('revoke', readVote),
      updateWeight: votes('update_weight', readWeightVote),
    }
  }

  /** Open votes by proposed threshold, in the form of the chain. */
  async queryVotesOfThreshold(): Promise<Readonly<Record<string, readonly Vote[]>>> {
    const signature = 'queryVotesOfThreshold()'
    const found = (await this.#contract.readJson({ signature, values: [] })) ?? {}
    const json = new JsonReader(signature, found)
    return Object.fromEntries(json.names().map((name) => [name, json.list(name, readVote)]))
  }

  grantOperator(account: Address): Promise<NativeResult> {
    return this.#about('grantOperator', account)
  }

  revokeOperator(account: Address): Promise<NativeResult> {
    return this.#about('revokeOperator', account)
  }

  listOperators(): Promise<readonly GovernanceMember[]> {
    return this.#members('listOperators()')
  }

  freezeAccount(account: Address): Promise<NativeResult> {
    return this.#about('freezeAccount', account)
  }

  unfreezeAccount(account: Address): Promise<NativeResult> {
    return this.#about('unfreezeAccount', account)
  }

  async getAccountStatus(account: Address): Promise<AccountStatus> {
    const [sentence] = await this.#contract.read({
      signature: 'getAccountStatus(address)',
      values: [address0x(account)],
      outputs: ['string'],
    })
    const text = String(sentence)
    return { state: WORDS.find(([word]) => text.includes(word))?.[1] ?? 'available', text }
  }

  #about(name: string, account: Address): Promise<NativeResult> {
    return this.#contract.write({ signature: `${name}(address)`, values: [address0x(account)] })
  }

  async #members(signature: string): Promise<readonly GovernanceMember[]> {
    const found = await this.#contract.readJson({ signature, values: [] })
    return readList(signature, found, readMember)
  }
}

function readMember(method: string, value: unknown): GovernanceMember {
  const json = new JsonReader(method, value)
  return { address: json.text('address'), enableNumber: json.number('enable_num') }
}

function readVote(method: string, value: unknown): Vote {
  const json = new JsonReader(method, value)
  const [voter, blockLimit] = [json.text('voter'), json.number('block_limit')]
  const expiresAt = blockLimit < TIME_MIN ? null : new Date(blockLimit).toJSON()
  return { voter, blockLimit, ...(expiresAt !== null && { expiresAt }) }
}

function readWeightVote(method: string, value: unknown): Vote & { readonly weight: string } {
  const json = new JsonReader(method, value)
  return { ...readVote(method, value), weight: readText(method, json.raw('target')) }
}
