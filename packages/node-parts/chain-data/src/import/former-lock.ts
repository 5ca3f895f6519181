/**
 * The block that a C++ sealer has promised to commit (protocol/pbft §11). Its successor must not vote for another one.
 * @module
 */
import { bytesToText, fromHex, isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { VoteStore } from '@bcos-ts/consensus'
import { decodePrepare } from '@bcos-ts/consensus/internal/pbft'
import { completeProposal, encodeVoteRecord, newestRecord } from '@bcos-ts/consensus/internal/wire'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { decodeBlock } from '@bcos-ts/protocol'
import { readLevelFolder } from '@bcos-ts/storage-crud/level'
import type { FormerChainInit } from './former-chain.ts'
import { lockFolders } from './former-files.ts'

export interface FormerLock {
  readonly view: number
  readonly proposal: ReturnType<typeof completeProposal>
}

/** The latest lock; `undefined` when the node never had one, and the reason when it cannot be read. */
export function readFormerLock(init: FormerChainInit): FormerLock | string | undefined {
  const { dataFolder, suite, encryption } = init
  try {
    for (const folder of lockFolders(dataFolder)) {
      const value = readLevelFolder(folder)?.get('committed')
      if (value === undefined || value.length === 0) continue
      const isPlain = !/[^0-9a-f]/.test(bytesToText(value.subarray(0, 64)))
      const plain = isPlain ? value : (encryption?.files?.decrypt(value) ?? value)
      const { view, hash, block } = decodePrepare(fromHex(bytesToText(plain)))
      const proposal = completeProposal(decodeBlock(block, suite).block, suite)
      return proposal.hash === hash ? { view, proposal } : 'its block has another hash'
    }
    return undefined
  } catch (error) {
    return isBcosError(error, 'STORAGE_DAMAGED')
      ? String(error.details['reason'])
      : messageOf(error)
  }
}

/** The votes must be started. Returns `false` when they are of a later block. */
export async function keepLock(
  { view, proposal }: FormerLock,
  votes: VoteStore,
  suite: CryptoSuite,
): Promise<boolean> {
  const height = proposal.header.number
  const own = newestRecord(votes.restore(), suite)
  if (own !== undefined && own.votes.height > height) return false
  const lock = { view, proposal, executedHash: '0'.repeat(64), signs: [], isProvable: false }
  // This node may have signed in a later view of this height, before the C++ node ran again.
  const isLater = own?.votes.height === height && own.votes.view >= view
  const voted = isLater ? own.votes : { view, signed: proposal.hash }
  const record = { sequence: (own?.sequence ?? 0) + 1, votes: { ...voted, height, lock } }
  await votes.persist(encodeVoteRecord(record, suite))
  return true
}
