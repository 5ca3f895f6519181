/** SQL statements for tables of a chain, with one non-unique key field and only text fields. */
export type Statement =
  | {
      readonly kind: 'create'
      readonly table: string
      readonly keyField: string
      readonly valueFields: readonly string[]
    }
  | { readonly kind: 'desc'; readonly table: string }
  | {
      readonly kind: 'insert'
      readonly table: string
      /** Absent when the values are those of all fields, in table order. */
      readonly fields: readonly string[] | undefined
      readonly values: readonly string[]
    }
  | ({
      readonly kind: 'select'
      /** Absent for `*`. */
      readonly fields: readonly string[] | undefined
    } & Selection)
  | ({ readonly kind: 'update'; readonly assignments: readonly Assignment[] } & Selection)
  | ({ readonly kind: 'delete' } & Selection)

/** Selects rows of a table. */
export interface Selection {
  readonly table: string
  readonly conditions: readonly Condition[]
  readonly limit: Limit | undefined
}

export interface Assignment {
  readonly field: string
  readonly value: string
}

/** Names of comparisons in tables of the chain. */
export type Comparison = 'eq' | 'ne' | 'gt' | 'ge' | 'lt' | 'le'

export interface Condition {
  readonly field: string
  readonly comparison: Comparison
  readonly value: string
}

export interface Limit {
  readonly offset: number
  readonly count: number
}
