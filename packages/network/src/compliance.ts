/**
 * Needs the optional peer `@bcos-ts/testing`.
 * @deprecated Import from `@bcos-ts/testing/compliance`.
 * @module
 */
export {
  /** @deprecated Import it from `@bcos-ts/testing/compliance`. */
  describeTransport,
  /** @deprecated Import it from `@bcos-ts/testing/compliance`. */
  type TransportSetup,
} from '@bcos-ts/testing/compliance'
export type * from './transport.ts'
