/**
 * Hidden assets on a chain of native contracts, with a wallet for each owner.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { World } from '@bcos-ts/fixtures/precompiled/world'
import {
  createHiddenTransferVerifier,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
  type TransferProofs,
} from '@bcos-ts/privacy'
import {
  type AbiValue,
  decodeAbi,
  type DecodedAbiValue,
  encodeAbi,
  selectorOf,
} from '@bcos-ts/protocol/abi'
import { type Address, withHiddenTransfers } from '@bcos-ts/protocol/internal'
import type { NativeOutcome } from '@bcos-ts/protocol/internal/ports'
import { hiddenTransferContracts } from '../src/index.ts'

export const OWNERS: readonly [Address, Address, Address] = [
  'a1'.repeat(20),
  'b0'.repeat(20),
  'ca'.repeat(20),
]

type Call = Parameters<HiddenAssetContract['write']>[0]

export class AssetWorld {
  readonly #world: World
  readonly #proofs: TransferProofs
  readonly #keys = new Map<Address, Uint8Array>()
  /** Call data of the last transaction. */
  lastData: Uint8Array = new Uint8Array(0)
  /** Changes the arguments of a transaction, as another program could. */
  change: (values: readonly AbiValue[]) => readonly AbiValue[] = (values) => values

  private constructor(world: World, proofs: TransferProofs) {
    this.#world = world
    this.#proofs = proofs
  }

  static async start(proofs: TransferProofs): Promise<AssetWorld> {
    const builtIn = hiddenTransferContracts(createHiddenTransferVerifier())
    const world = new World({ builtIn, rules: withHiddenTransfers() })
    return new AssetWorld(await world.start(), proofs)
  }

  get suite(): World['suite'] {
    return this.#world.suite
  }

  client(owner: Address): HiddenAssetContract<void> {
    return {
      account: { address: owner },
      write: async ({ signature, values }) =>
        this.send(owner, this.#encode({ signature, values: this.change(values) })),
      read: async ({ outputs, ...call }) => this.#read(this.#encode(call), outputs),
    }
  }

  wallet(owner: Address, asset: string): HiddenWallet<void> {
    const viewingKey = this.#keys.get(owner) ?? createViewingKey()
    this.#keys.set(owner, viewingKey)
    return new HiddenWallet({
      contract: this.client(owner),
      asset,
      viewingKey,
      proofs: this.#proofs,
    })
  }

  async supplyOf(asset: string): Promise<bigint> {
    const call = { signature: 'assetOf(string)', values: [asset] }
    const [, , supply] = this.#read(this.#encode(call), ['address', 'bytes', 'uint256'])
    return BigInt(String(supply))
  }

  /** A transaction in a block of its own. Throws when it fails. */
  async send(origin: Address, input: Uint8Array): Promise<void> {
    this.lastData = input
    outputOf(
      await this.#world.block((block) => block.call({ to: HIDDEN_ASSET_ADDRESS, origin, input })),
    )
  }

  criticalFields(data: Uint8Array): readonly string[] | undefined {
    return this.#world.open().session.criticalFields(HIDDEN_ASSET_ADDRESS, data)
  }

  #read(input: Uint8Array, outputs: readonly string[]): readonly DecodedAbiValue[] {
    const call = { to: HIDDEN_ASSET_ADDRESS, origin: OWNERS[0], input }
    return decodeAbi(outputs, outputOf(this.#world.open().call(call)))
  }

  #encode({ signature, values }: Call): Uint8Array {
    const types = signature.slice(signature.indexOf('(') + 1, -1).split(',')
    return concatBytes(selectorOf(signature, this.suite), encodeAbi(types, values))
  }
}

function outputOf(outcome: NativeOutcome): Uint8Array {
  if (outcome.type === 'failed') throw new Error(outcome.text)
  return outcome.output
}
