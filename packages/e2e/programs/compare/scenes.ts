import type { CryptoSuite } from '@bcos-ts/crypto'
import type { Address } from '@bcos-ts/protocol'
import { CodeScene } from './code-scene.ts'
import { EthereumScene } from './ethereum-scene.ts'
import { GasScene } from './gas-scene.ts'
import { MixedScene } from './mixed-scene.ts'
import { NativeScene } from './native-scene.ts'
import { NumbersScene } from './numbers-scene.ts'
import type { ChainKind } from './reference-node.ts'
import type { Scene } from './scene.ts'
import { TableScene } from './table-scene.ts'
import { WideGasScene } from './wide-gas-scene.ts'

export interface SceneInit {
  readonly seed: number
  readonly suite: CryptoSuite
  /** The contract that makes the calls that it is told to make. */
  readonly runner: Address
  /** Of the only sealer. */
  readonly nodeId: string
}

export interface SceneKind {
  readonly chain?: ChainKind
  readonly open: (init: SceneInit) => Scene
}

const BLOCKS = 25

export const SCENES: Readonly<Record<string, SceneKind>> = {
  code: { open: (init) => new CodeScene(init, BLOCKS) },
  ethereum: { open: (init) => new EthereumScene(init, BLOCKS) },
  gas: { open: (init) => new GasScene(init, BLOCKS) },
  mixed: {
    open: (init) =>
      new MixedScene(init.seed, [new NativeScene(init, BLOCKS), new CodeScene(init, BLOCKS)]),
  },
  natives: { open: (init) => new NativeScene(init, BLOCKS, { hasHugeGasLimits: true }) },
  numbers: { open: (init) => new NumbersScene(init) },
  tables: { open: (init) => new TableScene({ ...init, blocks: BLOCKS }) },
  'wide-gas': { open: (init) => new WideGasScene(init, BLOCKS) },
}
