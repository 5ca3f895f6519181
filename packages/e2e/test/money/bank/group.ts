/**
 * One group of the bank test: its addresses, and the bytes of the calls that a plan names.
 * @module
 */
import { bareHex, concatBytes, fromHex, toHex } from '@bcos-ts/common/internal'
import { type AbiValue, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { type Address, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { type Client, NativeAddress } from '@bcos-ts/sdk'
import { type Meaning, NOWHERE } from './model.ts'
import type { Network } from './network.ts'
import { ACCOUNTS, type Call, type GroupId, type Operation, type Right } from './plan.ts'

export interface Message {
  readonly to: Address
  readonly data: Uint8Array
  readonly value: bigint
}

/** The operations of `Puppet` that it reports, by their numbers. */
export const CALLS = ['call', 'delegatecall', 'staticcall', 'create'] as const
const OPERATIONS = [...CALLS, 'revert', 'outOfGas', 'write', 'tooMuchWork'] as const
export const TABLE = 'ledger'
const NO_BYTES = new Uint8Array()
const MESSAGE_GAS = 3_000_000
/** Calls of a native contract with a megabyte each. They exceed the work of a transaction, and take little time. */
const HEAVY_CALLS = 130

const ROLES: Readonly<Partial<Record<Right, readonly [Address, string]>>> = {
  committee: [NativeAddress.chainGovernance, 'CommitteeMember'],
  operator: [NativeAddress.chainGovernance, 'Operator'],
  minter: [BALANCES_ADDRESS, 'Minter'],
}

export class Group {
  readonly id: GroupId
  readonly client: Client
  /** Of Ethereum. A step can switch the extension on. */
  chainId: number | undefined
  hasGenesisCoins = false
  /** Proves the pending messages or answers for this group, and returns their bytes. */
  inbox: (isAnswers: boolean) => Promise<Uint8Array> = async () => NO_BYTES
  readonly #network: Network
  readonly #addresses = new Map<string, Address>([
    [NOWHERE, ZERO_ADDRESS],
    ['coin', BALANCES_ADDRESS],
  ])
  readonly #meanings = new Map<string, Meaning>()

  constructor(id: GroupId, network: Network) {
    this.id = id
    this.client = network.client(id)
    this.#network = network
    for (const name of ACCOUNTS) this.name(name, network.account(name).address)
  }

  name(name: string, address: Address): void {
    this.#addresses.set(name, bareHex(address))
  }

  has(name: string): boolean {
    return this.#addresses.has(name)
  }

  /** A contract that this group lacks has an address without code. */
  address(name: string): Address {
    return this.#addresses.get(name) ?? 'ee'.repeat(20)
  }

  nameOf(address: string): string {
    const bare = bareHex(address).toLowerCase()
    return [...this.#addresses].find(([, one]) => one === bare)?.[0] ?? bare
  }

  /** Without `to`, the bytes are the code of a creation. */
  explain(to: Address | undefined, data: Uint8Array, meaning: Meaning): void {
    this.#meanings.set(`${to} ${toHex(data)}`, meaning)
  }

  meaningOf(to: Address | undefined, data: Uint8Array): Meaning | undefined {
    return this.#meanings.get(`${to} ${toHex(data)}`)
  }

  message(to: Address, signature: string, ...values: readonly AbiValue[]): Message {
    const types = signature
      .slice(signature.indexOf('(') + 1, -1)
      .split(',')
      .filter(Boolean)
    return {
      to,
      data: concatBytes(selectorOf(signature, this.#network.suite), encodeAbi(types, values)),
      value: 0n,
    }
  }

  /** A method of Ethereum's JSON-RPC. */
  ethereum(method: string, ...params: readonly unknown[]): Promise<unknown> {
    return this.#network.transport(0, `/eth/${this.id}`).request(method, params)
  }

  /** `other` is the group that messages and crossings go to. */
  async encode(call: Call, other: Group): Promise<Message> {
    const isForCoins = ['mint', 'burn', 'wrap', 'unwrap'].includes(call.do)
    if (isForCoins && this.chainId === undefined)
      return this.encode({ do: 'visit', to: 'puppet' }, other)
    const message = this.#moneyMessage(call, other) ?? (await this.#otherMessage(call, other))
    // The bytes of a plain call say nothing, and its value says all.
    if (message.data.length > 0) this.explain(message.to, message.data, call)
    return message
  }

  #moneyMessage(call: Call, other: Group): Message | undefined {
    const at = (name: string): Address => this.address(name)
    switch (call.do) {
      case 'pay':
        return call.asset === 'coin'
          ? { to: at(call.to), data: NO_BYTES, value: BigInt(call.amount) }
          : this.message(at(call.asset), 'transfer(address,uint256)', at(call.to), call.amount)
      case 'cross':
        return this.message(
          at('bridged'),
          'transferAcross(address,uint256,uint256)',
          other.address(call.to),
          call.amount,
          0,
        )
      case 'mint':
        return this.message(BALANCES_ADDRESS, 'mint(address,uint256)', at(call.to), call.amount)
      case 'burn':
        return this.message(BALANCES_ADDRESS, 'burn(uint256)', call.amount)
      case 'wrap':
        // The argument is ignored. It gives each amount its own bytes.
        return {
          ...this.#withTail(this.message(at('wrapped'), 'deposit()'), call.amount),
          value: BigInt(call.amount),
        }
      case 'unwrap':
        return this.message(at('wrapped'), 'withdraw(uint256)', call.amount)
      default:
        return undefined
    }
  }

  #withTail(message: Message, number: number): Message {
    return { ...message, data: concatBytes(message.data, encodeAbi(['uint256'], [number])) }
  }

  async #otherMessage(call: Call, other: Group): Promise<Message> {
    const messenger = this.address('messenger')
    switch (call.do) {
      case 'grant':
      case 'revoke':
        return this.#vote(call)
      case 'insert':
        return this.message(
          NativeAddress.crud,
          'insert(string,string,string,string)',
          TABLE,
          String(call.amount),
          '{"note":"五元"}',
          '',
        )
      case 'message':
        return this.message(
          messenger,
          'send(uint256,address,bytes,uint256,uint256)',
          0,
          other.address(call.to),
          NO_BYTES,
          0,
          MESSAGE_GAS,
        )
      case 'deliver':
      case 'acknowledge':
        return this.message(
          messenger,
          `${call.do}(uint256,bytes)`,
          0,
          await this.inbox(call.do !== 'deliver'),
        )
      case 'skip':
      case 'skipAnswer':
        return this.message(
          messenger,
          'skip(uint256,bool,bytes)',
          0,
          call.do !== 'skip',
          await this.inbox(call.do !== 'skip'),
        )
      case 'run':
      case 'setHook':
        return this.message(
          this.address(call.on),
          `${call.do}(bytes)`,
          await this.#program(call.program, other),
        )
      default:
        return { to: this.address('to' in call ? call.to : 'puppet'), data: NO_BYTES, value: 0n }
    }
  }

  #vote({ do: verb, right, value }: Call & { readonly do: 'grant' | 'revoke' }): Message {
    const role = ROLES[right]
    if (role !== undefined)
      return this.message(role[0], `${verb}${role[1]}(address)`, this.address(String(value)))
    if (right === 'setting')
      return this.message(
        NativeAddress.systemConfig,
        'setValueByKey(string,string)',
        'tx_count_limit',
        String(value),
      )
    // Accounts of a group that got the extension later have no coins for fees.
    return this.message(BALANCES_ADDRESS, 'setGasPrice(uint256)', this.hasGenesisCoins ? value : 0)
  }

  async #program(operations: readonly Operation[], other: Group): Promise<Uint8Array> {
    const [first, ...rest] = operations
    if (first === undefined) return NO_BYTES
    return programOf(first.op, await this.#operand(first, other), await this.#program(rest, other))
  }

  async #operand(operation: Operation, other: Group): Promise<Message> {
    if ('call' in operation) return this.encode(operation.call, other)
    if (operation.op === 'create') {
      const data = fromHex(`73${this.address(operation.to)}ff`)
      this.explain(undefined, data, { do: 'selfdestruct', to: operation.to })
      return { to: ZERO_ADDRESS, data, value: BigInt(operation.amount) }
    }
    const count = operation.op === 'write' ? operation.slots : HEAVY_CALLS
    return { to: NativeAddress.systemConfig, data: NO_BYTES, value: BigInt(count) }
  }
}

/** A program of `Puppet`: one operation, and the rest. */
export function programOf(
  op: Operation['op'],
  { to, value, data }: Message,
  rest: Uint8Array = NO_BYTES,
): Uint8Array {
  return encodeAbi(
    ['uint256', 'address', 'uint256', 'bytes', 'bytes'],
    [OPERATIONS.indexOf(op), to, value, data, rest],
  )
}
