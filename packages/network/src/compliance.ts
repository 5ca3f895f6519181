/**
 * Needs `vitest`.
 * @deprecated Import from `@bcos-ts/testing/compliance`.
 * @module
 */
export {
  /** @deprecated Import it from `@bcos-ts/testing/compliance`. */
  describeTransport,
  /** @deprecated Import it from `@bcos-ts/testing/compliance`. */
  type TransportSetup,
} from '@bcos-ts/test-core/internal/transport-suite'
export type * from './transport.ts'
