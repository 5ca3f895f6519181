/**
 * The index of one backup (protocol/recovery §4). Backups share the parts that have not changed.
 * @module
 */
import type { BackupHeader } from '@bcos-ts/storage-crud/backup'

/** A file in the destination, and the hash of its encrypted bytes. */
export interface Part {
  readonly name: string
  readonly hash: string
  readonly bytes: number
  /** In the copy of a folder: the number of plain bytes, and their keyed hash. */
  readonly content?: { readonly length: number; readonly digest: string }
}

/** A file of the organisation. */
export interface FileEntry {
  /** From the folder of the organisation, or absolute. */
  readonly path: string
  readonly mode: number
  /** A keyed hash of the content. */
  readonly digest: string
  /** The public key of a key file without a password. */
  readonly publicKey?: string | undefined
  /** The file has only the address of a key in an HSM. */
  readonly isInHardware?: boolean | undefined
  /** The file has users, an API token or the webhooks of a web console. */
  readonly login?: 'users' | 'companyUsers' | 'token' | 'alerts' | undefined
  readonly parts: readonly Part[]
}

/** A full or incremental backup of a chain. */
export interface ChainEntry {
  readonly header: BackupHeader
  readonly parts: readonly Part[]
}

/** The parts of each document by its id, or `null` after its erasure. */
export type DocumentPage = Readonly<Record<string, readonly Part[] | null>>

export interface GroupEntry {
  /** A full backup, and the later changes. */
  readonly chain: readonly ChainEntry[]
  readonly isEncrypted: boolean
  /** The pages of documents, by the first two digits of their ids. */
  readonly pages: Readonly<Record<string, Part>>
}

export type BlockId = Pick<BackupHeader, 'height' | 'hash'>

/** The files of a history of state, of an index, or of the journal. */
export interface FolderCopy {
  readonly pages: Readonly<Record<string, Part>>
  /** By group, the last block that was backed up together with it. */
  readonly heads: Readonly<Record<string, BlockId>>
}

/** What one backup contains. */
export interface BackupIndex {
  readonly number: number
  readonly timeMs: number
  readonly files: readonly FileEntry[]
  /** Every key that another one has replaced. They are kept for ever. */
  readonly formerKeys: readonly FileEntry[]
  /** The data key of an encrypted node. The digest is that of its `cipher_data_key`. */
  readonly dataKey?: Pick<FileEntry, 'digest' | 'parts'> | undefined
  readonly groups: Readonly<Record<string, GroupEntry>>
  /** By the names `journal`, `GROUP/journal`, `GROUP/index` and `GROUP/history`. A recovery works without them, but takes longer. */
  readonly copies?: Readonly<Record<string, FolderCopy>> | undefined
  /** The backups that are never pruned, because they have blocks that the node has abandoned. */
  readonly pinned: readonly number[]
}

export const NO_BACKUP: BackupIndex = {
  number: 0,
  timeMs: 0,
  files: [],
  formerKeys: [],
  groups: {},
  pinned: [],
}

export const NO_GROUP: GroupEntry = { chain: [], isEncrypted: false, pages: {} }

export const bytesOf = (parts: readonly Part[]): number =>
  parts.reduce((sum, { bytes }) => sum + bytes, 0)
