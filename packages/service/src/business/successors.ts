import { ownershipOf } from '@bcos-ts/sdk'
import type { Group } from './group.ts'

const SUCCESSORS_MAX = 256

/** An account and its successors. The last one is active, unless it was retired without a successor. */
export async function lineOf({ client }: Group, first: string): Promise<readonly string[]> {
  const line = [first]
  for (const address of line) {
    const { successor } = (await ownershipOf(client, address)) ?? {}
    if (successor !== undefined && line.length < SUCCESSORS_MAX) line.push(successor)
  }
  return line
}
