import { existsSync, readFileSync } from 'node:fs'
import { backupStream, downloadBackup, readData } from '@bcos-ts/chain-data'
import { toHex } from '@bcos-ts/common'
import { textOf } from '@bcos-ts/doctor'
import { openBlockStore } from '@bcos-ts/ledger'
import { archiveOf, type NodeFolder } from '@bcos-ts/node'
import { urlOfNode } from '@bcos-ts/provision/organisation'
import { ProbeFailedError } from '@bcos-ts/shell'
import { localTokenOf, tokenFileOf } from '@bcos-ts/shell/internal'
import { archivedStorage } from '@bcos-ts/storage-crud/archive'
import { runningNodeOf } from './node-folder.ts'

const NO_SUCH_BLOCK = -40_004

/** The process that alone can read the data of a group. A database server is read directly. */
async function holderOf(node: NodeFolder, groupId: number) {
  return node.group(groupId).storage.remote === undefined ? runningNodeOf(node.files) : undefined
}

/** A backup of a group of a node: from the process, if it holds the data, and otherwise from its storage. */
export async function openBackup(
  node: NodeFolder,
  groupId: number,
  since = -1,
): Promise<AsyncIterable<Uint8Array>> {
  const isRunning = (await holderOf(node, groupId)) !== undefined
  return isRunning ? download(node, groupId, since) : readStopped(node, groupId, since)
}

async function download(
  { files }: NodeFolder,
  groupId: number,
  since: number,
): Promise<AsyncIterable<Uint8Array>> {
  const tokenFile = tokenFileOf(files.folder, 'management.token')
  const { management, disableDynamicGroup } = files.config.rpc
  const local =
    management === 'token' && !disableDynamicGroup ? undefined : localTokenOf(files.folder)()
  const token = local ?? (existsSync(tokenFile) ? readFileSync(tokenFile, 'utf8').trim() : '')
  const answer = await downloadBackup({ url: urlOfNode(files), token, groupId, since })
  if ('bytes' in answer) return answer.bytes
  throw new ProbeFailedError(
    `the node does not return a backup of group ${groupId}: ${answer.refusal}`,
  )
}

async function readStopped(
  node: NodeFolder,
  groupId: number,
  since: number,
): Promise<AsyncIterable<Uint8Array>> {
  const { storage, openChain, stop } = await openStopped(node, groupId)
  const { encryption, dataFolder } = node.group(groupId)
  return (async function* () {
    try {
      yield* (
        backupStream({ groupId, storage, chain: openChain(), encryption, dataFolder }, since) ?? []
      )
    } finally {
      await stop()
    }
  })()
}

async function openStopped(node: NodeFolder, groupId: number) {
  const group = node.group(groupId)
  const open = await readData(group)
  if (open.storage.committedBlock() === undefined) {
    await open.stop()
    throw new ProbeFailedError(`group ${groupId} has no blocks yet: start the node first`)
  }
  const archive = archiveOf(group, node.encryption?.entries)
  const storage = archivedStorage(open.storage, archive)
  return {
    storage,
    openChain: () => openBlockStore({ storage, suite: node.suite, rules: group.genesis.rules }),
    stop: async () => {
      archive.close()
      await open.stop()
    },
  }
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
  const { openChain, stop } = await openStopped(node, groupId)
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
