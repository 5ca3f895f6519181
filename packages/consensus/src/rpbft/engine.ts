import { forwarding } from '@bcos-ts/protocol/internal/parts'
import type { ConsensusEngine, ImportResult, TxPool } from '@bcos-ts/protocol/ports'
import { PbftDriver, type PbftDriverInit } from '../driver/pbft-driver.ts'
import type { PbftVariant } from '../driver/variant.ts'
import { RPBFT_DEFAULTS, type RpbftHost, type RpbftOptions } from './host.ts'
import { PrepareTree } from './prepare-tree.ts'
import { isRotation } from './rotation-transaction.ts'
import { Rotation } from './rotation.ts'

/**
 * rPBFT for one group: PBFT among the working sealers. Rotation transactions of their leaders replace them one by one.
 * The other sealers follow by synchronisation. See `createPbftEngine`.
 */
export function createRpbftEngine(
  host: RpbftHost,
  options: Partial<RpbftOptions> = {},
): ConsensusEngine {
  return new PbftDriver(rpbftParts(host, options))
}

/** The parts that rPBFT adds to the PBFT driver. */
export function rpbftParts(
  host: RpbftHost,
  options: Partial<RpbftOptions> = {},
): PbftDriverInit & { readonly variant: PbftVariant } {
  const complete = { ...RPBFT_DEFAULTS, ...options }
  return {
    host: { ...host, pool: withoutRotations(host.pool) },
    options,
    variant: {
      type: 'rpbft',
      rotation: new Rotation(host),
      spreading: (plain, isBcosTsPeer) =>
        complete.isPrepareByTree
          ? new PrepareTree({ ...host, isBcosTsPeer }, complete, plain)
          : plain,
    },
  }
}

const NOT_TAKEN: ImportResult = { status: 0, reason: 'a rotation is valid only in its block' }

/**
 * A pool that imports no rotation transactions. Each is valid only in its own proposal. In the pool it would stay until a leader sealed it
 * as an ordinary transaction of another block.
 */
function withoutRotations(pool: RpbftHost['pool']): RpbftHost['pool'] {
  return forwarding(pool, {
    import: (transaction, from) =>
      isRotation(transaction) ? NOT_TAKEN : pool.import(transaction, from),
  } satisfies Partial<TxPool>)
}
