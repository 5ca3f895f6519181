/** A chain of one sealer in memory, with everything that executes in a running node, mined by hand. */
import { concatBytes, fromHex } from '@bcos-ts/common'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { ParallelInit } from '@bcos-ts/executor/internal'
import { type Chain, chainContracts, type ChainContracts, openChain } from '@bcos-ts/node'
import {
  type Block,
  GENESIS_DEFAULTS,
  type GenesisParameters,
  type Receipt,
  signTransaction,
  type Transaction,
  type VersionRules,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import type { EthereumGenesis } from '@bcos-ts/protocol/internal/ethereum'
import type { ExecutedBlock, TableStorage } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'

export const suites = await createNodeSuites()
export const suite = suites.standard

const keys = suite.keyPair(new Uint8Array(32).fill(7))

export interface MemoryChain extends Chain {
  readonly storage: TableStorage
  /** Signed by the chain's own account, unless another is given. */
  transaction(
    to: string | undefined,
    data: Uint8Array,
    signer?: KeyPair,
    value?: bigint,
  ): Transaction
  /** The next block with these transactions, not yet executed. */
  proposal(...transactions: readonly Transaction[]): Block
  /** Executes and commits a block. */
  mine(...transactions: readonly Transaction[]): Promise<ExecutedBlock>
  /** The receipt of a transaction in a block of its own. */
  send(to: string | undefined, data: Uint8Array): Promise<Receipt>
}

export interface MemoryChainInit {
  readonly txGasLimit?: number
  readonly storage?: TableStorage
  readonly parallel?: ParallelInit
  readonly rules?: VersionRules | undefined
  readonly ethereum?: EthereumGenesis | undefined
  readonly privateExtensions?: NonNullable<GenesisParameters['privateExtensions']>
  readonly extensions?: NonNullable<GenesisParameters['extensions']>
  readonly closed?: NonNullable<GenesisParameters['closed']>
  readonly sealers?: GenesisParameters['sealers']
  readonly timestamp?: bigint
  readonly owner?: string
  readonly contracts?: ChainContracts
  readonly suite?: CryptoSuite
}

export async function memoryChain({
  txGasLimit = 300_000_000,
  storage = createMemoryStorage(),
  parallel,
  ethereum,
  contracts = chainContracts(suites),
  suite: given = suite,
  ...choices
}: MemoryChainInit = {}): Promise<MemoryChain> {
  await storage.start()
  const genesis = {
    ...GENESIS_DEFAULTS,
    groupId: 1,
    sealers: ['ab'.repeat(64)],
    epochSealerCount: 1,
    txGasLimit,
    ...choices,
    ...(ethereum && { ethereum }),
  }
  const chain = await openChain({ suite: given, storage, genesis, parallel, ...contracts })
  let nonce = 1n
  const transaction = (
    to: string | undefined,
    data: Uint8Array,
    signer = keys,
    value = 0n,
  ): Transaction =>
    signTransaction(
      {
        nonce: (nonce += 1n),
        gasPrice: 1n,
        gas: 1n,
        blockLimit: 500n,
        to,
        value,
        data,
        chainId: 1n,
        groupId: 1n,
        extraData: new Uint8Array(0),
      },
      signer,
      given,
    )
  const proposal = (...transactions: readonly Transaction[]): Block => {
    const head = chain.store.head()
    return {
      header: {
        ...head,
        number: head.number + 1,
        parentHash: chain.store.headHash(),
        transactionsRoot: ZERO_HASH,
        timestamp: head.timestamp + 1n,
        extraData: [],
        sealerList: genesis.sealers,
      },
      transactions,
      receipts: [],
      signatures: [],
    }
  }
  const mine = async (...transactions: readonly Transaction[]): Promise<ExecutedBlock> => {
    const executed = chain.executor.execute(proposal(...transactions))
    await chain.store.commit(executed, [])
    return executed
  }
  const send = async (to: string | undefined, data: Uint8Array): Promise<Receipt> =>
    (await mine(transaction(to, data))).block.receipts[0]!
  return { ...chain, storage, transaction, proposal, mine, send }
}

/** Bytes of hexadecimal text; blanks between instructions are for the reader. */
export function assembled(code: string): Uint8Array {
  return fromHex(code.replaceAll(/\s/g, ''))
}

/** Init code that returns the code as it stands. */
export function deployer(code: string): Uint8Array {
  const bytes = assembled(code)
  const size = bytes.length.toString(16).padStart(4, '0')
  return concatBytes(fromHex(`61${size}80600c6000396000f3`), bytes)
}
