/** Matches the methods that change nothing, so that a node may get them twice. */
const READ = /^(?:get[A-Z]|call(?:AtBlock)?$)/

/**
 * Sends a read once more when its connection has closed under it. A client keeps connections open, and may learn only
 * from its next request that the node has restarted. Other requests are never repeated, because they may have arrived.
 */
export function repeatingRead<T>(
  method: string,
  send: () => Promise<T>,
  hasClosed: (error: unknown) => boolean,
): Promise<T> {
  if (!READ.test(method)) return send()
  return send().catch((error: unknown) => {
    if (!hasClosed(error)) throw error
    return send()
  })
}
