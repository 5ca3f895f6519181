/**
 * Stops a command before it reveals a hidden amount to an auditor that the user may not expect. The command fails
 * instead of warning, because users overlook a warning beside a success.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { memberPath } from '@bcos-ts/shell/internal/client'
import { digestOf } from '../digest.ts'
import { fail } from '../errors.ts'
import { createDurably } from '../store/files.ts'
import { safe } from '../text.ts'
import type { MemberContext } from './member-context.ts'

/**
 * Resolves with the public key of a hidden asset's auditor, which the payment request must name. If the service has a
 * warning about that auditor, this throws `SERVICE_REFUSED` until the user has accepted the key once with
 * `--accept-auditor`.
 */
export async function acceptedAuditor(context: MemberContext, asset: string): Promise<string> {
  const { client, group, folder, acceptedAuditors = [] } = context
  const { name, assetId, auditor = '', notice } = await client.call('getAsset', { group, asset })
  if (notice === undefined) return auditor
  const file = join(memberPath(folder, 'acceptedAuditors'), digestOf([group, assetId, notice]))
  if (existsSync(file)) return auditor
  if (!acceptedAuditors.some((one) => one.toLowerCase() === auditor))
    fail(
      'SERVICE_REFUSED',
      safe(
        `nothing was paid in ${name}, because ${notice}. Ask its auditor whether this is its key, and then add: --accept-auditor ${auditor}`,
      ),
    )
  createDurably(file, `${notice}\n`)
  return auditor
}
