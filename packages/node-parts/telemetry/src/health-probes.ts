type Probe = (query: { get(name: string): string | null }) => {
  readonly isOk: boolean
  readonly details: object
}

/** `GET /health` and `GET /ready?group=1`. `report` describes one group, or all. */
export function healthProbes(
  report: (groupId?: number) => { readonly isReady: boolean },
): Readonly<Record<string, Probe>> {
  return {
    // A process that answers needs no restart, whatever its groups lack.
    '/health': () => ({ isOk: true, details: report() }),
    '/ready': (query) => {
      const group = query.get('group')
      const details = report(group === null ? undefined : Number(group))
      return { isOk: details.isReady, details }
    },
  }
}
