/**
 * Who may send transactions to a closed group, and how a running group becomes one (protocol/closed-groups §3, §6).
 * @module
 */
import { equalBytes, fromHex } from '@bcos-ts/common'
import { selectorOf } from '@bcos-ts/protocol/abi'
import {
  type Address,
  CLOSED_GROUP_KEY,
  type ClosedGroup,
  closingDigest,
  decodeClosedGroup,
  DEFAULT_RULES,
  EXTENSION_KEYS,
  GROUP_MEMBERS_ADDRESS,
  refusalOfSender,
  rightsKey,
} from '@bcos-ts/protocol/internal'
import { DOCUMENTS_ADDRESS, memberOfNodeAccount } from '@bcos-ts/protocol/internal/documents'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { retirementOf } from '@bcos-ts/protocol/internal/groups'
import type { GroupGate, NativeContext, SuccessorCall } from '@bcos-ts/protocol/internal/ports'
import { committedConfig, ConfigKey } from '../contracts/system-config.ts'
import { enableExtension, genesisOf, hasTheSealers, signedTextIn } from '../extension-vote.ts'
import { readArgument } from '../framework/decode-arguments.ts'
import { argumentBytes, SELECTOR_BYTES } from '../framework/dispatch.ts'
import { nameGovernors } from '../governors-vote.ts'
import { committedValues, hasOwnership } from '../ownership.ts'
import { noteAdoption } from '../vote-time.ts'
import { readValue, writeGroup } from './stored.ts'
import { successorCallIn } from './successors.ts'

const WORD = 32

/**
 * Decides who may send transactions to a group, by the state before the block, which is the same in every lane. It opens no table of an
 * open group, because that can change the state root.
 */
export class Gate implements GroupGate {
  readonly #context: NativeContext
  readonly #administrative: ReadonlySet<Address | undefined>
  readonly #config: (key: string) => string | undefined
  #isRead = false
  #ownersExist: boolean | undefined
  #group: ClosedGroup | undefined

  /** `administrative` are the addresses of the contracts whose calls are votes in a closed group. */
  constructor(context: NativeContext, administrative: ReadonlySet<Address | undefined>) {
    this.#administrative = administrative
    this.#context = context
    this.#config = committedValues(context.tables)
  }

  get isClosed(): boolean {
    return this.#closed() !== undefined
  }

  refusalOf(origin: Address, to: Address | undefined): string | undefined {
    const group = this.#closed()
    const refusal = group && refusalOfSender(group, { origin, to }, this.#config)
    if (group === undefined || refusal === undefined || !this.#isDocuments(to)) return refusal
    return memberOfNodeAccount(group, origin, this.#context.suite) === undefined
      ? refusal
      : undefined
  }

  successorCall(origin: Address, input: Uint8Array): SuccessorCall | undefined {
    if (!this.#hasOwners()) return undefined
    return successorCallIn(input, origin, { suite: this.#context.suite, config: this.#config })
  }

  retirementOf(account: Address): string | undefined {
    return this.#hasOwners() ? retirementOf(account, this.#config) : undefined
  }

  /**
   * Whether an account is retired or has lost its right to write, so that its delegation runs no code. An account that no member has ever
   * registered keeps its delegation, through which a registered one sponsors it.
   */
  isBarred(account: Address): boolean {
    if (!this.#hasOwners() || this.refusalOf(account, undefined) === undefined) return false
    return (
      this.#config(rightsKey(account)) !== undefined ||
      this.retirementOf(account) !== undefined ||
      this.#closed()?.members.some(({ member }) => member === account) === true
    )
  }

  #hasOwners(): boolean {
    return (this.#ownersExist ??= this.isClosed && hasOwnership(this.#context.tables))
  }

  /** Whether this is the contract of the extension `documents`. Other addresses cost no read. */
  #isDocuments(address: Address | undefined): boolean {
    return (
      address === DOCUMENTS_ADDRESS &&
      committedConfig(this.#context.tables, EXTENSION_KEYS.documents) !== undefined
    )
  }

  isAdministrative(to: Address | undefined): boolean {
    if (this.#isDocuments(to)) return true
    if (to === BALANCES_ADDRESS && this.#context.hasEthereum !== true) return false
    return (to === GROUP_MEMBERS_ADDRESS || this.#administrative.has(to)) && this.isClosed
  }

  close(input: Uint8Array): boolean {
    const signed = signedTextIn(this.#context, input)
    if (signed !== undefined) {
      const isDone = enableExtension(this.#context, signed) || nameGovernors(this.#context, signed)
      if (isDone) noteAdoption(this.#context)
      return isDone
    }
    const group = this.isClosed ? undefined : this.#signedGroup(input)
    const { tables } = this.#context
    // An earlier transaction of this block may have closed the group.
    if (group === undefined || readValue(tables, CLOSED_GROUP_KEY) !== '') return false
    writeGroup(tables, group)
    return true
  }

  #closed(): ClosedGroup | undefined {
    if (!this.#isRead) {
      const stored = committedConfig(this.#context.tables, CLOSED_GROUP_KEY)
      this.#group = stored && decodeClosedGroup(stored.value)
      this.#isRead = true
    }
    return this.#group
  }

  /** The members in a call of `close`, if the nodes of all sealers have signed them. */
  #signedGroup(input: Uint8Array): ClosedGroup | undefined {
    const { tables, suite, rules = DEFAULT_RULES } = this.#context
    const selector = selectorOf('close(string,bytes)', suite)
    if (!equalBytes(input.subarray(0, SELECTOR_BYTES), selector)) return undefined
    // A group with rPBFT cannot be closed, because its leaders change the nodes by transactions of their own.
    if (!rules.hasCommittee || committedConfig(tables, ConfigKey.notifyRotate)) return undefined
    const group = decodeClosedGroup(String(readArgument('string', argumentBytes(input), 0)))
    const signatures = readArgument('bytes', argumentBytes(input), WORD)
    if (group === undefined || !(signatures instanceof Uint8Array)) return undefined
    const signers = group.members.flatMap(({ role, nodeId }) => (role === 'observer' ? [] : nodeId))
    if (!hasTheSealers(tables, group)) return undefined
    const size = suite.signatureBytes
    if (signatures.length !== size * signers.length) return undefined
    const digest = closingDigest(genesisOf(tables), group, suite)
    const isSigned = signers.every((nodeId, index) => {
      const signature = signatures.slice(size * index, size * (index + 1))
      const key = suite.isWellFormed(signature) ? suite.recover(signature, digest) : undefined
      return key !== undefined && equalBytes(key, fromHex(nodeId))
    })
    return isSigned ? group : undefined
  }
}
