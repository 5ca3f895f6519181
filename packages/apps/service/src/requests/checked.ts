import type { z } from 'zod'
import { fail } from '../errors.ts'

/** Validates a value against a schema. Throws `SERVICE_INVALID_REQUEST`, which names the first invalid field. */
export function checked(form: z.ZodType, value: unknown, name: string): unknown {
  const { data, error } = form.safeParse(value)
  const [issue] = error?.issues ?? []
  return issue === undefined
    ? data
    : fail('SERVICE_INVALID_REQUEST', `${issue.path.join('.') || name}: ${issue.message}`)
}
