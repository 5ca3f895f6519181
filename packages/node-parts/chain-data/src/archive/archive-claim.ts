import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { ArchiveError } from '@bcos-ts/storage-crud/internal'
import { archivesAmong } from '@bcos-ts/storage-crud/internal/archive'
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
  const node = self.slice(0, 16)
  const own = [`group${groupId}-from-${first}-claimed-by-${node}`]
  try {
    await target.put(own[0]!, EMPTY_BYTES)
    const names = await target.names(`group${groupId}-`)
    // A crash can have left a claim of this node that names no block, and so never ends by itself.
    own.push(...names.filter((name) => name === `group${groupId}-claimed-by-${node}`))
    const other = openClaims(names, groupId).find((claim) => claim.node !== node)
    if (other === undefined) return await work()
    const remedy = `give each node its own place, or delete the files group${groupId}-*claimed-by-${other.node} if that node is gone`
    throw new ArchiveError(target.place, `another node archives there; ${remedy}`)
  } finally {
    for (const name of own.toReversed()) await target.remove(name).catch(() => {})
  }
}

/** A place may forbid removals, so the claims of a node also end when the files of their blocks exist. */
function openClaims(
  names: readonly string[],
  groupId: number,
): readonly { readonly node: string }[] {
  const files = archivesAmong(names, groupId)
  const claims = names.flatMap((name) => {
    const [, block, node] = /^group\d+-(?:from-(\d+)-)?claimed-by-([^.]+)/.exec(name) ?? []
    return node === undefined
      ? []
      : [{ node, block: block === undefined ? undefined : Number(block) }]
  })
  return claims.filter(({ node, block }) =>
    block === undefined
      ? !claims.some((one) => one.node === node && one.block !== undefined)
      : !files.some(({ first, last }) => first <= block && block <= last),
  )
}
