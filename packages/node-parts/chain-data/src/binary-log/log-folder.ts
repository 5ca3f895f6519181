import { closeSync, existsSync, fstatSync, openSync, readdirSync, readSync } from 'node:fs'
import { join } from 'node:path'
import type { TableChanges } from '@bcos-ts/protocol/ports'
import { decodeRecord, LENGTH_BYTES, viewOf } from './log-record.ts'

/** The version of the format, at the start of each file. */
export const FILE_START: Uint8Array = new Uint8Array([0, 0, 0, 1])
const NUMBER_BYTES = 8

/** The end of the last complete record. */
export interface LogEnd {
  /** -1 for an empty log. */
  readonly block: number
  /** The files after it have no record. */
  readonly file: number | undefined
  readonly bytes: number
}

/** Reads the files that a binary log has at present. Each is named after its first block. */
export class LogFolder {
  /** Ascending. */
  readonly files: readonly number[]
  readonly #path: string
  /** Of one file: where each record starts, and where the last one ends. */
  #index: { readonly file: number; readonly offsets: readonly number[] } | undefined

  constructor(path: string) {
    this.#path = path
    this.files = (existsSync(path) ? readdirSync(path) : [])
      .filter((name) => /^(?:0|[1-9]\d*)\.binlog$/.test(name))
      .map((name) => Number.parseInt(name, 10))
      .toSorted((a, b) => a - b)
  }

  pathOf(file: number): string {
    return join(this.#path, `${file}.binlog`)
  }

  /** `undefined` for a missing or damaged record. */
  read(block: number): readonly TableChanges[] | undefined {
    const file = this.files.findLast((first) => first <= block)
    return file === undefined ? undefined : this.#record(file, block - file)
  }

  /** Where the record of a block ends in a file; `undefined` when the file ends before it. */
  endOf(file: number, block: number): number | undefined {
    return this.#offsetsOf(file)[block - file + 1]
  }

  /** -1 for an empty log. */
  lastBlock(): number {
    return this.end().block
  }

  /** A crash can leave a partial record, or one of the right length with other bytes. */
  end(): LogEnd {
    for (const file of this.files.toReversed()) {
      const offsets = this.#offsetsOf(file)
      let count = offsets.length - 1
      if (count > 0 && this.#record(file, count - 1) === undefined) count -= 1
      if (count > 0) return { block: file + count - 1, file, bytes: offsets[count]! }
    }
    return { block: -1, file: undefined, bytes: 0 }
  }

  #record(file: number, position: number): readonly TableChanges[] | undefined {
    const [start, end] = this.#offsetsOf(file).slice(position, position + 2)
    if (start === undefined || end === undefined) return undefined
    const bytes = new Uint8Array(end - start)
    this.#reading(file, (handle) => readSync(handle, bytes, 0, bytes.length, start))
    return decodeRecord(bytes)
  }

  #offsetsOf(file: number): readonly number[] {
    if (this.#index?.file === file) return this.#index.offsets
    const offsets = [FILE_START.length]
    this.#reading(file, (handle) => {
      const { size } = fstatSync(handle)
      const head = new Uint8Array(LENGTH_BYTES + NUMBER_BYTES)
      const view = viewOf(head)
      for (
        let at = FILE_START.length;
        readSync(handle, head, 0, head.length, at) === head.length;
      ) {
        const length = view.getUint32(0)
        at += LENGTH_BYTES + length
        const isNext = Number(view.getBigUint64(LENGTH_BYTES)) === file + offsets.length - 1
        if (at > size || length <= NUMBER_BYTES || !isNext) return
        offsets.push(at)
      }
    })
    this.#index = { file, offsets }
    return offsets
  }

  #reading(file: number, read: (handle: number) => unknown): void {
    const handle = openSync(this.pathOf(file), 'r')
    try {
      read(handle)
    } finally {
      closeSync(handle)
    }
  }
}
