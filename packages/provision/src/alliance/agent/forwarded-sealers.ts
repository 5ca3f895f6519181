import { recordOf } from '@bcos-ts/common'

const HEARD_MS = 10_000
const RECENT_MS = 2500
/** The node notes the time of a message only to half a second. */
const MARGIN_MS = 1000

/** The sealers in an answer of `getConsensusProgress` that have no connection, but whose votes other sealers forward. */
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

/** The sealers in such an answer that take part at this moment. Each one speaks every second, also in an idle group. */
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
