/**
 * Lets the owner of a member's folder accept an auditor to which the former one has not agreed. Until then, the service
 * refuses every payment in that asset.
 * @module
 */
import { AcceptedAuditors, memberPath } from '@bcos-ts/shell/internal/client'
import { refuse } from '../errors.ts'
import { safe } from '../text.ts'
import { type MemberContext, show } from './member-context.ts'

const acceptedIn = (folder: string): AcceptedAuditors =>
  new AcceptedAuditors(memberPath(folder, 'acceptedAuditors'))

/** Throws `SERVICE_REFUSED` unless `key` is that of the asset's auditor. */
export async function acceptAuditor(
  context: MemberContext,
  { asset, key }: Readonly<Record<'asset' | 'key', string>>,
): Promise<void> {
  const { client, group, folder } = context
  const { name, auditor, notice } = await client.call('getAsset', { group, asset })
  if (key.toLowerCase() !== auditor)
    refuse('forOperator', {
      message: safe(`the auditor of ${name} is ${auditor ?? 'nobody'}, and not ${key}`),
    })
  if (notice !== undefined) acceptedIn(folder).add(notice)
  show(context, `This member accepts ${auditor} as the auditor of ${safe(name)}.`, { auditor })
}

/** Applies `--accept-auditor` before a payment. Throws `SERVICE_REFUSED` if that option is needed, and lacks the key. */
export async function requireAcceptedAuditor(context: MemberContext, asset: string): Promise<void> {
  const { client, group, folder, acceptedAuditors = [] } = context
  const { name, auditor = '', notice } = await client.call('getAsset', { group, asset })
  if (notice === undefined || acceptedIn(folder).has(notice)) return
  if (!acceptedAuditors.some((one) => one.toLowerCase() === auditor))
    refuse('forOperator', {
      message: safe(
        `nothing was paid in ${name}, because ${notice}. Ask its auditor whether this is its key, and then add: --accept-auditor ${auditor}`,
      ),
    })
  acceptedIn(folder).add(notice)
}
