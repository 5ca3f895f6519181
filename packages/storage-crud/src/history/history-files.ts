/**
 * The files of the history. Each has the records of {@link FILE_BLOCKS} blocks, in order and without gaps, as
 * `length (4) | position of the block in the file's range (4) | CRC-32 (4) | record`.
 * @module
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { EMPTY_BYTES, isBcosError, LruMap } from '@bcos-ts/common/internal'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { uint32At } from '../bytes/byte-cursor.ts'
import { crc32 } from '../bytes/crc.ts'
import { systemFailureOf } from '../level-files/system-failure.ts'
import { UndoRecord } from './undo-record.ts'

export const FILE_BLOCKS = 128
export const HEAD_BYTES = 12
/** Number of files for which the positions of their records stay in memory. */
const FILES_KEPT = 512

/** Where the history of a group is. */
export interface HistoryPlace {
  /** The folder of the history, which must hold nothing else. */
  readonly path: string
  readonly cipher?: StoreCipher | undefined
}

/** The bytes of a record in its file, with the head. */
interface Span {
  readonly start: number
  readonly end: number
}

export const fileOf = (block: number): number => Math.floor(block / FILE_BLOCKS)

export const nameOf = (file: number): string => `${file}.undo`

export const pathOf = ({ path }: HistoryPlace, file: number): string => join(path, nameOf(file))

/** Completes a record that starts with room for the head. */
export function framed(bytes: Uint8Array, block: number, { cipher }: HistoryPlace): Uint8Array {
  let frame = bytes
  if (cipher !== undefined) {
    const sealed = cipher.seal({ name: EMPTY_BYTES, value: bytes.subarray(HEAD_BYTES) })
    frame = new Uint8Array(HEAD_BYTES + sealed.length)
    frame.set(sealed, HEAD_BYTES)
  }
  const head = new DataView(frame.buffer, frame.byteOffset)
  head.setUint32(0, frame.length - HEAD_BYTES, true)
  head.setUint32(4, block % FILE_BLOCKS, true)
  head.setUint32(8, crc32(frame, HEAD_BYTES, frame.length), true)
  return frame
}

/** Reads records, also while another thread writes. */
export class HistoryFiles {
  readonly #place: HistoryPlace
  readonly #spans = new LruMap<number, ReadonlyMap<number, Span>>(FILES_KEPT)

  constructor(place: HistoryPlace) {
    this.#place = place
  }

  /** The complete records of a file, by block. */
  spansOf(file: number): ReadonlyMap<number, Span> {
    const spans = new Map<number, Span>()
    this.#withFile(file, (descriptor) => {
      const { size } = fstatSync(descriptor)
      const head = new Uint8Array(HEAD_BYTES)
      for (let start = 0, last = -1; readSync(descriptor, head, 0, HEAD_BYTES, start) > 0;) {
        const end = start + HEAD_BYTES + uint32At(head, 0)
        const position = uint32At(head, 4)
        if (end > size || position >= FILE_BLOCKS || (last >= 0 && position !== last + 1)) break
        spans.set(file * FILE_BLOCKS + position, { start, end })
        start = end
        last = position
      }
    })
    this.#spans.set(file, spans)
    return spans
  }

  /** The record of a block; `undefined` when it is missing or damaged, or encrypted with another key. */
  read(block: number): UndoRecord | undefined {
    const file = fileOf(block)
    // The file may have grown, or have been written anew.
    return (
      this.#readAt(block, this.#spans.get(file)?.get(block)) ??
      this.#readAt(block, this.spansOf(file).get(block))
    )
  }

  #readAt(block: number, span: Span | undefined): UndoRecord | undefined {
    if (span === undefined) return undefined
    const frame = new Uint8Array(span.end - span.start)
    this.#withFile(fileOf(block), (file) => readSync(file, frame, 0, frame.length, span.start))
    const isIntact =
      uint32At(frame, 4) === block % FILE_BLOCKS &&
      uint32At(frame, 8) === crc32(frame, HEAD_BYTES, frame.length)
    if (!isIntact) return undefined
    const bytes = frame.subarray(HEAD_BYTES)
    try {
      return new UndoRecord(this.#place.cipher?.open(bytes).value ?? bytes)
    } catch (error) {
      if (error instanceof RangeError || isBcosError(error)) return undefined
      throw error
    }
  }

  /** A file that is missing or cannot be read has no records. Throws for a fault of the system, such as too many open files. */
  #withFile(file: number, read: (descriptor: number) => void): void {
    let descriptor: number | undefined
    try {
      descriptor = openSync(pathOf(this.#place, file), 'r')
      read(descriptor)
    } catch (error) {
      if (systemFailureOf(this.#place.path, error) !== undefined) throw error
    } finally {
      if (descriptor !== undefined) closeSync(descriptor)
    }
  }
}
