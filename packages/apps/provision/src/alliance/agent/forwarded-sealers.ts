import { recordOf } from '@bcos-ts/common/internal'

const HEARD_MS = 10_000
const RECENT_MS = 2500
/** A margin for comparing times, because the node records when it heard a message only to half a second. */
const MARGIN_MS = 1000

/**
 * From the result of `getConsensusProgress`, picks the sealers that are not connected directly, but whose votes arrive
 * through other sealers.
 */
export function forwardedSealers(progress: unknown): ReadonlySet<string> {
  const { sealers } = recordOf(progress)
  const heard = (Array.isArray(sealers) ? sealers : [])
    .map(recordOf)
    .filter(({ isConnected, heardAgoMs, linkForMs }) => {
      if (isConnected === true || typeof heardAgoMs !== 'number' || heardAgoMs > HEARD_MS)
        return false
      return typeof linkForMs !== 'number' || heardAgoMs + MARGIN_MS < linkForMs
    })
  return new Set(heard.map(({ nodeId }) => String(nodeId)))
}

/**
 * From the result of `getConsensusProgress`, picks the sealers that are active now. Every sealer sends a message each
 * second, even in an idle group.
 */
export function heardSealers(progress: unknown): ReadonlySet<string> {
  const { sealers } = recordOf(progress)
  const heard = (Array.isArray(sealers) ? sealers : [])
    .map(recordOf)
    .filter(
      ({ isSelf, heardAgoMs }) =>
        isSelf === true || (typeof heardAgoMs === 'number' && heardAgoMs <= RECENT_MS),
    )
  return new Set(heard.map(({ nodeId }) => String(nodeId)))
}
