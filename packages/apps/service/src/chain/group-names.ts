import { foldedName } from '@bcos-ts/sdk/internal/text'
import type { HostedGroup } from '../host.ts'

/** Finds the group with this name or number. If several groups have the name, returns the newest. */
export function findGroup(groups: readonly HostedGroup[], text: string): HostedGroup | undefined {
  const wanted = foldedName(text)
  return groups.findLast(({ name, number }) => [foldedName(name), String(number)].includes(wanted))
}
