import type { NodeService } from '@bcos-ts/protocol/ports'
import { type Health, healthOf } from './health.ts'

type Probe = (query: { get(name: string): string | null }) => {
  readonly isOk: boolean
  readonly details: Health
}

/** `GET /health` and `GET /ready?group=1`. */
export function healthProbes(node: NodeService): Readonly<Record<string, Probe>> {
  return {
    // A node that answers needs no restart, whatever its groups lack.
    '/health': () => ({ isOk: true, details: healthOf(node) }),
    '/ready': (query) => {
      const group = query.get('group')
      const details = healthOf(node, group === null ? undefined : Number(group))
      return { isOk: details.isReady, details }
    },
  }
}
