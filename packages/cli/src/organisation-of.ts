import { dirname, resolve } from 'node:path'
import { filesOf, isOrganisation } from '@bcos-ts/provision/internal/service'

/** The organisation of this folder, or of which it is the node. */
export function organisationOf(folder: string): string | undefined {
  if (isOrganisation(folder)) return folder
  const path = resolve(folder)
  return path === filesOf(dirname(path)).node && isOrganisation(dirname(path))
    ? dirname(path)
    : undefined
}
