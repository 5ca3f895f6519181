import { createHash } from 'node:crypto'
import { constants, copyFileSync, existsSync, readFileSync, truncateSync } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import {
  concatBytes,
  EMPTY_BYTES,
  equalBytes,
  fromHex,
  type Startable,
  toHex,
} from '@bcos-ts/common/internal'
import { makeFolder, moveFile, replaceFile, syncFolder } from '@bcos-ts/common/internal/files'
import type { ConsensusType, NodeId } from '@bcos-ts/protocol/internal'

const SLOTS = 2
const COUNTER_BYTES = 8
const HEADER_BYTES = COUNTER_BYTES + 4
const CHECK_BYTES = 8
const OWNER_BYTES = 64
const LENGTH_BITS = 32
/** How many earlier writes of a file are tried as the origin of the end that a torn write has left in place. */
const EARLIER_WRITES = 4096
/**
 * On Linux a write with O_DSYNC equals a write and `fdatasync`, and does not wait for a busy thread between the two.
 * Other systems promise less.
 */
const SYNCED = process.platform === 'linux' ? constants.O_DSYNC : 0

/** Folder of the votes within the data of a group. */
export function votesFolder(dataFolder: string, type: ConsensusType): string {
  return join(dataFolder, type === 'raft' ? 'raft' : 'pbft')
}

/** A vote file that cannot be read. */
export interface UnreadableVotes {
  readonly file: string
  /**
   * `torn`: it looks like a write that a crash has interrupted, whose vote was never sent. `older`: it is damaged, and the other
   * file has the newest record. `lost`: it is damaged, and may have had the newest record.
   */
  readonly state: 'torn' | 'older' | 'lost'
}

const slotPaths = (folder: string): readonly string[] =>
  Array.from({ length: SLOTS }, (_, slot) => join(folder, `votes.${slot}`))

const asideOf = (path: string): string => `${path}.damaged`

/** The damaged vote files that a start has set aside, and that the operator has not deleted yet. */
export function votesSetAside(folder: string): readonly string[] {
  return slotPaths(folder).map(asideOf).filter(existsSync)
}

/**
 * Persists the votes of one node in one group. Two files are written alternately, so that a crash during a write leaves
 * the other one intact. Each contains a counter, a length, the record and a checksum. After a restart, the file without
 * the newest record is written first.
 *
 * The node id and a second checksum follow, which covers everything except the record. When it matches, the write was
 * complete, so an invalid record was damaged later. A stored file can lack this part.
 */
export class VoteFile implements Startable {
  readonly #paths: readonly string[]
  readonly #owner: Uint8Array | undefined
  #files: readonly FileHandle[] = []
  #turn = 0
  #counter = 0

  /** `self` is the owner of the votes. Without it, votes of any node are read, for tools. */
  constructor(folder: string, self?: NodeId) {
    this.#owner = self === undefined ? undefined : fromHex(self)
    this.#paths = slotPaths(folder)
  }

  /** The files of this node that cannot be read. It changes nothing. The result may be wrong while a node writes them. */
  unreadable(): readonly UnreadableVotes[] {
    const slots = this.#paths.map(readSlot)
    return this.#paths.flatMap((file, at) => {
      const [slot, other] = [slots[at], slots[(at + 1) % SLOTS]]
      if (slot === undefined || slot.isWhole || !this.#isOwn(slot.owner)) return []
      return [{ file, state: stateOf(slot, other, this.#owner ?? other?.owner) }]
    })
  }

  /**
   * Why the earlier votes of this node are unknown; `undefined` when they are known. Renames files with votes of
   * another node and damaged ones. Call it before the start, which creates the files.
   */
  loss(): string | undefined {
    let reason: string | undefined
    const unreadable = this.unreadable()
    for (const path of this.#paths) {
      const slot = readSlot(path)
      const state = unreadable.find(({ file }) => file === path)?.state
      if (slot === undefined && !existsSync(path)) reason ??= `${path} is missing`
      if (!this.#isOwn(slot?.owner)) {
        reason = `${path} has those of node ${toHex(slot?.owner ?? EMPTY_BYTES)}`
        moveFile(path, `${path}.foreign`)
      } else if (state === 'lost') {
        reason = `${path} is damaged`
        moveFile(path, asideOf(path))
      } else if (state === 'older') {
        // The file stays, because a missing one counts as lost.
        copyFileSync(path, asideOf(path))
        truncateSync(path)
      }
    }
    return reason
  }

  async start(): Promise<void> {
    const [first = ''] = this.#paths
    makeFolder(dirname(first))
    for (const [slot, path] of this.#paths.entries()) {
      const written = readSlot(path)
      if (!written?.isWhole || written.counter < this.#counter) continue
      this.#counter = written.counter
      this.#turn = (slot + 1) % SLOTS
    }
    this.#files = await Promise.all(
      this.#paths.map((path) => open(path, constants.O_RDWR | constants.O_CREAT | SYNCED)),
    )
    syncFolder(dirname(first))
  }

  async stop(): Promise<void> {
    const files = this.#files
    this.#files = []
    for (const file of files) await file.close()
  }

  /** Resolves when the record is durable. Rejects when the disk refuses the write. */
  async persist(record: Uint8Array): Promise<void> {
    const file = this.#files[this.#turn]
    if (file === undefined) throw new TypeError('the vote file is not started')
    this.#turn = (this.#turn + 1) % SLOTS
    this.#counter += 1
    const pieces = encodeSlot(this.#counter, record, this.#owner)
    const length = pieces.reduce((sum, piece) => sum + piece.length, 0)
    const { bytesWritten } = await file.writev(pieces, 0)
    if (bytesWritten < length) {
      throw new Error(`the disk took ${bytesWritten} of ${length} bytes of a vote record`)
    }
    if (SYNCED === 0) await file.datasync()
  }

  /** The stored records of this node. A truncated record is shorter than its announced length. */
  restore(): readonly Uint8Array[] {
    return this.#paths.flatMap((path) => {
      const { record, owner } = readSlot(path) ?? {}
      return record !== undefined && this.#isOwn(owner) ? [record] : []
    })
  }

  #isOwn(owner: Uint8Array | undefined): boolean {
    return owner === undefined || this.#owner === undefined || equalBytes(owner, this.#owner)
  }
}

/**
 * Replaces the records in all vote files of a folder. Each file has the old or the new record after a crash. The node
 * must be stopped.
 */
export function rewriteVotes(folder: string, change: (record: Uint8Array) => Uint8Array): void {
  for (let slot = 0; slot < SLOTS; slot++) {
    const path = join(folder, `votes.${slot}`)
    const written = readSlot(path)
    if (written === undefined || !written.isWhole) continue
    replaceFile(
      path,
      concatBytes(...encodeSlot(written.counter, change(written.record), written.owner)),
    )
  }
}

interface Slot {
  /** The whole file. After the end of the latest write, it has the ends of earlier, longer ones. */
  readonly bytes: Uint8Array
  readonly counter: number
  readonly record: Uint8Array
  readonly isWhole: boolean
  /** The write was complete, but the record is damaged. */
  readonly isDamaged: boolean
  /** A stored file can lack it. */
  readonly owner: Uint8Array | undefined
}

function headerOf(counter: number, length: number): Uint8Array {
  const header = new Uint8Array(HEADER_BYTES)
  const view = new DataView(header.buffer)
  view.setBigUint64(0, BigInt(counter))
  view.setUint32(COUNTER_BYTES, length)
  return header
}

/** Written in parts, because a record may contain a block of several megabytes. */
function encodeSlot(
  counter: number,
  record: Uint8Array,
  owner: Uint8Array | undefined,
): Uint8Array[] {
  const header = headerOf(counter, record.length)
  const check = checkOf(header, record)
  return owner === undefined
    ? [header, record, check]
    : [header, record, check, owner, checkOf(header, check, owner)]
}

/** `undefined` for a missing or too short file. */
function readSlot(path: string): Slot | undefined {
  if (!existsSync(path)) return undefined
  const bytes = new Uint8Array(readFileSync(path))
  if (bytes.length < HEADER_BYTES) return undefined
  const slot = slotOf(bytes)
  return slot.isWhole || slot.isDamaged ? slot : (repaired(bytes) ?? slot)
}

/**
 * The slot before one bit changed in its counter or its first checksum. Its record is intact and may be the newest, so it must
 * not be the next to be overwritten.
 */
function repaired(bytes: Uint8Array): Slot | undefined {
  const { end } = readLayout(bytes, 0)
  const places = [0, end].flatMap((from) => Array.from({ length: 8 }, (_, at) => from + at))
  for (const at of places.filter((place) => place < bytes.length)) {
    for (let bit = 1; bit < 256; bit *= 2) {
      bytes[at]! ^= bit
      const slot = readLayout(bytes, 0).owner && slotOf(bytes)
      if (slot?.isWhole) return slot
      bytes[at]! ^= bit
    }
  }
  return undefined
}

function slotOf(bytes: Uint8Array): Slot {
  const { header, end, owner } = layoutOf(bytes)
  const record = bytes.slice(HEADER_BYTES, end)
  const isWhole = equalBytes(checkOf(header, record), bytes.subarray(end, end + CHECK_BYTES))
  const counter = Number(new DataView(header.buffer).getBigUint64(0))
  return { bytes, counter, record, isWhole, isDamaged: owner !== undefined && !isWhole, owner }
}

/**
 * Tells damage from a torn write, for a slot that is not whole. A crash leaves the header of the interrupted write or of the one
 * before it, so its counter is next to that of the other file. And it does not leave the end of the write that the header announces.
 */
function stateOf(
  slot: Slot,
  other: Slot | undefined,
  owner: Uint8Array | undefined,
): UnreadableVotes['state'] {
  if (other !== undefined && !other.isWhole) return 'lost'
  const step = slot.counter - (other?.counter ?? 0)
  if (slot.isDamaged) return step > 0 ? 'lost' : 'older'
  if (other === undefined && step === 0) return 'torn'
  if (Math.abs(step) !== 1) return 'lost'
  if (owner === undefined || !hasOwnEnd(slot, owner)) return 'torn'
  return step > 0 ? 'lost' : 'older'
}

/** Whether the file has the end of the write with its counter, although its length or its first checksum is damaged. */
function hasOwnEnd({ bytes, counter }: Slot, owner: Uint8Array): boolean {
  const isEndOf = (written: number, ownerAt: number): boolean => {
    const end = ownerAt - CHECK_BYTES
    const seal = checkOf(headerOf(written, end - HEADER_BYTES), bytes.subarray(end, ownerAt), owner)
    const sealAt = ownerAt + OWNER_BYTES
    return equalBytes(seal, bytes.subarray(sealAt, sealAt + CHECK_BYTES))
  }
  const places: number[] = []
  for (let at = HEADER_BYTES + CHECK_BYTES; at < bytes.length; at++) {
    const isOwner =
      bytes[at] === owner[0] && equalBytes(bytes.subarray(at, at + OWNER_BYTES), owner)
    if (isOwner) places.push(at)
  }
  if (places.some((at) => isEndOf(counter, at))) return true
  const announced = readLayout(bytes, 0).end + CHECK_BYTES
  if (!places.includes(announced)) return false
  // A torn write can mix the header of one write with the end of another one of the same length.
  const first = Math.max(1, counter - SLOTS * EARLIER_WRITES)
  for (let written = counter + SLOTS; written >= first; written -= SLOTS) {
    if (isEndOf(written, announced)) return false
  }
  return true
}

interface Layout {
  readonly header: Uint8Array
  /** Checksum of the record. */
  readonly end: number
  readonly owner: Uint8Array | undefined
}

/** Detects a length with one changed bit: no other length has a matching checksum. */
function layoutOf(bytes: Uint8Array): Layout {
  const written = readLayout(bytes, 0)
  for (let bit = 0; written.owner === undefined && bit < LENGTH_BITS; bit++) {
    const other = readLayout(bytes, 2 ** bit)
    if (other.owner !== undefined) return other
  }
  return written
}

function readLayout(bytes: Uint8Array, flip: number): Layout {
  const header = bytes.slice(0, HEADER_BYTES)
  const view = new DataView(header.buffer)
  const length = (view.getUint32(COUNTER_BYTES) ^ flip) >>> 0
  view.setUint32(COUNTER_BYTES, length)
  const end = HEADER_BYTES + length
  const ownerAt = end + CHECK_BYTES
  const ownerEnd = ownerAt + OWNER_BYTES
  const owner = bytes.slice(ownerAt, ownerEnd)
  const isSealed = equalBytes(
    checkOf(header, bytes.subarray(end, ownerAt), owner),
    bytes.subarray(ownerEnd, ownerEnd + CHECK_BYTES),
  )
  return { header, end, owner: isSealed ? owner : undefined }
}

function checkOf(...pieces: readonly Uint8Array[]): Uint8Array {
  const hash = createHash('sha256')
  for (const piece of pieces) hash.update(piece)
  return new Uint8Array(hash.digest()).subarray(0, CHECK_BYTES)
}
