import { messageOf } from '@bcos-ts/common/internal'

/** Temporary reasons why a disk refuses writes: it is full, a quota is used up, or it is read-only. */
export type DiskRefusal = 'ENOSPC' | 'EDQUOT' | 'EROFS'

/** The system's message for each refusal of a disk. LevelDB reports these messages without their codes. */
const WORDS: readonly (readonly [DiskRefusal, string])[] = [
  ['ENOSPC', 'No space left on device'],
  ['EDQUOT', 'Disk quota exceeded'],
  ['EROFS', 'Read-only file system'],
]

/** Finds a temporary refusal of the disk in an error or its causes. */
export function diskRefusalOf(error: unknown): DiskRefusal | undefined {
  for (let one = error; one instanceof Error; one = one.cause) {
    const { message } = one
    const code = 'code' in one ? one.code : undefined
    const found = WORDS.find(([name, words]) => code === name || message.includes(words))
    if (found !== undefined) return found[0]
  }
  return undefined
}

/** The reason for a failed operation. The message of LevelDB's driver only says that it failed, so the reason is taken from its cause. */
export function reasonOf(error: unknown): string {
  const reason = messageOf(
    error instanceof Error && error.cause !== undefined ? error.cause : error,
  )
  const refusal = diskRefusalOf(error)
  return refusal === undefined || reason.startsWith(refusal) ? reason : `${refusal}, ${reason}`
}
