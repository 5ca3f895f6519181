/**
 * The note of how far an import has filled its draft.
 * @module
 */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type ByteText, recordOf } from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'

/** Everything before it is durable in the draft. */
export type ImportPlace =
  | { readonly step: 'copy'; readonly part: number; readonly key: ByteText }
  | { readonly step: 'check'; readonly block: number }
  | { readonly step: 'done' }

export const FIRST_PLACE: ImportPlace = { step: 'copy', part: 0, key: '' }

/** LevelDB and the checks of its folder ignore this name. */
const fileOf = (draft: string): string => join(draft, '.import.json')

/** `undefined` without a draft of this source. */
export function readPlace(draft: string, source: string): ImportPlace | undefined {
  try {
    const noted: { source: string; place: ImportPlace } = JSON.parse(
      readFileSync(fileOf(draft), 'utf8'),
    )
    return noted.source === source && 'step' in recordOf(noted.place) ? noted.place : undefined
  } catch {
    return undefined
  }
}

export function writePlace(draft: string, source: string, place: ImportPlace): void {
  replaceFile(fileOf(draft), JSON.stringify({ source, place }))
}

export function removePlace(database: string): void {
  rmSync(fileOf(database), { force: true })
}
