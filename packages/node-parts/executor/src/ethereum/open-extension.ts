/**
 * The settings and parts of the extension `ethereum` for one block.
 * @module
 */
import { EXTENSION_KEYS, SystemTableName, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import {
  DIRECT_CALLS_KEY,
  ETHEREUM_CHAIN_ID_KEY,
  GAS_PRICE_KEY,
} from '@bcos-ts/protocol/internal/ethereum'
import type {
  BlockStore,
  EthereumMachine,
  NativeSession,
  VirtualMachine,
} from '@bcos-ts/protocol/internal/ports'
import { committedConfig } from '../committed-config.ts'
import { EngineNeedsExtensionError, OlderPartError } from '../errors.ts'
import { type EthereumParameters, sealerOf, type World } from '../world.ts'
import { accountOfNode, least } from './fees.ts'

/** Upper bound of the gas limit. Frames count gas in a `number`, and sums of such amounts must stay exact. */
const GAS_MAX = 2n ** 52n

/**
 * Checks at the start of a node that its virtual machine fits the group. Throws {@link OlderPartError} for a machine
 * that cannot run the group, and {@link EngineNeedsExtensionError} when `tx_execute.evm` names an engine that the group
 * would never use.
 */
export function assertMachine(
  vm: VirtualMachine,
  chain: Pick<BlockStore, 'systemConfig'>,
  engine = 'built-in',
): void {
  if (chain.systemConfig(ETHEREUM_CHAIN_ID_KEY) !== undefined) machineOf(vm)
  else if (engine !== 'built-in') throw new EngineNeedsExtensionError(engine)
}

function machineOf(vm: VirtualMachine): EthereumMachine {
  const machine = vm.ofEthereum?.()
  if (machine !== undefined) return machine
  throw new OlderPartError(`the virtual machine "${vm.name}"`, 'ofEthereum')
}

/**
 * Returns a copy of a 2.x execution environment that follows the rules of the extension `ethereum`
 * instead. Throws {@link OlderPartError} if a component does not support those rules.
 */
export function withExtension(
  world: World,
  openNative: () => NativeSession,
  parameters: Partial<EthereumParameters> | undefined,
): World {
  const { tables, header, suite, rules } = world
  const vm = machineOf(world.vm)
  const ethereum = world.ethereum.ofEthereum?.()
  if (ethereum === undefined) throw new OlderPartError('the precompiled contracts', 'ofEthereum')
  const [setting] = tables.committedRows(SystemTableName.config, ETHEREUM_CHAIN_ID_KEY)
  const extension = {
    chainId: BigInt(committedConfig(tables, ETHEREUM_CHAIN_ID_KEY) ?? 0n),
    baseFee: BigInt(committedConfig(tables, GAS_PRICE_KEY) ?? 0n),
    coinbase: accountOfNode(sealerOf(header), suite) ?? ZERO_ADDRESS,
    blobBaseFee: 1n,
    prevRandao: 0n,
    gasMax: least(world.txGasLimit, GAS_MAX),
    codeBytesMax: rules.codeBytesMax,
    initCodeBytesMax: 2 * rules.codeBytesMax,
    takesUnprotected: false,
    ...parameters,
    vm,
    hasOlderContracts: Number(setting?.fields.get('enable_num')) > 0,
    hasDirectCalls: committedConfig(tables, DIRECT_CALLS_KEY) !== undefined,
    hasWorkReceipts: committedConfig(tables, EXTENSION_KEYS.work_receipts) !== undefined,
    openNative,
  }
  return { ...world, ethereum, extension }
}
