/**
 * Decides when the committee of an rPBFT group changes (protocol/rpbft §2, protocol/system-contracts §12).
 * @module
 */
import { DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol/internal'
import type { BlockStore } from '@bcos-ts/protocol/ports'

/** The reads of the committed chain that tell what it requires of the next block. */
type ChainReader = Pick<BlockStore, 'head' | 'membership' | 'systemConfig'>

/** Whether the next block should, or must, change the working sealers of rPBFT. */
export interface RotationDue {
  /** Whether the contract rotates the committee when the next block calls it. The leader adds the call. */
  readonly isDue: boolean
  /**
   * Whether a proposal without the rotation call is refused. It is `false` if only the committee size has changed: C++ nodes compare the
   * size with its former value, which is not on the chain.
   */
  readonly isRequired: boolean
}

const NOT_DUE: RotationDue = { isDue: false, isRequired: false }

/** Whether the next block must rotate the committee. Never true for block 1 or when all sealers work. */
export function rotationDue(
  chain: ChainReader,
  { rotation }: Pick<VersionRules, 'rotation'> = DEFAULT_RULES,
): RotationDue {
  const { number } = chain.head()
  if (number === 0 || rotation === 'turns') return NOT_DUE
  const size = numberOf(chain, 'rpbft_epoch_sealer_num')
  const epoch = numberOf(chain, 'rpbft_epoch_block_num')
  const notice = numberOf(chain, 'notify_rotate')
  const { sealers, workingSealers } = chain.membership()
  const isNotified = notice !== undefined && notice.value !== 0
  const isShort = size !== undefined && workingSealers.length < Math.min(size.value, sealers.length)
  const isEpochOver =
    epoch !== undefined && epoch.value > 0 && (number - epoch.enabledAt) % epoch.value === 0
  const isRequired = isNotified || isShort || isEpochOver
  return { isRequired, isDue: isRequired || size?.enabledAt === number }
}

interface Setting {
  readonly value: number
  /** Number of the block that set the value. */
  readonly enabledAt: number
}

function numberOf(chain: ChainReader, key: string): Setting | undefined {
  const setting = chain.systemConfig(key)
  const value = Number(setting?.value)
  return setting === undefined || !Number.isSafeInteger(value)
    ? undefined
    : { value, enabledAt: setting.enableNumber }
}
