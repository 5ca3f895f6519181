/**
 * The backups of one organisation in a destination: encrypted parts, and the indexes that list them (protocol/recovery §3).
 * @module
 */
import { refusalOf } from '@bcos-ts/chain-data/internal'
import {
  concatBytes,
  equalBytes,
  fromHex,
  fromUtf8,
  systemRandom,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { curveOf, type EcKeyPair, generateAccountKey } from '@bcos-ts/crypto/internal/key-file'
import { sharedSecretOf } from '@bcos-ts/crypto/pkcs11'
import { derive, hashOf, seal, unseal } from '@bcos-ts/shell/internal/sealed'
import type { BackupIndex, DocumentPage, GroupEntry, Part } from './backup-index.ts'
import type { Destination } from './destination.ts'
import { DamagedBackupError, DestinationError } from './errors.ts'
import type { RecoveryFile, WriterKeys } from './recovery-file.ts'

const POINT_BYTES = 64
const SALT_BYTES = 32
const INDEX_NAME = /^backups\/(\d{10})$/
const MOVED = 'moved'
const REPLACED = 'replaced'

/** The subfolders of a repository that hold parts: keys, other files, and bulk data. Keys are never pruned. */
export type PartFolder = 'keys' | 'files' | 'data'

export const indexName = (number: number): string => `backups/${String(number).padStart(10, '0')}`

/** The name of the subfolder for a recovery file's backups. Each has its own, so members can share a destination. */
export const folderNameOf = ({ name, publicKey }: RecoveryFile): string =>
  `${name}-${publicKey.slice(0, 8)}`

/** Extracts from a part's name the time at which it was written, in milliseconds. */
export const timeOfPart = (name: string): number => Number(/\/(\d+)-[0-9a-f]{32}/.exec(name)?.[1])

/**
 * Reads and writes the encrypted backups of one recovery file. Every write is verified by reading it back. Methods
 * throw `RECOVERY_DESTINATION`, and `RECOVERY_DAMAGED` where they say so.
 */
export class Repository {
  readonly destination: Destination
  /** The parts that this object has written, and that no index lists yet. */
  readonly uncommitted: Set<string> = new Set()
  /** The files that exist but that the destination refuses to return, as in cold storage. They count as damaged. */
  readonly unreadable: Set<string> = new Set()
  readonly #file: RecoveryFile
  readonly #indexKey: Uint8Array
  readonly #keys: EcKeyPair | undefined
  readonly #nowMs: () => number
  readonly #pages = new Map<string, DocumentPage>()
  /** A cache of ECDH secrets for reading, by the ephemeral public key with which each part begins. */
  readonly #secrets = new Map<string, Uint8Array>()
  #sender: { readonly publicKey: Uint8Array; readonly secret: Uint8Array } | undefined

  constructor(
    destination: Destination,
    keys: WriterKeys & { readonly keys?: EcKeyPair },
    nowMs: () => number,
  ) {
    this.destination = destination
    this.#file = keys.file
    this.#indexKey = fromHex(keys.indexKey)
    this.#keys = keys.keys
    this.#nowMs = nowMs
  }

  /** A keyed hash of `bytes`. It reveals nothing about the content to anyone who lacks the index key. */
  digestOf(bytes: Uint8Array): string {
    return toHex(derive(this.#file.suite, this.#indexKey, 'digest', bytes))
  }

  /** Encrypts `plain` to the recovery file's public key, and stores it as a new part. */
  async writePart(folder: PartFolder, plain: Uint8Array): Promise<Part> {
    const { suite, publicKey } = this.#file
    if (this.#sender === undefined) {
      const once = generateAccountKey(curveOf(suite))
      this.#sender = { publicKey: once.publicKey, secret: sharedSecretOf(once, fromHex(publicKey)) }
    }
    const { publicKey: head, secret } = this.#sender
    const name = this.#newName(folder)
    return this.#write(
      name,
      concatBytes(head, seal(suite, derive(suite, secret, name, head), plain)),
    )
  }

  /** Reads and decrypts a part. Needs the recovery file's private key. Throws `RECOVERY_DAMAGED`. */
  async readPart(part: Part): Promise<Uint8Array> {
    const { suite } = this.#file
    const bytes = await this.#checked(part)
    if (bytes === undefined || this.#keys === undefined) throw this.#damaged(part.name)
    const head = bytes.subarray(0, POINT_BYTES)
    const secret = this.#secrets.get(toHex(head)) ?? sharedSecretOf(this.#keys, head)
    this.#secrets.set(toHex(head), secret)
    const plain = unseal(suite, derive(suite, secret, part.name, head), bytes.subarray(POINT_BYTES))
    if (plain === undefined) throw this.#damaged(part.name)
    return plain
  }

  async readParts(parts: readonly Part[]): Promise<Uint8Array> {
    const pieces: Uint8Array[] = []
    for (const part of parts) pieces.push(await this.readPart(part))
    return concatBytes(...pieces)
  }

  async isIntact(part: Part): Promise<boolean> {
    return (await this.#checked(part)) !== undefined
  }

  writePage(page: DocumentPage): Promise<Part> {
    const name = this.#newName('data')
    return this.#write(name, this.#sealed(name, page))
  }

  /** Reads one page of a list of documents or files. Resolves with `undefined` if the page is damaged. */
  async readPage(part: Part): Promise<DocumentPage | undefined> {
    const page = this.#pages.get(part.name) ?? (await this.#open<DocumentPage>(part.name))
    if (page !== undefined) this.#pages.set(part.name, page)
    return page
  }

  /** Maps the ids of a group's backed-up documents to their parts, or to `null` if erased. Damaged pages are skipped. */
  async documentsOf({ pages }: GroupEntry): Promise<Map<string, readonly Part[] | null>> {
    const all = new Map<string, readonly Part[] | null>()
    for (const part of Object.values(pages))
      for (const [id, parts] of Object.entries((await this.readPage(part)) ?? {}))
        all.set(id, parts)
    return all
  }

  /** The numbers of all backups, newest first. They come from file names, which anyone with write access can add. */
  async numbers(): Promise<readonly number[]> {
    const names = await this.destination.names('backups')
    return names
      .flatMap((name) => INDEX_NAME.exec(name)?.[1] ?? [])
      .map(Number)
      .toSorted((a, b) => b - a)
  }

  /** Reads the index of backup `number`. Resolves with `undefined` if it is missing, damaged or forged. */
  readIndex(number: number): Promise<BackupIndex | undefined> {
    return this.#open(indexName(number))
  }

  /** Reads the index of the newest backup whose index is intact. */
  async latest(): Promise<BackupIndex | undefined> {
    for (const number of await this.numbers()) {
      const index = await this.readIndex(number)
      if (index !== undefined) return index
    }
    return undefined
  }

  /**
   * Writes `index` under the next free number, which completes a backup. On input, `index.number` is the number of the
   * backup that the new one builds on.
   */
  async commit(index: BackupIndex): Promise<BackupIndex> {
    const taken = new Set(await this.numbers())
    // A later index that is unreadable, as in cold storage, may list keys that this one lacks. Pin it so that it is
    // never pruned, and number the new index after it so that it never counts as the newest again.
    const cold = [...taken].find((one) => one > index.number && this.unreadable.has(indexName(one)))
    const pinned = cold === undefined ? index.pinned : [...index.pinned, cold]
    let number = (cold ?? index.number) + 1
    while (taken.has(number)) number += 1
    const next = { ...index, number, pinned, timeMs: this.#nowMs() }
    // Clear this before the write: a write that reports a failure may still have succeeded, so the parts must not be
    // discarded.
    this.uncommitted.clear()
    await this.#write(indexName(number), this.#sealed(indexName(number), next))
    return next
  }

  /** Deletes the parts of a failed backup, which would otherwise use up space in a destination that may be full. */
  async discard(): Promise<void> {
    for (const name of this.uncommitted) await this.destination.remove(name)
    this.uncommitted.clear()
  }

  /**
   * Writes a marker that points to the new destination, for old copies of the recovery file that still name this one.
   * With `undefined`, removes the marker.
   */
  async markMoved(destination: string | undefined): Promise<void> {
    if (destination !== undefined) await this.#write(MOVED, this.#sealed(MOVED, destination))
    else if ((await this.destination.remove(MOVED)) === 'locked' && (await this.movedTo()))
      throw new DestinationError(
        this.destination.place,
        'they have moved away before, and the place is locked against change; choose a new folder',
      )
  }

  /** Writes a marker that a new recovery file has replaced this one, and that its backups are in `place`. */
  async markReplaced(place: string): Promise<void> {
    await this.#write(REPLACED, this.#sealed(REPLACED, place))
  }

  replacedBy(): Promise<string | undefined> {
    return this.#open(REPLACED)
  }

  movedTo(): Promise<string | undefined> {
    return this.#open(MOVED)
  }

  /**
   * Reads a raw file. Resolves with `undefined` if it is missing, or if only this file is unreadable. Throws if the
   * whole destination fails.
   */
  async readFile(name: string, isRepeated = false): Promise<Uint8Array | undefined> {
    try {
      return await this.destination.read(name)
    } catch (error) {
      const refusal = refusalOf(error)
      // Never treat an unreadable marker as absent: a recovery would then mistake outdated backups for the newest.
      if (refusal === undefined || name === MOVED || name === REPLACED) throw error
      if (refusal !== 'cold') {
        if (!(await this.#failsAlone(name))) throw error
        if (!isRepeated) return this.readFile(name, true)
      }
      this.unreadable.add(name)
      return undefined
    }
  }

  async #failsAlone(name: string): Promise<boolean> {
    const newest = indexName((await this.numbers())[0] ?? 0)
    return name !== newest && (await this.destination.read(newest)) !== undefined
  }

  #newName(folder: PartFolder): string {
    const name = `${folder}/${Math.floor(this.#nowMs())}-${toHex(systemRandom.bytes(16))}`
    this.uncommitted.add(name)
    return name
  }

  async #write(name: string, bytes: Uint8Array): Promise<Part> {
    await this.destination.write(name, bytes)
    const back = await this.destination.read(name)
    if (back === undefined || !equalBytes(back, bytes))
      throw new DamagedBackupError(
        this.destination.place,
        `${name} reads back with other bytes than were written`,
      )
    return { name, hash: hashOf(this.#file.suite, bytes), bytes: bytes.length }
  }

  async #checked({ name, hash }: Part): Promise<Uint8Array | undefined> {
    const bytes = await this.readFile(name)
    return bytes !== undefined && hashOf(this.#file.suite, bytes) === hash ? bytes : undefined
  }

  #sealed(name: string, value: unknown): Uint8Array {
    const { suite } = this.#file
    const salt = systemRandom.bytes(SALT_BYTES)
    return concatBytes(
      salt,
      seal(suite, derive(suite, this.#indexKey, name, salt), utf8(JSON.stringify(value))),
    )
  }

  async #open<T>(name: string): Promise<T | undefined> {
    const { suite } = this.#file
    const bytes = await this.readFile(name)
    if (bytes === undefined) return undefined
    const key = derive(suite, this.#indexKey, name, bytes.subarray(0, SALT_BYTES))
    const plain = unseal(suite, key, bytes.subarray(SALT_BYTES))
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the cipher proves that this program wrote it
    return plain && (JSON.parse(fromUtf8(plain)) as T)
  }

  #damaged(name: string): DamagedBackupError {
    const fault = this.unreadable.has(name)
      ? 'is in cold storage, or cannot be read'
      : 'is missing or was changed'
    return new DamagedBackupError(this.destination.place, `${name} ${fault}`)
  }
}
