/**
 * Explains a denied permission. Only for Node.js.
 * @module
 */
/// <reference types="node" preserve="true" />
import { type Stats, statSync } from 'node:fs'

const DENIED: ReadonlySet<unknown> = new Set(['EACCES', 'EPERM', 'EROFS'])

/** Whether an error of the system means a missing permission or a read-only mount. */
export function isDenied(error: unknown): boolean {
  return error instanceof Error && 'code' in error && DENIED.has(error.code)
}

/** Names the user of this process, and owner and mode of a file, or of the nearest folder above it that can be seen. */
export function describeDenial(path: string): string {
  const user = process.geteuid?.()
  const found = statOf(path)
  const folder = path.replace(/\/[^/]*$/, '')
  if (found === undefined && folder !== path && folder !== '') return describeDenial(folder)
  if (user === undefined || found === undefined) return `permission denied for ${path}`
  const mode = (found.mode & 0o777).toString(8).padStart(3, '0')
  return (
    `permission denied for user ${user}: ${path} belongs to user ${found.uid} and has mode ${mode}. ` +
    'Run this as the user of the node, or correct the file with chown or chmod'
  )
}

function statOf(path: string): Stats | undefined {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}
