import { readFile, realpath } from 'node:fs/promises'

async function pointsIn(table: string): Promise<readonly string[]> {
  const text = await readFile(table, 'utf8').catch(() => '')
  return Array.from(text.matchAll(/^[ \t]*[^#\s]\S*[ \t]+(\/\S+)/gm), ([, point = '']) =>
    point.replaceAll(String.raw`\040`, ' ').replace(/\/+$/, ''),
  )
}

const withoutLinks = (path: string): Promise<string> => realpath(path).catch(() => path)

/** The mount point around a folder whose disk Linux expects, and has not mounted. */
export async function missingMountOf(
  folder: string,
  tables: Readonly<Record<'expected' | 'mounted', string>> = {
    expected: '/etc/fstab',
    mounted: '/proc/self/mounts',
  },
): Promise<string | undefined> {
  const [paths, mounted] = [[folder, await withoutLinks(folder)], await pointsIn(tables.mounted)]
  if (mounted.length === 0) return undefined
  for (const point of await pointsIn(tables.expected)) {
    const isAround = paths.some((path) => `${path}/`.startsWith(`${point}/`))
    if (isAround && !mounted.includes(await withoutLinks(point))) return point
  }
  return undefined
}
