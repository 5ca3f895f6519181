import { createHash } from 'node:crypto'
import { bareAsset } from './operations/request-identity.ts'

const withBareAsset = (name: string, value: unknown): unknown =>
  name === 'asset' && typeof value === 'string' ? bareAsset(value) : value

/**
 * Computes the digest that the idempotency keys of rows and the files of interrupted commands contain. It must therefore never
 * change.
 */
export const digestOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value, withBareAsset)).digest('hex').slice(0, 40)
