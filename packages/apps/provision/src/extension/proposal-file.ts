/**
 * The file in which members collect the signatures for an extension, or for new governors.
 * @module
 */
import { isHex, parseJsonText, recordOf } from '@bcos-ts/common/internal'
import {
  decodeExtensionProposal,
  encodeExtensionProposal,
  type ExtensionProposal,
} from '@bcos-ts/protocol/internal'
import { decodeGovernorsProposal, type GovernorsProposal } from '@bcos-ts/protocol/internal/groups'
import { readText, UnreadableFileError, UsageError } from '@bcos-ts/shell/internal'

const HASH_BYTES = 32

/** A proposal for one group, and the signatures so far. */
export interface SignedProposal {
  readonly group: number
  /** The hash of the group's block 0, as 64 hexadecimal digits. */
  readonly genesis: string
  readonly proposal: ExtensionProposal
  /** The signatures collected so far, in hexadecimal. */
  readonly signatures: readonly string[]
}

/** The same for a proposal of the sealers that names an owner or a committee. */
export interface SignedGovernors extends Omit<SignedProposal, 'proposal'> {
  readonly proposal: GovernorsProposal
}

/** Converts a proposal and its signatures into the JSON value that its file contains. */
export function proposalJson(signed: SignedProposal): unknown {
  return { ...signed, proposal: encodeExtensionProposal(signed.proposal) }
}

/** Reads copies of one proposal, and joins their signatures. Throws `CLI_FILE_UNREADABLE` or `CLI_USAGE`. */
export function readProposal(files: readonly string[]): Promise<SignedProposal> {
  return readCopies(files, decodeExtensionProposal)
}

/** Like {@link readProposal}, for a proposal that names governors. */
export function readGovernorsProposal(files: readonly string[]): Promise<SignedGovernors> {
  return readCopies(files, decodeGovernorsProposal)
}

/** Whether a file proposes governors, and no extension. Throws `CLI_FILE_UNREADABLE`. */
export async function namesGovernors(file: string): Promise<boolean> {
  return decodeGovernorsProposal(String(recordOf(await readJson(file))['proposal'])) !== undefined
}

async function readCopies<T>(files: readonly string[], decode: (text: string) => T | undefined) {
  const copies = await Promise.all(files.map((file) => readOne(file, decode)))
  const [first] = copies
  if (first === undefined) throw new UsageError('files', 'name the file of a proposal')
  const other = files.find((_, index) => copies[index]!.subject !== first.subject)
  if (other !== undefined) throw new UsageError(other, `it has another proposal than ${files[0]}`)
  return { ...first.signed, signatures: copies.flatMap(({ signed }) => signed.signatures) }
}

async function readOne<T>(file: string, decode: (text: string) => T | undefined) {
  const { group, genesis, proposal: text, signatures } = recordOf(await readJson(file))
  const proposal = decode(String(text))
  const isList = Array.isArray(signatures) && signatures.every((one) => isDigits(one))
  if (typeof group === 'number' && isDigits(genesis, HASH_BYTES) && proposal && isList) {
    const signed = { group, genesis: genesis.toLowerCase(), proposal, signatures }
    return { signed, subject: `${group} ${signed.genesis} ${String(text)}` }
  }
  throw new UnreadableFileError(file, 'it is not a file of "bcos-ts extension propose"')
}

async function readJson(file: string): Promise<unknown> {
  const text = await readText(file)
  try {
    return parseJsonText(text)
  } catch (error) {
    throw new UnreadableFileError(file, 'it is not JSON', error)
  }
}

const isDigits = (value: unknown, bytes?: number): value is string =>
  typeof value === 'string' && isHex(value, bytes)
