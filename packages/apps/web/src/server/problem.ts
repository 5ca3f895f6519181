/** Result of one check of a node, in the form of `bcos-ts doctor`. */
export interface Problem {
  /** The checked item, such as `peer 127.0.0.1:30301`. */
  readonly check: string
  /** `skipped`: the check was not possible because of another problem. */
  readonly state: 'ok' | 'warning' | 'wrong' | 'skipped'
  readonly detail: string
  /** Recommended action, if any. */
  readonly remedy?: string
  /** Whether it is about a condition of production, and not about the health of the node. */
  readonly isCondition?: boolean
  /** Codes and values of the three texts, with which the page translates them. */
  readonly messages?: Readonly<
    Partial<
      Record<
        'check' | 'detail' | 'remedy',
        { readonly code: string; readonly values: Readonly<Record<string, string>> }
      >
    >
  >
}
