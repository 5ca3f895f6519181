import { z } from 'zod'
import { answerOf, optionalText } from './fields.ts'
import type * as Api from './types.ts'

export const Party: z.ZodType<Api.Party> = answerOf('Party', 'An account or a contract.', {
  name: z.string().describe('MEMBER, MEMBER/ACCOUNT, or the address if no member has named it.'),
  registeredBy: optionalText(
    'The member that lets this unnamed key write. The key does not act in its name.',
  ),
  displayName: z.string().optional(),
  address: z.string(),
  isOwn: z.boolean().describe('Whether it is a named account of this member.'),
})
