import type { NodeService } from '@bcos-ts/protocol/ports'
import type { Download } from './http.ts'

/** Serves the backup of a group as a download, such as `GET /backup?group=1&since=120`. */
export function backupDownloads(node: NodeService): Readonly<Record<string, Download>> {
  return {
    '/backup': (query) => {
      const [group, since] = [query.get('group') ?? '', query.get('since') ?? '-1'].map(Number)
      if (!Number.isInteger(group) || !Number.isInteger(since)) return undefined
      return node.group(group ?? 0)?.backup?.(since)
    },
  }
}
