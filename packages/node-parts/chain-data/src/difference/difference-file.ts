/**
 * Saves reports on blocks with different results, one file per height in the data folder of the group.
 * @module
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import {
  fromHex,
  fromUtf8,
  isHex,
  type Logger,
  messageOf,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import type { EntryCipher } from '@bcos-ts/crypto/entry-cipher'
import type { KeepDifference } from '@bcos-ts/ledger/internal'
import { NewerDataError } from '@bcos-ts/protocol/internal'
import type { ExecutionDifference } from '@bcos-ts/protocol/internal/ports'
import { InvalidDifferenceError } from '../errors.ts'

const FORMAT = 1
const FILE = /^difference-(\d{1,15})\.json$/

const fileOf = (dataFolder: string, height: number): string =>
  resolve(join(dataFolder, `difference-${height}.json`))

/**
 * Writes reports. When the same difference is found again after a restart, the earlier report may contain a row that
 * peers no longer have, so it is kept. Write errors are logged; JSON-RPC still returns the report.
 */
export function differenceKeeper(
  dataFolder: string,
  logger: Logger,
  cipher?: EntryCipher,
): KeepDifference {
  return (found) => {
    const file = fileOf(dataFolder, found.height)
    try {
      const difference = { ...withFormerRow(found, readFile(file, cipher)), file }
      const text = JSON.stringify({ format: FORMAT, ...difference }, undefined, 2)
      replaceFile(file, `${cipher === undefined ? text : sealReport(text, cipher)}\n`)
      return difference
    } catch (error) {
      logger.warn('Difference report cannot be written', {
        file,
        reason: messageOf(error),
      })
      return found
    }
  }
}

function withFormerRow(
  found: ExecutionDifference,
  former: ExecutionDifference | undefined,
): ExecutionDifference {
  const isSame = former?.expectedHash === found.expectedHash && former.ownHash === found.ownHash
  if (!isSame || former.row === null || found.row !== null) return found
  const { row, differingRows, rows } = former
  return { ...found, row, differingRows, rows }
}

/**
 * The report of a height, or the latest one; `undefined` when there is none. Throws `NODE_INVALID_DIFFERENCE`,
 * `PROTOCOL_NEWER_DATA`.
 */
export function readDifference(
  dataFolder: string,
  height?: number,
  cipher?: EntryCipher,
): ExecutionDifference | undefined {
  if (!existsSync(dataFolder)) return undefined
  const heights = readdirSync(dataFolder)
    .map((name) => Number(FILE.exec(name)?.[1] ?? Number.NaN))
    .filter((one) => height === undefined || one === height)
    .filter((one) => !Number.isNaN(one))
  if (heights.length === 0) return undefined
  const file = fileOf(dataFolder, Math.max(...heights))
  const difference = readFile(file, cipher)
  if (difference === undefined) throw new InvalidDifferenceError(file)
  return difference
}

const REPORT = utf8('difference')

/** An encrypted report: hexadecimal digits. */
export function sealReport(text: string, cipher: EntryCipher): string {
  return toHex(cipher.seal({ name: REPORT, value: utf8(text) }))
}

function readFile(file: string, cipher?: EntryCipher): ExecutionDifference | undefined {
  if (!existsSync(file)) return undefined
  const content = readFileSync(file, 'utf8').trim()
  const isSealed = cipher !== undefined && content !== '' && isHex(content)
  const text = isSealed ? fromUtf8(cipher.open(fromHex(content)).value) : content
  const { format = 1, ...difference } = parse(text)
  if (Number(format) > FORMAT) throw new NewerDataError(file, Number(format), FORMAT)
  return isDifference(difference) ? difference : undefined
}

/** A truncated file counts as missing. */
function parse(text: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? { ...value } : {}
  } catch {
    return {}
  }
}

function isDifference(value: object): value is ExecutionDifference {
  const { code, height, header, written, transactions, rows, row, receipt } = value as Partial<
    Record<keyof ExecutionDifference, unknown>
  >
  return (
    code === 'SYNC_EXECUTION_DIFFERS' &&
    typeof height === 'number' &&
    typeof rows === 'string' &&
    Array.isArray(header) &&
    Array.isArray(written) &&
    Array.isArray(transactions) &&
    typeof row === 'object' &&
    typeof receipt === 'object'
  )
}
