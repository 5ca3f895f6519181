/**
 * Reads and changes a group's membership, accounts and permissions in the native contracts, through the JSON-RPC of
 * this member's node.
 * @module
 */
import { RefusedError } from '@bcos-ts/alliance/internal'
import type {
  AccountOwner,
  AccountPlace,
  ActualRoles,
  GroupRules,
  RuleStep,
} from '@bcos-ts/alliance/internal/agent'
import { bareHex, concatBytes, fromHex, isBcosError, toHex } from '@bcos-ts/common/internal'
import type { KeyPair } from '@bcos-ts/crypto'
import { type AbiValue, decodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import {
  type AccountRight,
  type ClosedGroup,
  closingDigest,
  decodeClosedGroup,
  encodeClosedGroup,
  GROUP_MEMBERS_ADDRESS,
  ResultCode,
  resultCodeMessage,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import {
  type Client,
  Governance,
  NativeAddress,
  NativeContract,
  type NativeUser,
  ownershipOf,
} from '@bcos-ts/sdk'

/** An account whose key nobody has. Making it an operator switches on the rule that only operators may deploy. */
const NO_ONE = `0x${'1'.padStart(40, '0')}`

/** Result codes which mean that a call would change nothing. They are not errors. */
const NEEDLESS: ReadonlySet<number> = new Set([
  ResultCode.unchangedValue,
  ResultCode.voteRepeated,
  ResultCode.memberExists,
  ResultCode.memberMissing,
  ResultCode.operatorExists,
  ResultCode.operatorMissing,
])

type Call = readonly [to: string, signature: string, ...values: readonly AbiValue[]]

export interface ChainRulesInit extends NativeUser {
  /** The node's key pair, which signs the consent to close a group. */
  readonly nodeKeys: KeyPair
  /**
   * The organisation's id. Needed only if `account` is not the organisation's own account, as on an additional node.
   */
  readonly member?: string | undefined
}

export class ChainRules implements GroupRules {
  readonly #init: ChainRulesInit

  constructor(init: ChainRulesInit) {
    this.#init = init
  }

  /** Reads how a group is protected now: the members and rights of a closed group, or the committee of an open one. */
  async protectionOf(
    group: number,
  ): Promise<
    Pick<
      ActualRoles,
      | 'closed'
      | 'consents'
      | 'regulators'
      | 'replacedMembers'
      | 'mandates'
      | 'nodeLists'
      | 'committee'
      | 'hasOperators'
    >
  > {
    const text = await this.#read(group, GroupSignature.describe).catch((error: unknown) => {
      // A group that is not closed has no contract at this address, so the call fails.
      if (isBcosError(error, 'SDK_CALL_FAILED')) return ''
      throw error
    })
    const closed = decodeClosedGroup(text)
    if (closed !== undefined) {
      const regulators = await this.#textOf(group, DOCUMENTS_ADDRESS, 'regulators()')
      return {
        closed,
        regulators,
        mandates: await this.#textOf(group, GROUP_MEMBERS_ADDRESS, 'mandates()'),
        nodeLists:
          regulators === undefined
            ? undefined
            : await this.#textOf(group, GROUP_MEMBERS_ADDRESS, 'nodeLists()'),
        replacedMembers: await this.#textOf(group, GROUP_MEMBERS_ADDRESS, 'replacedMembers()'),
        consents: await this.#read(group, 'rightsOf(address)', `0x${GROUP_MEMBERS_ADDRESS}`),
      }
    }
    const governance = new Governance(this.#userOf(group))
    const committee = (await governance.listCommitteeMembers()).map(({ address }) =>
      bareHex(address),
    )
    const hasOperators = committee.length > 0 && (await governance.listOperators()).length > 0
    return { committee, hasOperators }
  }

  async send(group: number, step: RuleStep): Promise<void> {
    try {
      await this.#change(group, callOf(step))
    } catch (error) {
      if (step.kind !== 'close' || !isBcosError(error, 'SDK_CALL_FAILED')) throw error
      throw new RefusedError(
        `group ${group} cannot be closed: its sealers on the chain are not those that have voted`,
      )
    }
  }

  /**
   * Simulates a call without sending a transaction. Throws if it would be refused, and resolves with whether it would
   * change anything.
   */
  async check(group: number, call: Call): Promise<boolean> {
    return isAccepted(group, await this.#simulate(group, call))
  }

  async signClosing(group: number, closed: ClosedGroup): Promise<string> {
    const { account, nodeKeys } = this.#init
    const client = this.#clientOf(group)
    const genesis = bareHex(await client.getBlockHashByNumber(0))
    // Refuse to sign for a C++ node, which would halt at the block that closes the group. Only bcos-ts has this method.
    await client.request('getConsensusProgress').catch((error: unknown) => {
      if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
      throw new RefusedError('a C++ node cannot run a closed group; add --cpp-nodes')
    })
    return toHex(account.suite.sign(closingDigest(genesis, closed, account.suite), nodeKeys))
  }

  async setAccounts(
    { group, isClosed }: AccountPlace,
    accounts: readonly string[],
    right: AccountRight,
  ): Promise<void> {
    if (isClosed) {
      const list = accounts.join(',')
      return this.#change(group, [GROUP_MEMBERS_ADDRESS, 'setAccounts(string,string)', list, right])
    }
    const signature = right === 'none' ? 'revokeOperator(address)' : 'grantOperator(address)'
    for (const account of accounts) {
      await this.#change(group, [NativeAddress.chainGovernance, signature, `0x${account}`])
    }
  }

  async knows({ group, isClosed }: AccountPlace, account: string): Promise<boolean> {
    if (!isClosed) {
      const operators = await new Governance(this.#userOf(group)).listOperators()
      return operators.some(({ address }) => bareHex(address) === account)
    }
    return (await this.#read(group, 'rightsOf(address)', `0x${account}`)) !== ''
  }

  accountsOf(group: number): Promise<ReadonlyMap<string, AccountRight>> {
    return this.#list(group, this.#init.member ?? this.#init.account.address, 0)
  }

  async registeredBy(group: number, member: string, from: number): Promise<readonly string[]> {
    return [...(await this.#list(group, member, from)).keys()]
  }

  async registrarsOf(group: number, account: string): Promise<readonly string[]> {
    const rights = await this.#read(group, 'rightsOf(address)', `0x${account}`)
    return rights.match(/[0-9a-f]{40}/g) ?? []
  }

  async ownerOf(group: number, account: string): Promise<AccountOwner | undefined> {
    const found = await ownershipOf(this.#clientOf(group), account)
    if (found === undefined) return undefined
    const { owner, isRetired, successor } = found
    const rights = await this.#read(group, 'rightsOf(address)', `0x${account}`)
    return {
      owner: owner && bareHex(owner),
      isRetired,
      successor: successor && bareHex(successor),
      registrars: rights.match(/[0-9a-f]{40}(?=:write|:vote)/g) ?? [],
    }
  }

  retire(group: number, account: string, successor: string = ZERO_ADDRESS): Promise<void> {
    const signature = 'retireAccount(address,address)'
    return this.#vote(group, [GROUP_MEMBERS_ADDRESS, signature, `0x${account}`, `0x${successor}`])
  }

  release(group: number, account: string): Promise<void> {
    return this.#vote(group, [GROUP_MEMBERS_ADDRESS, 'releaseAccount(address)', `0x${account}`])
  }

  /** Calls a getter that returns a string. Returns `undefined` if the group lacks the extension that provides it. */
  async #textOf(group: number, contract: string, signature: string): Promise<string | undefined> {
    const { address, suite } = this.#init.account
    const { status, output } = await this.#clientOf(group).call(
      address,
      contract,
      selectorOf(signature, suite),
    )
    // `GroupMembers` answers an unknown function with a single 32-byte word, which is too short for a string.
    return status === 0 && output.length > 32 ? String(decodeAbi(['string'], output)[0]) : undefined
  }

  async #list(
    group: number,
    member: string,
    from: number,
  ): Promise<ReadonlyMap<string, AccountRight>> {
    const rights = new Map<string, AccountRight>()
    for (;;) {
      const page = await this.#read(
        group,
        'listAccounts(address,uint256)',
        `0x${member}`,
        from + rights.size,
      )
      if (page === '') return rights
      for (const [account = '', right] of page.split(',').map((item) => item.split(':'))) {
        rights.set(account, right === 'write' || right === 'vote' ? right : 'none')
      }
    }
  }

  /**
   * Sends a call as a transaction, unless a simulation shows that it is refused or changes nothing. Even a refused
   * transaction would produce a block.
   */
  async #change(group: number, call: Call): Promise<void> {
    if (await this.check(group, call)) await this.#write(group, call)
  }

  /**
   * Sends a person's vote, also if the simulation finds it repeated. The simulation has the time of the last block, so
   * in an idle group it still sees a vote that has expired.
   */
  async #vote(group: number, call: Call): Promise<void> {
    const code = await this.#simulate(group, call)
    if (code === ResultCode.voteRepeated || isAccepted(group, code)) await this.#write(group, call)
  }

  async #simulate(group: number, [to, signature, ...values]: Call): Promise<number> {
    const contract = new NativeContract(this.#userOf(group), to)
    const output = await contract.readOutput({ signature, values })
    return output.length === 0 ? 0 : Number(decodeAbi(['int256'], output)[0])
  }

  async #write(group: number, [to, signature, ...values]: Call): Promise<void> {
    const { code } = await new NativeContract(this.#userOf(group), to).write({ signature, values })
    isAccepted(group, code)
  }

  async #read(group: number, signature: string, ...values: readonly AbiValue[]): Promise<string> {
    const contract = new NativeContract(this.#userOf(group), GROUP_MEMBERS_ADDRESS)
    const [text] = await contract.read({ signature, values, outputs: ['string'] })
    return String(text)
  }

  #clientOf(group: number): Client {
    return this.#init.client.group(group)
  }

  #userOf(group: number): NativeUser {
    return { client: this.#clientOf(group), account: this.#init.account }
  }
}

function callOf(step: RuleStep): Call {
  switch (step.kind) {
    case 'member': {
      const { member, role, nodeId, isWriter } = step
      return [
        GROUP_MEMBERS_ADDRESS,
        'setMember(address,string,string)',
        `0x${member}`,
        isWriter === true ? 'writer' : role,
        nodeId,
      ]
    }
    case 'regulators':
      return [DOCUMENTS_ADDRESS, 'setRegulators(string)', step.members]
    case 'newKey':
      return [
        GROUP_MEMBERS_ADDRESS,
        'replaceMember(address,address)',
        `0x${step.former}`,
        `0x${step.member}`,
      ]
    case 'mandate': {
      const signatures = [fromHex(step.signature), fromHex(step.consent ?? '')]
      return [GROUP_MEMBERS_ADDRESS, 'setMandate(string,bytes,bytes)', step.text, ...signatures]
    }
    case 'nodes':
      return [GROUP_MEMBERS_ADDRESS, 'setNodes(string,bytes)', step.text, fromHex(step.signature)]
    case 'observerContract':
      return [GROUP_MEMBERS_ADDRESS, 'setObserverContract(address)', `0x${step.address}`]
    case 'close': {
      const signatures = concatBytes(...step.signatures.map((digits) => fromHex(digits)))
      return [
        GROUP_MEMBERS_ADDRESS,
        'close(string,bytes)',
        encodeClosedGroup(step.group),
        signatures,
      ]
    }
    case 'committee': {
      const name = step.isGranted ? 'grantCommitteeMember' : 'revokeCommitteeMember'
      return [NativeAddress.chainGovernance, `${name}(address)`, `0x${step.member}`]
    }
    default:
      return [NativeAddress.chainGovernance, 'grantOperator(address)', NO_ONE]
  }
}

/**
 * Interprets a native contract's result code: true if accepted, false if the call changes nothing. Throws if it is
 * refused.
 */
function isAccepted(group: number, code: number): boolean {
  if (code >= 0 || code === ResultCode.voteCounted) return true
  if (NEEDLESS.has(code)) return false
  throw new RefusedError(`in group ${group}, ${resultCodeMessage(code)} (${code})`)
}
