import { createHash } from 'node:crypto'
import { bareAsset } from './request-identity.ts'

const withBareAsset = (name: string, value: unknown): unknown =>
  name === 'asset' && typeof value === 'string' ? bareAsset(value) : value

/**
 * Hashes a value as JSON. The digest is stored in the idempotency keys of the rows of payment lists, and in the files
 * that let an interrupted command resume. If the algorithm changed, those would no longer match, and payments could be
 * made twice.
 */
export const digestOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value, withBareAsset)).digest('hex').slice(0, 40)
