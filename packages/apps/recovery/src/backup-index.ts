/**
 * The types of a backup's index, which lists all that the backup contains (protocol/recovery §4). The content is stored
 * in encrypted files, called parts. Successive backups share the parts that have not changed.
 * @module
 */
import type { BackupHeader } from '@bcos-ts/storage-crud/backup'

/** One encrypted file in the backup destination, with the hash and size of its encrypted bytes. */
export interface Part {
  readonly name: string
  readonly hash: string
  readonly bytes: number
  /** Only for parts of a {@link FolderCopy}: length and keyed hash of the plaintext, to detect unchanged parts. */
  readonly content?: { readonly length: number; readonly digest: string }
}

/** One backed-up file of the member, such as a key or a settings file. */
export interface FileEntry {
  /** The path relative to the member's folder, or an absolute path. */
  readonly path: string
  readonly mode: number
  /** A keyed hash of the content. */
  readonly digest: string
  /** The public key, if the file is a private key that no password protects. */
  readonly publicKey?: string | undefined
  /** True if the file contains only the PKCS#11 URI of a key in an HSM, and not the key itself. */
  readonly isInHardware?: boolean | undefined
  /** Set for a login file of the web console: local users, company-login users, an API token, or alert webhooks. */
  readonly login?: 'users' | 'companyUsers' | 'token' | 'alerts' | undefined
  readonly parts: readonly Part[]
}

/** A full or incremental backup of a chain. */
export interface ChainEntry {
  readonly header: BackupHeader
  readonly parts: readonly Part[]
}

/** One page of the list of a group's documents: maps each document id to its parts, or to `null` if it was erased. */
export type DocumentPage = Readonly<Record<string, readonly Part[] | null>>

export interface GroupEntry {
  /** The backups of the group's blocks: a full backup, followed by incremental ones. */
  readonly chain: readonly ChainEntry[]
  readonly isEncrypted: boolean
  /** The list of the group's documents, split into pages by the first two digits of the document id. */
  readonly pages: Readonly<Record<string, Part>>
}

export type BlockId = Pick<BackupHeader, 'height' | 'hash'>

/** The backup of a database folder: a group's state history, a group's index, or the journal of the service. */
export interface FolderCopy {
  readonly pages: Readonly<Record<string, Part>>
  /** For each group id, the last block that was backed up together with this folder. */
  readonly heads: Readonly<Record<string, BlockId>>
}

/** What one backup contains. */
export interface BackupIndex {
  readonly number: number
  readonly timeMs: number
  readonly files: readonly FileEntry[]
  /** All keys that earlier backups contained and that have since been replaced or removed. They are kept forever. */
  readonly formerKeys: readonly FileEntry[]
  /** The data key of an encrypted node. The digest is that of its `cipher_data_key`. */
  readonly dataKey?: Pick<FileEntry, 'digest' | 'parts'> | undefined
  readonly groups: Readonly<Record<string, GroupEntry>>
  /**
   * The copies of database folders, named `journal`, `GROUP/journal`, `GROUP/index` and `GROUP/history`. They are
   * optional: without them a recovery rebuilds the data from the blocks, which takes longer.
   */
  readonly copies?: Readonly<Record<string, FolderCopy>> | undefined
  /**
   * The numbers of backups that are never pruned. They have blocks that the node has abandoned, or were unreadable in
   * cold storage and may have keys that later backups lack.
   */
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
