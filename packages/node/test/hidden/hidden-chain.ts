/** Hidden assets on a chain on which only one account may deploy, with a contract that tries the odd rules of 2.x on them. */
import { bareHex, concatBytes, toHex } from '@bcos-ts/common/internal'
import type { KeyPair } from '@bcos-ts/crypto'
import {
  type MemoryChain,
  memoryChain,
  type MemoryChainInit,
  suite,
} from '@bcos-ts/fixtures/node/memory-chain'
import { compiled } from '@bcos-ts/fixtures/node/solidity'
import {
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
  publicViewingKey,
  TransferProofs,
} from '@bcos-ts/privacy'
import {
  type Address,
  type Receipt,
  type VersionRules,
  withHiddenTransfers,
} from '@bcos-ts/protocol/internal'
import {
  type AbiValue,
  decodeAbi,
  type DecodedAbiValue,
  decodeErrorText,
  encodeAbi,
  selectorOf,
} from '@bcos-ts/protocol/internal/abi'

const AGENT = `pragma solidity ^0.6.10;
contract Agent {
    address constant ASSETS = address(0x4002);
    mapping(uint256 => bool) slots;

    function forward(bytes memory data) public { (bool isDone, ) = ASSETS.call(data); check(isDone); }
    function delegate(bytes memory data) public { (bool isDone, ) = ASSETS.delegatecall(data); check(isDone); }
    function readOnly(bytes memory data) public view { (bool isDone, ) = ASSETS.staticcall(data); check(isDone); }
    function callCode(bytes memory data) public {
        bool isDone;
        assembly { isDone := callcode(gas(), 0x4002, 0, add(data, 32), mload(data), 0, 0) }
        check(isDone);
    }
    function revertAfter(bytes memory data) public { try this.fail(data, false) {} catch {} }
    function createAfter(bytes memory data) public { forward(data); this.create{gas: 100000}(); }
    // The refused creation empties the list of changes. The failure then shortens it to its old length.
    function cutAfter(bytes memory data, uint256 changes) public {
        for (uint256 i = 0; i < changes; i++) slots[i] = true;
        try this.fail(data, true) {} catch {}
    }
    function askAfter(bytes memory data, bytes memory question) public returns (bytes memory answer) {
        forward(data);
        (, answer) = ASSETS.staticcall(question);
    }
    // How many calls succeed before the first one fails.
    function repeat(address to, bytes memory data, uint256 most) public returns (uint256 count) {
        for (; count < most; count++) { (bool isDone, ) = to.call(data); if (!isDone) break; }
    }

    function create() public { assembly { pop(create(0, 0, 0)) } }
    function fail(bytes memory data, bool isAfterCreation) public {
        if (isAfterCreation) this.create{gas: 100000}();
        forward(data);
        revert();
    }
    function check(bool isDone) private pure {
        if (!isDone) assembly { returndatacopy(0, 0, returndatasize()) revert(0, returndatasize()) }
    }
}`

let agentCode: Uint8Array | undefined

const keysOf = (byte: number): KeyPair => suite.keyPair(new Uint8Array(32).fill(byte))
/** Only the administrator may deploy and change the system configuration. */
export const [ADMINISTRATOR, BANK, ALICE, BOB] = [keysOf(1), keysOf(2), keysOf(3), keysOf(4)]
export const ASSET = 'euro'
export const AUDITOR_KEY: Uint8Array = createViewingKey()
export const AUDITOR: Uint8Array = publicViewingKey(AUDITOR_KEY)

const PERMISSION = '1005'.padStart(40, '0')
const proofs = new TransferProofs()

export const addressOf = ({ publicKey }: KeyPair): Address => toHex(suite.address(publicKey))

export type Call = Parameters<HiddenAssetContract['write']>[0]
export type Client = HiddenAssetContract<Receipt>

/** How a call reaches the native contract through the agent. A number is the `changes` of `cutAfter`. */
export type Route =
  | 'forward'
  | 'delegate'
  | 'readOnly'
  | 'callCode'
  | 'revertAfter'
  | 'createAfter'
  | number

function encode({ signature, values }: Call): Uint8Array {
  const types = signature.slice(signature.indexOf('(') + 1, -1)
  const data = encodeAbi(types === '' ? [] : types.split(','), values)
  return concatBytes(selectorOf(signature, suite), data)
}

export const callOf = (signature: string, ...values: readonly AbiValue[]): Uint8Array =>
  encode({ signature, values })

export function routed(route: Route, data: Uint8Array): Uint8Array {
  return typeof route === 'number'
    ? callOf('cutAfter(bytes,uint256)', data, route)
    : callOf(`${route}(bytes)`, data)
}

export class HiddenChain {
  readonly chain: MemoryChain
  agent: Address = ''
  readonly #viewingKeys = new Map<Address, Uint8Array>()

  private constructor(chain: MemoryChain) {
    this.chain = chain
  }

  /** By default, the genesis has only `hidden_transfers=true`. */
  static async start(
    rules: VersionRules = withHiddenTransfers(),
    init: MemoryChainInit = {},
  ): Promise<HiddenChain> {
    const started = new HiddenChain(await memoryChain({ ...init, rules }))
    agentCode ??= compiled(AGENT).get('Agent')!
    started.agent = (await started.send(ADMINISTRATOR, undefined, agentCode)).contractAddress
    for (const table of ['_sys_tables_', '_sys_config_']) {
      const grant = callOf('insert(string,string)', table, `0x${addressOf(ADMINISTRATOR)}`)
      await started.send(ADMINISTRATOR, PERMISSION, grant)
    }
    return started
  }

  /** A transaction in a block of its own. Throws the reason when it fails. */
  async send(signer: KeyPair, to: Address | undefined, data: Uint8Array): Promise<Receipt> {
    const { block } = await this.chain.mine(this.chain.transaction(to, data, signer))
    return succeeded(block.receipts[0]!)
  }

  /** The client of the signer's account. With a route, its calls go through the agent. */
  client(signer: KeyPair, route?: Route, to: Address = HIDDEN_ASSET_ADDRESS): Client {
    return {
      account: { address: addressOf(signer) },
      write: async (call) =>
        route === undefined
          ? this.send(signer, to, encode(call))
          : this.send(signer, this.agent, routed(route, encode(call))),
      read: async ({ outputs, ...call }) => this.read(encode(call), outputs, to),
      at: (other) => this.client(signer, route, bareHex(other)),
      deploy: (codeFor) => this.send(signer, undefined, codeFor(suite.name)),
    }
  }

  /** The client of the agent's own account, for a user who may not deploy. */
  agentClient(route: Route = 'forward'): Client {
    return { ...this.client(BOB, route), account: { address: this.agent } }
  }

  /** A wallet that remembers nothing. */
  wallet<TResult>(contract: HiddenAssetContract<TResult>): HiddenWallet<TResult> {
    const { address } = contract.account
    const viewingKey = this.#viewingKeys.get(address) ?? createViewingKey()
    this.#viewingKeys.set(address, viewingKey)
    return new HiddenWallet({ contract, asset: ASSET, viewingKey, proofs })
  }

  /** The data of the transaction that an operation would send now. */
  async prepare(client: Client, operate: (wallet: HiddenWallet) => Promise<unknown>) {
    let data: Uint8Array = new Uint8Array(0)
    await operate(this.wallet({ ...client, write: async (call) => void (data = encode(call)) }))
    return data
  }

  read(
    data: Uint8Array,
    outputs: readonly string[],
    to: Address = HIDDEN_ASSET_ADDRESS,
  ): readonly DecodedAbiValue[] {
    const call = { from: addressOf(BOB), to, value: 0n, data }
    return decodeAbi(outputs, succeeded(this.chain.executor.call(call)).output)
  }

  supply(): bigint {
    const [, , supply] = this.read(callOf('assetOf(string)', ASSET), [
      'address',
      'bytes',
      'uint256',
    ])
    return BigInt(String(supply))
  }
}

function succeeded<T extends Pick<Receipt, 'status' | 'output'>>(result: T): T {
  if (result.status === 0) return result
  throw new Error(decodeErrorText(result.output, suite) ?? `status ${result.status}`)
}
