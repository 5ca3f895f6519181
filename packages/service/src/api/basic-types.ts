import type { ServiceErrorCode } from '../error-guide.ts'

export type Optional<T> = { readonly [TName in keyof T]?: T[TName] | undefined }

/** Why a request or an operation has not succeeded. */
export interface Problem {
  readonly code: ServiceErrorCode
  readonly message: string
  readonly remedy: string
  /** The open invoice that a refused payment names. */
  readonly receivable?: number | undefined
}

/** An account or a contract. `name` is what a request calls it. */
export interface Party extends Optional<{ displayName: string; registeredBy: string }> {
  readonly name: string
  readonly address: string
  readonly isOwn: boolean
}
