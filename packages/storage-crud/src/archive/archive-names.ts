/** An archive file and its blocks, `first` to `last` inclusive. */
export interface ArchivedRange {
  readonly path: string
  readonly first: number
  readonly last: number
}

const DIGITS = 10

/** The name of an archive file with its first and last block, such as `group1-0000000001-0000010000.archive`. */
export function archiveFileName(groupId: number, first: number, last: number): string {
  const [from, to] = [first, last].map((number) => String(number).padStart(DIGITS, '0'))
  return `group${groupId}-${from}-${to}.archive`
}

/** The archives of a group among these names, in the order of their blocks. */
export function archivesAmong(names: readonly string[], groupId: number): readonly ArchivedRange[] {
  const pattern = new RegExp(`^group${groupId}-(\\d+)-(\\d+)\\.archive$`)
  return names.toSorted().flatMap((path) => {
    const [, first, last] = pattern.exec(path) ?? []
    return first === undefined ? [] : [{ path, first: Number(first), last: Number(last) }]
  })
}
