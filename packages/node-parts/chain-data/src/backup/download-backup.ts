import { randomUUID } from 'node:crypto'
import { BackupFailedError } from '../errors.ts'

/** A request for the backup of a running node. */
export interface BackupDownload {
  /** Of its JSON-RPC port. */
  readonly url: string
  readonly token: string
  readonly groupId: number
  readonly since: number
}

const REASON_MS = 10_000

/**
 * The answer of a node to a request for a backup. When the node breaks it off, this call or `bytes` throws
 * `NODE_BACKUP_FAILED` with the reason of the node.
 */
export async function downloadBackup({
  url,
  token,
  groupId,
  since,
}: BackupDownload): Promise<
  { readonly bytes: AsyncIterable<Uint8Array> } | { readonly refusal: string }
> {
  const headers = { authorization: `Bearer ${token}`, 'download-id': randomUUID() }
  const fail = async (): Promise<never> => {
    const signal = AbortSignal.timeout(REASON_MS)
    const reason = await fetch(`${url}/download-failure`, { headers, signal })
      .then((answer) => (answer.ok ? answer.text() : undefined))
      .catch(() => undefined)
    const { message: start } = new BackupFailedError(groupId, '')
    throw new BackupFailedError(
      groupId,
      reason?.replace(start, '') ?? 'the node has ended the connection; its log says why',
    )
  }
  const response = await fetch(`${url}/backup?group=${groupId}&since=${since}`, { headers }).catch(
    fail,
  )
  const { ok, body } = response
  if (!ok || body === null) return { refusal: await response.text() }
  const bytes = async function* (): AsyncIterable<Uint8Array> {
    try {
      yield* body
    } catch {
      await fail()
    }
  }
  return { bytes: bytes() }
}
