/** A group of four organisations, mined by hand. It is closed, unless a test closes it later. */
import { concatBytes, toHex } from '@bcos-ts/common'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { ParallelInit } from '@bcos-ts/executor/internal'
import { type Chain, chainContracts, openChain } from '@bcos-ts/node'
import type { NativeContract } from '@bcos-ts/precompiled'
import {
  type Address,
  type ClosedGroup,
  type ExtensionName,
  GENESIS_DEFAULTS,
  type GenesisParameters,
  GROUP_MEMBERS_ADDRESS,
  type Receipt,
  signTransaction,
  type Transaction,
  type VersionRules,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import {
  type AbiValue,
  decodeAbi,
  decodeErrorText,
  encodeAbi,
  selectorOf,
} from '@bcos-ts/protocol/internal/abi'
import type { EthereumGenesis } from '@bcos-ts/protocol/internal/ethereum'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'

export const suites = await createNodeSuites()

export interface Party {
  readonly keys: KeyPair
  readonly address: Address
  readonly nodeKeys: KeyPair
  readonly nodeId: string
}

export function partyOf(digit: number, suite: CryptoSuite = suites.standard): Party {
  const [keys, nodeKeys] = [digit, 100 + digit].map((one) =>
    suite.keyPair(new Uint8Array(32).fill(one)),
  )
  const address = toHex(suite.address(keys!.publicKey))
  return { keys: keys!, address, nodeKeys: nodeKeys!, nodeId: toHex(nodeKeys!.publicKey) }
}

/** A recipient, then a signature with its arguments, or plain call data. */
export type Call =
  | readonly [to: Address, signature: string, ...values: readonly AbiValue[]]
  | readonly [to: Address | undefined, data: Uint8Array]

export const setMember = ({ address, nodeId }: Party, role: string): Call => [
  GROUP_MEMBERS_ADDRESS,
  'setMember(address,string,string)',
  `0x${address}`,
  role,
  nodeId,
]

export const setAccount = ({ address }: Party, right: string): Call => [
  GROUP_MEMBERS_ADDRESS,
  'setAccounts(string,string)',
  address,
  right,
]

export interface ClosedChainInit {
  readonly sealers: readonly Party[]
  readonly approvals?: ClosedGroup['approvals']
  readonly isOpen?: boolean
  readonly hasDocuments?: boolean
  readonly hasHiddenSettlement?: boolean
  readonly extensions?: readonly ExtensionName[]
  readonly terms?: Required<GenesisParameters>['terms']
  readonly groupId?: number
  readonly suite?: CryptoSuite
  readonly rules?: VersionRules
  readonly storage?: TableStorage
  readonly parallel?: ParallelInit
  readonly ethereum?: EthereumGenesis
  readonly customContracts?: readonly NativeContract[]
}

export class ClosedChain {
  readonly chain: Chain
  readonly storage: TableStorage
  readonly suite: CryptoSuite
  #nonce = 0n

  private constructor(chain: Chain, storage: TableStorage, suite: CryptoSuite) {
    this.chain = chain
    this.storage = storage
    this.suite = suite
  }

  static async open(init: ClosedChainInit): Promise<ClosedChain> {
    const { sealers, approvals = 'majority', groupId = 1, rules, parallel } = init
    const { suite = suites.standard, storage = createMemoryStorage() } = init
    const closed = { approvals, members: sealers.map(({ address }) => address) }
    const genesis = {
      ...GENESIS_DEFAULTS,
      groupId,
      sealers: sealers.map(({ nodeId }) => nodeId),
      timestamp: 1n,
      epochSealerCount: 1,
      rules,
      ...(init.ethereum !== undefined && { ethereum: init.ethereum }),
      ...(init.extensions && { extensions: init.extensions }),
      ...(init.terms && { terms: init.terms }),
      ...(init.isOpen !== true && { closed }),
      ...(init.hasHiddenSettlement && { privateExtensions: ['hidden_settlement' as const] }),
      ...(init.hasDocuments && { privateExtensions: ['documents' as const] }),
    }
    if (init.storage === undefined) await storage.start()
    const contracts = chainContracts(suites, init.customContracts)
    const chain = await openChain({ suite, storage, genesis, parallel, ...contracts })
    return new ClosedChain(chain, storage, suite)
  }

  dataOf([, what, ...values]: Call): Uint8Array {
    if (typeof what !== 'string') return what
    const types = what.slice(what.indexOf('(') + 1, -1)
    const data = encodeAbi(types === '' ? [] : types.split(','), values)
    return concatBytes(selectorOf(what, this.suite), data)
  }

  transaction({ keys }: Party, call: Call, value = 0n): Transaction {
    const terms = { gasPrice: 1n, gas: 1n, blockLimit: 500n, value, chainId: 1n, groupId: 1n }
    const content = { to: call[0], data: this.dataOf(call), extraData: new Uint8Array(0) }
    return signTransaction({ nonce: (this.#nonce += 1n), ...terms, ...content }, keys, this.suite)
  }

  async mine(transactions: readonly Transaction[]): Promise<readonly Receipt[]> {
    const { store, executor } = this.chain
    const head = store.head()
    const place = { number: head.number + 1, parentHash: store.headHash() }
    const header = { ...head, ...place, transactionsRoot: ZERO_HASH, extraData: [] }
    const executed = executor.execute({ header, transactions, receipts: [], signatures: [] })
    await store.commit(executed, [])
    return executed.block.receipts
  }

  /** The result code of a transaction in a block of its own, or the message of its failure. */
  async send(by: Party, call: Call): Promise<number | string> {
    const [receipt] = await this.mine([this.transaction(by, call)])
    return this.resultOf(receipt!)
  }

  /** The results of one call of several members, in one block. */
  async sendAll(all: readonly Party[], call: Call): Promise<readonly (number | string)[]> {
    const receipts = await this.mine(all.map((by) => this.transaction(by, call)))
    return receipts.map((receipt) => this.resultOf(receipt))
  }

  async deploy(by: Party, code: Uint8Array): Promise<Address> {
    const [receipt] = await this.mine([this.transaction(by, [undefined, code])])
    return receipt!.contractAddress
  }

  /** The text that a read-only call returns. */
  read({ address }: Party, call: Call): string {
    const request = { from: address, to: call[0], value: 0n, data: this.dataOf(call) }
    return String(decodeAbi(['string'], this.chain.executor.call(request).output)[0])
  }

  resultOf({ status, output }: Pick<Receipt, 'status' | 'output'>): number | string {
    if (status !== 0) return decodeErrorText(output, this.suite) ?? `status ${status}`
    return output.length === 0 ? 0 : Number(decodeAbi(['int256'], output)[0])
  }
}
