/**
 * The contracts that protect a group, through the JSON-RPC of the own node.
 * @module
 */
import { RefusedError } from '@bcos-ts/alliance'
import type {
  AccountOwner,
  AccountPlace,
  ActualRoles,
  GroupRules,
  RuleStep,
} from '@bcos-ts/alliance/agent'
import { bareHex, concatBytes, fromHex, isBcosError, toHex } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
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
} from '@bcos-ts/protocol'
import { type AbiValue, decodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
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

/** Nobody has the key of this account. */
const NO_ONE = `0x${'1'.padStart(40, '0')}`

/** The transaction would change nothing, and nothing is wrong. */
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
  /** Keys of the node. */
  readonly nodeKeys: KeyPair
  /** Id of the organisation, if `account` is not its own. */
  readonly member?: string | undefined
}

export class ChainRules implements GroupRules {
  readonly #init: ChainRulesInit

  constructor(init: ChainRulesInit) {
    this.#init = init
  }

  /** What protects a group at present. */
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
      // An open group has no contract at this address.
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

  /** Throws what a transaction would throw, without sending one. Resolves with whether it would change something. */
  async check(group: number, [to, signature, ...values]: Call): Promise<boolean> {
    const contract = new NativeContract(this.#userOf(group), to)
    const output = await contract.readOutput({ signature, values })
    return isAccepted(group, output.length === 0 ? 0 : Number(decodeAbi(['int256'], output)[0]))
  }

  async signClosing(group: number, closed: ClosedGroup): Promise<string> {
    const { account, nodeKeys } = this.#init
    const client = this.#clientOf(group)
    const genesis = bareHex(await client.getBlockHashByNumber(0))
    // Only bcos-ts has this method. A C++ node would stop at the block that closes the group.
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
    return this.#change(group, [GROUP_MEMBERS_ADDRESS, signature, `0x${account}`, `0x${successor}`])
  }

  release(group: number, account: string): Promise<void> {
    return this.#change(group, [GROUP_MEMBERS_ADDRESS, 'releaseAccount(address)', `0x${account}`])
  }

  /** `undefined` in a group without the extension that has this function. */
  async #textOf(group: number, contract: string, signature: string): Promise<string | undefined> {
    const { address, suite } = this.#init.account
    const { status, output } = await this.#clientOf(group).call(
      address,
      contract,
      selectorOf(signature, suite),
    )
    // GroupMembers answers an unknown function with one word.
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

  /** A refused transaction would still make a block, so a read-only call tries it first. */
  async #change(group: number, call: Call): Promise<void> {
    if (!(await this.check(group, call))) return
    const [to, signature, ...values] = call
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

/** `false` for a call that changes nothing. Throws for a refused one. */
function isAccepted(group: number, code: number): boolean {
  if (code >= 0 || code === ResultCode.voteCounted) return true
  if (NEEDLESS.has(code)) return false
  throw new RefusedError(`in group ${group}, ${resultCodeMessage(code)} (${code})`)
}
