/**
 * The file that proves a transaction. Transactions, receipts and headers are the bytes that the chain hashes, as `0x` text.
 * @module
 */
import { isBcosError, parseJsonText } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import type { Outcome } from '@bcos-ts/protocol/internal'
import { InvalidEvidenceError } from './errors.ts'

export const EVIDENCE_FORMAT = 'bcos-ts-evidence-1'

/** Consecutive headers, and the signatures of the last one. Raft has no signatures. */
export interface EvidenceBlocks {
  readonly headers: readonly string[]
  readonly signatures: readonly string[]
}

/** Blocks, and a transaction of the first one with its Merkle proof. */
export interface EvidenceInclusion extends EvidenceBlocks {
  readonly transaction: string
  readonly index: number
  readonly proof: EvidenceProof
}

/**
 * Consecutive headers that end with the block of the evidence or with an anchor, and show its group. The first one follows
 * the genesis block, or has this transaction of 2.x.
 */
export interface EvidenceLineage {
  readonly headers: readonly string[]
  readonly transactions: readonly Omit<EvidenceInclusion, keyof EvidenceBlocks>[]
}

/** The siblings on each level of a Merkle tree. */
export type EvidenceProof = readonly {
  readonly left: readonly string[]
  readonly right: readonly string[]
}[]

/** A transaction and its receipt for people. Addresses, hashes and bytes are `0x` text, amounts decimal text. */
export interface EvidenceSummary {
  readonly transactionHash: string
  /** The group that the transaction names; `null` for an Ethereum transaction, which names only its chain id. */
  readonly group: number | null
  readonly chainId: string
  readonly blockNumber: number
  readonly blockHash: string
  /** Time of the block in UTC, as its leader has set it. */
  readonly time: string
  readonly sender: string
  /** The called or the created contract. */
  readonly contract: string
  readonly isCreation: boolean
  /** The field `value` of the transaction. `ProvenEvidence.movedValue` says whether it was paid. */
  readonly value: string
  readonly input: string
  readonly outcome: Outcome
  readonly status: number
  readonly output: string
  readonly events: readonly {
    readonly contract: string
    readonly topics: readonly string[]
    readonly data: string
  }[]
}

/** What the maker of evidence says about it. Nothing proves this. */
export interface EvidenceNotes {
  /** The ABIs of contracts, by address. */
  readonly abis?: Readonly<Record<string, readonly AbiItem[]>> | undefined
  /** The names of accounts and contracts by address, and of nodes by node id. */
  readonly names?: Readonly<Record<string, string>> | undefined
}

/** All that a third party needs to verify a transaction without a node. It is JSON. */
export interface Evidence {
  readonly format: typeof EVIDENCE_FORMAT
  /** The transaction and its receipt in readable form. It repeats the bytes below, and evidence with another summary is refused. */
  readonly summary: EvidenceSummary
  /** The maker's notes with a checksum. The checksum finds accidents only: whoever changes the notes can compute it too. */
  readonly unproven: EvidenceNotes & {
    readonly checksum: string
    /** True: the trace or the index of the node shows no refused CREATE. False: the node says that it cannot tell. */
    readonly isTraced?: boolean
  }
  readonly suite: SuiteName
  /** Headers from which a verifier can start: the genesis block, and perhaps a later one. */
  readonly anchors: { readonly headers: readonly string[]; readonly hashes: readonly string[] }
  /**
   * How the sealers changed from the last anchor on. Headers do not name their group, and sealers use one key in all
   * groups, so each change comes with a transaction of the group.
   */
  readonly changes: readonly EvidenceInclusion[]
  readonly block: EvidenceInclusion
  readonly receipt: string
  readonly receiptProof: EvidenceProof
  /** The blocks after that of the transaction, which prove that it is final. */
  readonly later: EvidenceBlocks
  /** Chains of headers that show the group of a block. Only blocks whose group nothing else shows have one. */
  readonly lineages?: readonly EvidenceLineage[]
  /** Set if the node has found a refused CREATE. It is not among the notes, so that older verifiers refuse the file. */
  readonly hasUndoneWrites?: true
  /** Set if the index of the node has a gap in which a refused CREATE can have undone the events. */
  readonly mayHaveUndoneWrites?: true
}

/** A check of a value, a list of one shape, or an object with exactly these members. */
type Shape = ((value: unknown) => boolean) | readonly [Shape] | { readonly [name: string]: Shape }

const NOT_HEX = /[^0-9a-f]/
const isBytes = (value: unknown): boolean =>
  typeof value === 'string' &&
  value.startsWith('0x') &&
  value.length % 2 === 0 &&
  !NOT_HEX.test(value.slice(2))
const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const PROOF: Shape = [{ left: [isBytes], right: [isBytes] }]
const BLOCKS = { headers: [isBytes], signatures: [isBytes] } as const
const TRANSACTION = { transaction: isBytes, index: Number.isSafeInteger, proof: PROOF } as const
const INCLUSION: Shape = { ...BLOCKS, ...TRANSACTION }
const FILE: Shape = {
  format: (value) => value === EVIDENCE_FORMAT,
  summary: isObject,
  unproven: isObject,
  suite: (value) => value === 'standard' || value === 'guomi',
  anchors: { headers: [isBytes], hashes: [isBytes] },
  changes: [INCLUSION],
  block: INCLUSION,
  receipt: isBytes,
  receiptProof: PROOF,
  later: BLOCKS,
  lineages: [{ headers: [isBytes], transactions: [TRANSACTION] }],
  hasUndoneWrites: (value) => value === undefined || value === true,
  mayHaveUndoneWrites: (value) => value === undefined || value === true,
}

/** Checks the form of evidence or of its JSON text. Other members are refused, because people could believe them. */
export function readEvidence(given: unknown): Evidence {
  const whole = typeof given === 'string' ? parsed(given) : given
  // The service of a member wraps evidence as `{ evidence }`.
  const value =
    isObject(whole) && Object.keys(whole).join() === 'evidence' ? whole['evidence'] : whole
  if (isObject(value) && 'disclosure' in value && 'evidence' in value)
    throw new InvalidEvidenceError(
      'it discloses a hidden payment: use verifyHiddenPayment in the console',
    )
  if (!isObject(value) || value['format'] !== EVIDENCE_FORMAT) {
    throw new InvalidEvidenceError(`it does not have the format ${EVIDENCE_FORMAT}`)
  }
  check({ lineages: [], ...value }, FILE, 'evidence')
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- checked above; summary and notes are checked by the verifier
  return value as unknown as Evidence
}

function parsed(text: string): unknown {
  try {
    return parseJsonText(text.replace(/^\uFEFF/, ''), { valuesMax: 2_000_000 })
  } catch (error) {
    if (!isBcosError(error)) throw error
    throw new InvalidEvidenceError(`${error.message}; is the file complete?`, error)
  }
}

function check(value: unknown, shape: Shape, path: string): void {
  const flaw = (): Error => new InvalidEvidenceError(`${path} is missing or has another form`)
  if (typeof shape === 'function') {
    if (!shape(value)) throw flaw()
  } else if (0 in shape) {
    if (!Array.isArray(value)) throw flaw()
    for (const [at, item] of value.entries()) check(item, shape[0], `${path}[${at}]`)
  } else {
    if (!isObject(value)) throw flaw()
    const added = Object.keys(value).find((name) => !Object.hasOwn(shape, name))
    if (added !== undefined)
      throw new InvalidEvidenceError(`${JSON.stringify(added)} was added to ${path}`)
    for (const [name, inner] of Object.entries(shape)) check(value[name], inner, `${path}.${name}`)
  }
}

/** JSON that does not depend on the order of members, which some programs change. */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(value, (_, one: unknown) =>
    isObject(one)
      ? Object.fromEntries(Object.entries(one).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : one,
  )
}
