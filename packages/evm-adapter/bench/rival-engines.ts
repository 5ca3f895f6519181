/**
 * The engines of `rivals.ts`. Each starts empty, with the rules of Osaka, and is used through its public API.
 * @module
 */
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { fromHex, to0x } from '@bcos-ts/common'
import { createEvm } from '@bcos-ts/evm-adapter'
import { Common, Hardfork, Mainnet } from '@ethereumjs/common'
import { createEVM } from '@ethereumjs/evm'
import { createAddressFromString } from '@ethereumjs/util'

export const SENDER = `0x${'5e'.repeat(20)}`
const GAS = 16_000_000n

/** What all engines must agree on. */
export interface Outcome {
  readonly output: string
  readonly gasUsed: number
  /** The topics and the data of each log. */
  readonly logs: readonly (readonly string[])[]
}

export interface Prepared {
  /** Of the first call. */
  readonly outcome: Outcome
  readonly call: (data: Uint8Array) => unknown
}

/** Deploys the code, and calls it once. */
export type Engine = (code: Uint8Array, data: Uint8Array) => Prepared | Promise<Prepared>

export const ours: Engine = (code, first) => {
  const evm = createEvm({ gas: GAS })
  const to = evm.send({ from: SENDER, data: code }).createdAddress!
  const call = (data: Uint8Array) => evm.send({ from: SENDER, to, data })
  const { output, gasUsed, logs } = call(first)
  const shown = logs.map((log) => [...log.topics, log.data].map(to0x))
  return { outcome: { output: to0x(output), gasUsed, logs: shown }, call }
}

/** `runCall` does less than a transaction, so the base gas is added here. The state is the default one, without a trie. */
export const ethereumjs: Engine = async (code, first) => {
  const evm = await createEVM({ common: new Common({ chain: Mainnet, hardfork: Hardfork.Osaka }) })
  const caller = createAddressFromString(SENDER)
  const { createdAddress: to } = await evm.runCall({ caller, data: code, gasLimit: GAS })
  if (to === undefined) throw new Error('@ethereumjs/evm has not deployed the contract')
  const call = (data: Uint8Array) => {
    evm.journal.cleanJournal()
    evm.stateManager.originalStorageCache.clear()
    return evm.runCall({ caller, to, data, gasLimit: GAS })
  }
  const { returnValue, executionGasUsed, logs = [] } = (await call(first)).execResult
  const baseGas = first.reduce((sum, byte) => sum + (byte === 0 ? 4 : 16), 21_000)
  const outcome = {
    output: to0x(returnValue),
    gasUsed: baseGas + Number(executionGasUsed),
    logs: logs.map(([, topics, bytes]) => [...topics, bytes].map(to0x)),
  }
  return { outcome, call }
}

/** EDR offers revm only behind JSON-RPC. The measured method is `eth_call`, which neither keeps writes nor mines a block. */
export function edrIn(folder: string): Engine {
  const edr = createRequire(join(resolve(folder), 'package.json'))('@nomicfoundation/edr')
  const context = new edr.EdrContext()
  const registered = context.registerProviderFactory(edr.L1_CHAIN_TYPE, edr.l1ProviderFactory())
  return async (code, first) => {
    await registered
    const provider = await context.createProvider(
      edr.L1_CHAIN_TYPE,
      edrConfig(edr),
      { enable: false, decodeConsoleLogInputsCallback: () => [], printLineCallback: () => {} },
      { subscriptionCallback: () => {} },
      new edr.ContractDecoder(),
    )
    const ask = async (method: string, ...params: unknown[]) => {
      const request = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
      const { data: answer } = await provider.handleRequest(request)
      const { result, error } = typeof answer === 'string' ? JSON.parse(answer) : answer
      if (error !== undefined) throw new Error(`EDR has refused ${method}: ${error.message}`)
      return result
    }
    const mine = async (transaction: object) =>
      ask('eth_getTransactionReceipt', await ask('eth_sendTransaction', transaction))
    await ask('hardhat_impersonateAccount', SENDER)
    const { contractAddress } = await mine({ from: SENDER, data: to0x(code) })
    const transaction = { from: SENDER, to: contractAddress, data: to0x(first) }
    const call = (data: Uint8Array) =>
      ask('eth_call', { ...transaction, data: to0x(data) }, 'latest')
    const output = await call(first)
    const { gasUsed, logs } = await mine(transaction)
    const shown = logs.map((log: { topics: string[]; data: string }) => log.topics.concat(log.data))
    return { outcome: { output, gasUsed: Number(gasUsed), logs: shown }, call }
  }
}

function edrConfig(edr: ReturnType<NodeJS.Require>): object {
  const sender = { address: fromHex(SENDER), balance: 10n ** 24n }
  return {
    allowBlocksWithSameTimestamp: true,
    allowUnlimitedContractSize: false,
    bailOnCallFailure: true,
    bailOnTransactionFailure: true,
    chainId: 1337n,
    coinbase: new Uint8Array(20),
    defaultTransactionGasLimit: GAS,
    genesisState: [...edr.l1GenesisState(edr.l1HardforkFromString(edr.OSAKA)), sender],
    hardfork: edr.OSAKA,
    initialBaseFeePerGas: 0n,
    minGasPrice: 0n,
    mining: { autoMine: true, blockGasLimit: GAS, memPool: { order: edr.MineOrdering.Fifo } },
    network: { genesisBlockGasLimit: GAS },
    networkId: 1337n,
    observability: {},
    ownedAccounts: [],
    precompileOverrides: [],
  }
}
