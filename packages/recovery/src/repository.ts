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
} from '@bcos-ts/common'
import { curveOf, type EcKeyPair, generateAccountKey } from '@bcos-ts/crypto/key-file'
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

/** The parts in `keys` are never deleted. */
export type PartFolder = 'keys' | 'files' | 'data'

export const indexName = (number: number): string => `backups/${String(number).padStart(10, '0')}`

/** Each recovery file has a folder of its own, so that several members can share a destination. */
export const folderNameOf = ({ name, publicKey }: RecoveryFile): string =>
  `${name}-${publicKey.slice(0, 8)}`

/** When a part was written, according to its name. */
export const timeOfPart = (name: string): number => Number(/\/(\d+)-[0-9a-f]{32}/.exec(name)?.[1])

/** Every write is read back. Methods throw `RECOVERY_DESTINATION`, and `RECOVERY_DAMAGED` where they say so. */
export class Repository {
  readonly destination: Destination
  /** The parts that this object has written, and that no index lists yet. */
  readonly uncommitted: Set<string> = new Set()
  /** The files that exist, but that the destination does not give out. They count as damaged. */
  readonly unreadable: Set<string> = new Set()
  readonly #file: RecoveryFile
  readonly #indexKey: Uint8Array
  readonly #keys: EcKeyPair | undefined
  readonly #nowMs: () => number
  readonly #pages = new Map<string, DocumentPage>()
  /** The shared secrets, by the public key at the start of a part. */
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

  /** A hash that says nothing about the content to those who lack the index key. */
  digestOf(bytes: Uint8Array): string {
    return toHex(derive(this.#file.suite, this.#indexKey, 'digest', bytes))
  }

  /** Encrypts bytes for the recovery file. */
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

  /** Needs the private key. Throws `RECOVERY_DAMAGED`. */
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

  /** Resolves with `undefined` for a damaged page. */
  async readPage(part: Part): Promise<DocumentPage | undefined> {
    const page = this.#pages.get(part.name) ?? (await this.#open<DocumentPage>(part.name))
    if (page !== undefined) this.#pages.set(part.name, page)
    return page
  }

  /** The documents on the intact pages of a group. */
  async documentsOf({ pages }: GroupEntry): Promise<Map<string, readonly Part[] | null>> {
    const all = new Map<string, readonly Part[] | null>()
    for (const part of Object.values(pages))
      for (const [id, parts] of Object.entries((await this.readPage(part)) ?? {}))
        all.set(id, parts)
    return all
  }

  /** The numbers of the indexes, the newest first. Anybody who can write the destination can add one. */
  async numbers(): Promise<readonly number[]> {
    const names = await this.destination.names('backups')
    return names
      .flatMap((name) => INDEX_NAME.exec(name)?.[1] ?? [])
      .map(Number)
      .toSorted((a, b) => b - a)
  }

  /** Resolves with `undefined` for an index that is missing, damaged or planted. */
  readIndex(number: number): Promise<BackupIndex | undefined> {
    return this.#open(indexName(number))
  }

  /** The newest intact index. */
  async latest(): Promise<BackupIndex | undefined> {
    for (const number of await this.numbers()) {
      const index = await this.readIndex(number)
      if (index !== undefined) return index
    }
    return undefined
  }

  /** Makes a new backup visible. `index` has the number of the backup that it continues. */
  async commit(index: BackupIndex): Promise<BackupIndex> {
    const taken = new Set(await this.numbers())
    // A later index in cold storage may have keys that this one lacks. It stays, but must never count as the newest again.
    const cold = [...taken].find((one) => one > index.number && this.unreadable.has(indexName(one)))
    const pinned = cold === undefined ? index.pinned : [...index.pinned, cold]
    let number = (cold ?? index.number) + 1
    while (taken.has(number)) number += 1
    const next = { ...index, number, pinned, timeMs: this.#nowMs() }
    // An index that reports a failure may still have arrived, so its parts must stay.
    this.uncommitted.clear()
    await this.#write(indexName(number), this.#sealed(indexName(number), next))
    return next
  }

  /** Removes the parts of a failed attempt, which would keep a full destination full. */
  async discard(): Promise<void> {
    for (const name of this.uncommitted) await this.destination.remove(name)
    this.uncommitted.clear()
  }

  /** Leaves the new destination for a recovery file that still names this one. */
  async markMoved(destination: string | undefined): Promise<void> {
    if (destination !== undefined) await this.#write(MOVED, this.#sealed(MOVED, destination))
    else if ((await this.destination.remove(MOVED)) === 'locked' && (await this.movedTo()))
      throw new DestinationError(
        this.destination.place,
        'they have moved away before, and the place is locked against change; choose a new folder',
      )
  }

  /** Notes where the backups of the next recovery file are. */
  async markReplaced(place: string): Promise<void> {
    await this.#write(REPLACED, this.#sealed(REPLACED, place))
  }

  replacedBy(): Promise<string | undefined> {
    return this.#open(REPLACED)
  }

  movedTo(): Promise<string | undefined> {
    return this.#open(MOVED)
  }

  /** Resolves with `undefined` for a file that is missing or stays unreadable. A failure of the whole destination is thrown. */
  async readFile(name: string, isRepeated = false): Promise<Uint8Array | undefined> {
    try {
      return await this.destination.read(name)
    } catch (error) {
      const refusal = refusalOf(error)
      // Without these marks, a recovery would take outdated backups for the newest.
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
