/**
 * Copies the rows of a C++ node into a draft and checks its chain. Continues after an interruption.
 * @module
 */
import { rmSync, statfsSync } from 'node:fs'
import type { Logger } from '@bcos-ts/common'
import { createThrottle } from '@bcos-ts/common/internal'
import { diskSpaceOf } from '@bcos-ts/common/internal/files'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { createLevelDraft, DraftBatch, type LevelDraft } from '@bcos-ts/storage-crud/internal/level'
import { ImportFailedError } from '../errors.ts'
import { checkHeaders, headerOf } from './check-headers.ts'
import { LatestCheck } from './check-latest.ts'
import { bytesIn, type ChainPart, type FormerChain, type FormerChainInit } from './former-chain.ts'
import type { RowTarget } from './former-database.ts'
import { fingerprintOf } from './former-files.ts'
import { FIRST_PLACE, type ImportPlace, readPlace, writePlace } from './import-place.ts'

export interface DraftInit extends FormerChainInit {
  readonly chain: FormerChain
  readonly path: string
  readonly cipher: StoreCipher | undefined
  readonly logger: Logger
  readonly progressMs: number
  /** The space that `bytes` of the source need. */
  readonly roomFor: (bytes: number) => number
}

const MEGABYTE = 1024 * 1024
const BATCH_KEYS = 10_000
const BATCH_BYTES = 4 * MEGABYTE

/** Afterwards `path` is an embedded database with the whole chain. */
export async function fillDraft(init: DraftInit): Promise<void> {
  const { dataFolder, chain, path, cipher, logger } = init
  const parts = chain.parts()
  const folders = parts.map((part) => part.path)
  const sourceOf = (): string =>
    `${fingerprintOf(dataFolder, folders)} ${cipher === undefined ? 'plain' : 'encrypted'}`
  const source = sourceOf()
  const noted = readPlace(path, source)
  if (noted?.step === 'done') return
  if (noted === undefined) rmSync(path, { recursive: true, force: true })
  const bytes = sumOf(parts)
  assertRoom(dataFolder, init.roomFor(bytes) - bytesIn(path))
  logger.info(`The import of the C++ node's data ${noted === undefined ? 'begins' : 'continues'}`, {
    from: folders[0],
    height: chain.height,
    megabytes: Math.ceil(bytes / MEGABYTE),
  })
  const draft = createLevelDraft(path, cipher)
  await draft.start()
  try {
    const isReportDue = createThrottle(init.progressMs, { waitsFirst: true })
    for await (const place of steps(init, { draft, parts, from: noted ?? FIRST_PLACE })) {
      if (!isReportDue()) continue
      writePlace(path, source, place)
      const percent = Math.floor(100 * shareOf(place, chain, parts))
      logger.info('Import progress', { step: place.step, percent })
    }
    if (sourceOf() !== source) {
      throw new ImportFailedError(dataFolder, 'they changed meanwhile; stop the C++ node first')
    }
    await draft.finish(chain.height)
    writePlace(path, source, { step: 'done' })
  } finally {
    await draft.stop()
  }
}

const sumOf = (parts: readonly ChainPart[]): number =>
  parts.reduce((sum, { bytes }) => sum + bytes, 0)

function assertRoom(dataFolder: string, bytes: number): void {
  const disk = diskSpaceOf(statfsSync(dataFolder))
  // Some network file systems report no size.
  if (disk.size === 0 || disk.free >= bytes) return
  const [needed, free] = [Math.ceil(bytes / MEGABYTE), Math.floor(disk.free / MEGABYTE)]
  throw new ImportFailedError(
    dataFolder,
    `the copy needs ${needed} MB, and the disk has ${free} MB free`,
  )
}

function shareOf(place: ImportPlace, chain: FormerChain, parts: readonly ChainPart[]): number {
  if (place.step === 'done') return 1
  if (place.step === 'check') return 1 - place.block / Math.max(1, chain.height)
  const part = parts[place.part]
  const own =
    part && place.key !== '' ? part.bytes * chain.open(part.path)!.shareBefore(place.key) : 0
  return (sumOf(parts.slice(0, place.part)) + own) / Math.max(1, sumOf(parts))
}

interface Work {
  readonly draft: LevelDraft
  readonly parts: readonly ChainPart[]
  readonly from: ImportPlace
}

/** Yields each place that has been reached. */
async function* steps(init: DraftInit, work: Work): AsyncIterable<ImportPlace> {
  const { draft, from } = work
  const latest = new LatestCheck({ ...init, draft })
  let writing: Promise<ImportPlace> | undefined
  try {
    // The disk writes one batch while the next one is read.
    for (const { batch, place } of batchesOf(init, work, latest)) {
      if (writing !== undefined) yield await writing
      writing = draft.write(batch).then(() => place)
    }
    if (writing !== undefined) yield await writing
  } finally {
    await writing?.catch(() => {})
  }
  const first = from.step === 'check' ? from.block : init.chain.height
  for await (const block of checkHeaders({ ...init, draft }, first)) yield { step: 'check', block }
  latest.finish()
}

/** A batch is filled again when the one after the next is requested. */
function* batchesOf(
  init: DraftInit,
  { parts, from }: Work,
  latest: LatestCheck,
): Iterable<{ readonly batch: DraftBatch; readonly place: ImportPlace }> {
  if (from.step !== 'copy') return
  let [batch, other] = [new DraftBatch(), new DraftBatch()]
  const target: RowTarget = {
    // After a crash, a folder of blocks can be ahead of the state.
    height: init.chain.height,
    add: (one) => batch.add(one),
    addRow: (table, key, row) => batch.addRow(table, key, row),
    onBlock: (hash, block) => {
      headerOf(init, hash, block)
      latest.note(hash, block)
    },
    isFull: () => batch.keys >= BATCH_KEYS || batch.bytes >= BATCH_BYTES,
  }
  const hand = function* (part: number, key: string) {
    yield { batch, place: { step: 'copy', part, key } as const }
    ;[batch, other] = [other, batch]
    batch.clear()
  }
  for (let part = from.part; part < parts.length; part++) {
    const database = init.chain.open(parts[part]!.path)
    for (const key of database?.copy(part === from.part ? from.key : '', target) ?? []) {
      yield* hand(part, key)
    }
    yield* hand(part + 1, '')
  }
}
