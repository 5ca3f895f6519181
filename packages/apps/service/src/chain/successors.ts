import { ownershipOf } from '@bcos-ts/sdk'
import type { Group } from './group.ts'

const SUCCESSORS_MAX = 256

/**
 * Returns an account, followed by the accounts that have replaced it in turn. The last one is active, unless it was
 * retired without a successor.
 */
export async function successionOf({ client }: Group, first: string): Promise<readonly string[]> {
  const succession = [first]
  for (const address of succession) {
    const { successor } = (await ownershipOf(client, address)) ?? {}
    if (successor !== undefined && succession.length < SUCCESSORS_MAX) succession.push(successor)
  }
  return succession
}
