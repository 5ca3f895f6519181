import { EMPTY_BYTES } from '@bcos-ts/common'
import { ArchiveError } from '@bcos-ts/storage-crud'
import { archivesAmong } from '@bcos-ts/storage-crud/archive'
import type { Place } from './place.ts'

interface Claim {
  readonly groupId: number
  /** The id of this node. */
  readonly self: string
  /** The first block of the file that it writes. */
  readonly first: number
}

/**
 * Runs `work` unless another node is archiving the group in the same place. All nodes reach a block at the same moment, and
 * one could overwrite a file on which the other already relies. Throws `STORAGE_ARCHIVE`.
 */
export async function withClaim<T>(
  target: Place,
  { groupId, self, first }: Claim,
  work: () => Promise<T>,
): Promise<T> {
  const start = `group${groupId}-claimed-by-`
  const ownStart = start + self.slice(0, 16)
  const own = `${ownStart}-from-${first}`
  await target.put(own, EMPTY_BYTES)
  try {
    const names = await target.names(`group${groupId}-`)
    const files = archivesAmong(names, groupId)
    // A place may forbid removals, so a claim also ends when its file exists.
    const isOpen = (name: string): boolean => {
      const block = Number(/-from-(\d+)$/.exec(name)?.[1])
      return !files.some((file) => file.first <= block && block <= file.last)
    }
    const other = names.find(
      (name) => name.startsWith(start) && !name.startsWith(ownStart) && isOpen(name),
    )
    if (other === undefined) return await work()
    const remedy = `give each node its own place, or delete ${other} if that node is gone`
    throw new ArchiveError(target.place, `another node archives there; ${remedy}`)
  } finally {
    await target.remove(own).catch(() => {})
  }
}
