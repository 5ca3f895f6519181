import { toHex } from '@bcos-ts/common'
import { textOf } from '@bcos-ts/doctor/internal'
import type { NodeFolder } from '@bcos-ts/node/internal'
import { urlOfNode } from '@bcos-ts/provision/internal/organisation'
import { downloadChain, openStoredChain, readStoredChain } from '@bcos-ts/recovery'
import { ProbeFailedError } from '@bcos-ts/shell/internal'
import { runningNodeOf } from './node-folder.ts'

const NO_SUCH_BLOCK = -40_004

/**
 * The running node, if it alone can read the data of a group; `undefined` for a stopped node, and for a group on a database server, which
 * is read directly.
 */
async function holderOf(node: NodeFolder, groupId: number) {
  return node.group(groupId).storage.remote === undefined ? runningNodeOf(node.files) : undefined
}

/** Opens a backup of a group. It is downloaded from the running node if that alone can read the data, and otherwise read from the storage. */
export async function openBackup(
  node: NodeFolder,
  groupId: number,
  since = -1,
): Promise<AsyncIterable<Uint8Array>> {
  const isRunning = (await holderOf(node, groupId)) !== undefined
  return isRunning
    ? downloadChain(node.files, urlOfNode(node.files), groupId, since)
    : readStoredChain(node, groupId, since)
}

/** Hashes of some blocks of a group, by number; `undefined` above its last one. */
export async function blockHashes(
  node: NodeFolder,
  groupId: number,
  numbers: readonly number[],
): Promise<ReadonlyMap<number, string | undefined>> {
  const hashes = new Map<number, string | undefined>()
  if (numbers.length === 0) return hashes
  const running = await holderOf(node, groupId)
  if (running !== undefined) {
    for (const number of numbers) {
      const { result, code } = await running.ask('getBlockHashByNumber', [groupId, String(number)])
      if (result === undefined && code !== NO_SUCH_BLOCK) {
        throw new ProbeFailedError(`the node does not return the blocks of group ${groupId}`)
      }
      hashes.set(number, textOf(result)?.slice(2))
    }
    return hashes
  }
  const { openChain, stop } = await openStoredChain(node, groupId)
  try {
    const chain = openChain()
    for (const number of numbers) {
      const hash = chain.hashOf(number)
      hashes.set(number, hash && toHex(hash))
    }
    return hashes
  } finally {
    await stop()
  }
}
