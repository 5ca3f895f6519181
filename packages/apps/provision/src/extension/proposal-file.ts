/**
 * The file in which members collect the signatures for an extension.
 * @module
 */
import { isHex, parseJsonText, recordOf } from '@bcos-ts/common/internal'
import {
  decodeExtensionProposal,
  encodeExtensionProposal,
  type ExtensionProposal,
} from '@bcos-ts/protocol/internal'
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

/** Converts a proposal and its signatures into the JSON value that its file contains. */
export function proposalJson(signed: SignedProposal): unknown {
  return { ...signed, proposal: encodeExtensionProposal(signed.proposal) }
}

/** Reads copies of one proposal, and joins their signatures. Throws `CLI_FILE_UNREADABLE` or `CLI_USAGE`. */
export async function readProposal(files: readonly string[]): Promise<SignedProposal> {
  const copies = await Promise.all(files.map(readOne))
  const [first] = copies
  if (first === undefined) throw new UsageError('files', 'name the file of a proposal')
  const other = files.find((_, index) => subjectOf(copies[index]!) !== subjectOf(first))
  if (other !== undefined) throw new UsageError(other, `it has another proposal than ${files[0]}`)
  return { ...first, signatures: copies.flatMap(({ signatures }) => signatures) }
}

const subjectOf = (one: SignedProposal): string =>
  JSON.stringify(proposalJson({ ...one, signatures: [] }))

async function readOne(file: string): Promise<SignedProposal> {
  const { group, genesis, proposal: text, signatures } = recordOf(await readJson(file))
  const proposal = decodeExtensionProposal(String(text))
  const isList = Array.isArray(signatures) && signatures.every((one) => isDigits(one))
  if (typeof group === 'number' && isDigits(genesis, HASH_BYTES) && proposal && isList) {
    return { group, genesis: genesis.toLowerCase(), proposal, signatures }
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
