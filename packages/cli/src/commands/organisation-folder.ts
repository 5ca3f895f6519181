import { FOLDER_DEFAULT } from '@bcos-ts/provision/internal/service'
import { UsageError } from '@bcos-ts/shell/internal/client'
import { organisationOf } from '../organisation-of.ts'

/** The argument of the commands that work only for an organisation. */
export const ORGANISATION_FOLDER: readonly [name: string, description: string, fallback: string] = [
  '[folder]',
  'folder of an organisation',
  FOLDER_DEFAULT,
]

/** The folder of the organisation, also for that of its node. Throws `CLI_USAGE`. */
export function requireOrganisation(given: string): string {
  const folder = organisationOf(given)
  if (folder !== undefined) return folder
  throw new UsageError(given, 'name the folder of an organisation, which has agent/settings.json')
}
