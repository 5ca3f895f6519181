import { z } from 'zod'
import { named } from './fields.ts'
import type * as Api from './types.ts'

export const Party: z.ZodType<Api.Party> = named(
  'Party',
  'An account or a contract.',
  z.object({
    name: z.string().describe('MEMBER, MEMBER/ACCOUNT, or the address if no member has named it.'),
    registeredBy: z
      .string()
      .describe('The member that lets this unnamed key write. The key does not act in its name.')
      .optional(),
    displayName: z.string().optional(),
    address: z.string(),
    isOwn: z.boolean().describe('Whether it is a named account of this member.'),
  }),
)
