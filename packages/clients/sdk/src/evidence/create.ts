/**
 * Collects evidence from a node. It needs only methods that every node of 2.x has.
 * @module
 */
import { isBcosError, sleep, to0x } from '@bcos-ts/common/internal'
import { signersOf, trustedBlock } from '@bcos-ts/light-client/internal'
import {
  type BlockHeader,
  type CryptoSuite,
  encodeHeader,
  encodeReceipt,
  hashHeader,
  type MerkleLevel,
  type NodeId,
  versionRules,
} from '@bcos-ts/protocol/internal'
import { TOKEN_ABIS } from '@bcos-ts/protocol/internal/abi'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import type { SigningAccount } from '../account.ts'
import type { Client } from '../client/client.ts'
import { chainReceiptOf } from '../json/proof.ts'
import { chainHeaderOf, transactionOf } from '../verify/rebuild.ts'
import {
  checksumOf,
  inclusionOf,
  isMajority,
  NATIVE,
  summaryOf,
  WORKING_SEALERS,
} from './contents.ts'
import { NoEvidenceError } from './errors.ts'
import {
  type Evidence,
  EVIDENCE_FORMAT,
  type EvidenceBlocks,
  type EvidenceInclusion,
  type EvidenceLineage,
  type EvidenceNotes,
  type EvidenceProof,
  type EvidenceSummary,
} from './format.ts'
import { type Genesis, genesisOf } from './group.ts'
import { canHaveUndoneWrites, findUndoneWrites, type UndoneWrites } from './undone.ts'
import { inspectEvidence } from './verify.ts'

const CHANGES_MAX = 200
const LATER_MAX = 10_000
/** The most blocks after a change of the sealers that are searched for one with enough signatures of the former sealers. */
const TRIES_MAX = 10
const REQUESTS_MAX = 20
/** The most earlier blocks that are searched for a transaction that names the group. Fewer when the genesis block has the chain id. */
const LINEAGE_MAX = 2000
const SHORT_LINEAGE_MAX = 20
const POLL_MS = 200
/** A native contract that changes nothing when it is called without data. */
const SYSTEM_CONFIG = /* @__PURE__ */ addressOfNative('systemConfig')

/** Notes for the evidence, and the block from which its verifier starts. Registered names and ABIs are added. */
export interface EvidenceOptions extends EvidenceNotes {
  /** Number of a block whose hash the verifier knows, at most 10,000 after the transaction. The genesis block is always included. */
  readonly trustedBlock?: number | undefined
  /**
   * Time to wait for a later block, without which the evidence is not final.
   * @default 0
   */
  readonly waitMs?: number | undefined
  /** An account that sends a transaction without effect if there is no later block after `waitMs`, so that the group makes one. */
  readonly makeBlockWith?: SigningAccount | undefined
}

interface Block {
  readonly header: BlockHeader
  readonly signers: readonly NodeId[]
  readonly signatures: readonly string[]
}

/**
 * Evidence for a transaction, which {@link verifyEvidence} verifies without a node. Save it with `JSON.stringify`.
 * `inspectEvidence` of it has `isFinal` and `undone`, which tell whether it can be proven. Throws
 * `SDK_NO_EVIDENCE`, and `SDK_INVALID_EVIDENCE` when the answers of the node do not fit together.
 */
export async function createEvidence(
  client: Client,
  hash: string,
  options: EvidenceOptions = {},
): Promise<Evidence> {
  const suite = await client.suite()
  const source = new Source(client, suite)
  const proven = await client.getTransactionReceiptByHashWithProof(hash)
  if (proven === undefined)
    throw new NoEvidenceError(
      hash,
      `it is in no block of group ${client.groupId}, or the chain is older than 2.2 and has no proofs`,
    )
  const number = proven.receipt.blockNumber
  const { trustedBlock: trusted = 0 } = options
  const last = Math.min(await client.getBlockNumber(), number + LATER_MAX)
  if (!Number.isInteger(trusted) || trusted < 0 || trusted > last) {
    throw new NoEvidenceError(hash, `the trusted block must be one from 0 to ${last}`)
  }
  const own = await source.block(number)
  const starts = await source.starts(trusted < number ? trusted : 0)
  // The encoding of the receipt depends on the chain's version: receipts have one more field from 2.9 on.
  const rules = versionRules((await client.node.getClientVersion()).supportedVersion)
  const parts = {
    block: { ...(await source.transaction(hash)), ...blocksOf([own]) },
    receipt: to0x(encodeReceipt(chainReceiptOf(proven.receipt), rules)),
    receiptProof: proofOf(proven.proof),
  }
  const summary = summaryOf(parts, inclusionOf(parts.block, suite), suite)
  const genesis = genesisOf(starts[0], suite)
  const hasChainId = genesis.ethereumChainId !== undefined
  const undone = canHaveUndoneWrites(summary, hasChainId)
    ? await findUndoneWrites(client, summary)
    : undefined
  const notes = {
    ...(await notesOf(client, summary, options)),
    ...(undone !== undefined && undone !== 'found' && { isTraced: undone === 'none' }),
  }
  const lineages = await source.lineages(starts.at(-1)?.number ?? 0, summary, genesis)
  const evidence: Evidence = {
    format: EVIDENCE_FORMAT,
    summary,
    unproven: { ...notes, checksum: checksumOf(notes, suite) },
    suite: suite.name,
    anchors: {
      hashes: starts.map((one) => to0x(hashHeader(one, suite))),
      headers: starts.map((one) => to0x(encodeHeader(one))),
    },
    changes: await source.changes(starts.at(-1), own),
    ...parts,
    later: blocksOf(await source.later(own, options)),
    ...(lineages.length > 0 && { lineages }),
    ...markOf(undone),
  }
  inspectEvidence(evidence)
  return evidence
}

function markOf(undone: UndoneWrites): Pick<Evidence, 'hasUndoneWrites' | 'mayHaveUndoneWrites'> {
  if (undone === 'found') return { hasUndoneWrites: true }
  return undone === 'possible' ? { mayHaveUndoneWrites: true } : {}
}

class Source {
  readonly #client: Client
  readonly #suite: CryptoSuite

  constructor(client: Client, suite: CryptoSuite) {
    this.#client = client
    this.#suite = suite
  }

  /** Reads a header, with one valid signature of each sealer that has signed it. */
  async block(number: number): Promise<Block> {
    const view = await this.#client.getBlockHeaderByNumber(number, true)
    const header = chainHeaderOf(view)
    const hash = hashHeader(header, this.#suite)
    const signed = new Map<NodeId, string>()
    for (const one of view.signatures ?? []) {
      for (const id of signersOf(hash, [one], header.sealerList, this.#suite))
        signed.set(id, to0x(one.signature))
    }
    return { header, signers: [...signed.keys()], signatures: [...signed.values()] }
  }

  /** Reads consecutive headers. Only the last one has signatures. */
  async blocks(first: number, last: number): Promise<readonly Block[]> {
    const found: Block[] = []
    for (let at = first; at < last; at += REQUESTS_MAX) {
      const numbers = Array.from(
        { length: Math.min(REQUESTS_MAX, last - at) },
        (_, step) => at + step,
      )
      const headers = await Promise.all(numbers.map((one) => this.#header(one)))
      found.push(...headers.map((header) => ({ header, signers: [], signatures: [] })))
    }
    return first > last ? [] : [...found, await this.block(last)]
  }

  /** The blocks after `own` that confirm it: up to the trusted block, or up to the first one that most sealers of `own` have signed. */
  async later(own: Block, options: EvidenceOptions): Promise<readonly Block[]> {
    const { trustedBlock: trusted = 0, waitMs = 0, makeBlockWith: account } = options
    const client = this.#client
    const { number, sealerList } = own.header
    const blocks = [...(await this.blocks(number + 1, trusted))]
    const needsSuccessor = own.signers.length > 0 && sealerList.length > 1
    const isDone = (): boolean =>
      blocks.length > 0 &&
      (!needsSuccessor || trusted > number || isMajority(sealerList, blocks.at(-1)?.signers ?? []))
    let leftMs = waitMs
    while (!isDone() && blocks.length < TRIES_MAX) {
      const next = number + blocks.length + 1
      if (next <= (await client.getBlockNumber())) blocks.push(await this.block(next))
      else if (needsSuccessor && leftMs > 0) {
        await sleep(client.timers, Math.min(POLL_MS, leftMs))
        leftMs -= POLL_MS
      } else if (needsSuccessor && account !== undefined) {
        await client.transact(account, { to: SYSTEM_CONFIG, data: new Uint8Array() })
      } else break
    }
    return isDone() ? blocks : blocks.slice(0, 1)
  }

  /**
   * The chains of headers that prove to which group the anchor block `start` belongs. For an Ethereum transaction, which names no group,
   * they prove that for its block too.
   */
  async lineages(
    start: number,
    { group, chainId, blockNumber }: EvidenceSummary,
    genesis: Genesis,
  ): Promise<readonly EvidenceLineage[]> {
    const ofStart = await this.#lineage(start, LINEAGE_MAX)
    if (group !== null) return ofStart
    const isNamed = start <= 1 && String(genesis.ethereumChainId) === chainId
    const count = isNamed ? SHORT_LINEAGE_MAX : LINEAGE_MAX
    return [...ofStart, ...(await this.#lineage(blockNumber, count))]
  }

  /** The chain of at most `count` headers that ends with block `last` and proves its group. Block 1 needs none: it follows the genesis block. */
  async #lineage(last: number, count: number): Promise<readonly EvidenceLineage[]> {
    if (last <= 1) return []
    const headers: string[] = []
    for (let number = last; number > last - count; number--) {
      const block = await this.#client.getFullBlock(number)
      headers.unshift(to0x(encodeHeader(chainHeaderOf(block))))
      if (number === 1) return [{ headers, transactions: [] }]
      // The evidence reveals this transaction, so a call of a native contract is preferred.
      const named = block.transactions.filter(
        ({ raw, to }) => raw === undefined && to !== `0x${WORKING_SEALERS}`,
      )
      const hash = (named.find(({ to }) => NATIVE.test(to)) ?? named[0])?.hash
      if (hash !== undefined) return [{ headers, transactions: [await this.transaction(hash)] }]
    }
    return []
  }

  /** The headers from which a verifier can start. The genesis block of rPBFT does not always name the first working sealers; block 1 does. */
  async starts(trusted: number): Promise<readonly BlockHeader[]> {
    const genesis = await this.#header(0)
    const second = trusted === 0 && this.#sealersOf(genesis) === undefined ? 1 : trusted
    return second === 0 ? [genesis] : [genesis, await this.#header(second)]
  }

  async transaction(hash: string): Promise<Omit<EvidenceInclusion, keyof EvidenceBlocks>> {
    const proven = await this.#client.getTransactionByHashWithProof(hash)
    const signed = proven?.transaction.signature.length === this.#suite.signatureBytes
    const transaction = signed
      ? transactionOf(proven.transaction, proven.transaction.hash, this.#suite)
      : undefined
    if (proven === undefined || transaction === undefined) {
      throw new NoEvidenceError(hash, 'the node does not return its signature')
    }
    return {
      transaction: to0x(transaction.raw),
      index: proven.transaction.transactionIndex,
      proof: proofOf(proven.proof),
    }
  }

  /**
   * Collects the changes of the sealers from `start` on, until most of the sealers after the last change have signed `goal`, or until no
   * further change can be proven.
   */
  async changes(
    start: BlockHeader | undefined,
    goal: Block,
  ): Promise<readonly EvidenceInclusion[]> {
    const changes: EvidenceInclusion[] = []
    let known = start && this.#sealersOf(start)
    let from = start?.number ?? 0
    while (known !== undefined && goal.signers.length > 0 && changes.length < CHANGES_MAX) {
      if (isMajority(known, goal.signers)) break
      const number = await this.#lastBlockOf(known, from, goal.header.number)
      const blocks = [await this.block(number), await this.block(number + 1)]
      const end = Math.min(number + TRIES_MAX, goal.header.number)
      for (
        let next = number + 2;
        next <= end && !isMajority(known, blocks.at(-1)?.signers ?? []);
        next++
      ) {
        blocks.push(await this.block(next))
      }
      const signed = blocks.at(-1)
      const hash = await this.#changingTransaction(number)
      if (signed === undefined || hash === undefined || !isMajority(known, signed.signers)) break
      changes.push({ ...(await this.transaction(hash)), ...blocksOf(blocks) })
      known = signed.header.sealerList
      from = signed.header.number
    }
    return changes
  }

  /** Finds a block that has these sealers, and whose successor has others. */
  async #lastBlockOf(sealers: readonly NodeId[], first: number, last: number): Promise<number> {
    const wanted = sealers.toSorted().join()
    let [low, high] = [first, last]
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2)
      if ((await this.#header(middle)).sealerList.toSorted().join() === wanted) low = middle
      else high = middle
    }
    return low
  }

  /**
   * Chooses the transaction of a block that goes with a change of the sealers. The evidence reveals it, so a call of the contract that
   * changes sealers is preferred.
   */
  async #changingTransaction(number: number): Promise<string | undefined> {
    const all = (await this.#client.getFullBlock(number)).transactions.filter(
      ({ raw }) => raw === undefined,
    )
    const ofSealers = new Set([
      `0x${addressOfNative('consensus')}`,
      `0x${addressOfNative('workingSealerManager')}`,
    ])
    const call = all.find(({ to }) => ofSealers.has(to)) ?? all.find(({ to }) => NATIVE.test(to))
    return (call ?? all[0])?.hash
  }

  async #header(number: number): Promise<BlockHeader> {
    return chainHeaderOf(await this.#client.getBlockHeaderByNumber(number))
  }

  #sealersOf(header: BlockHeader): readonly NodeId[] | undefined {
    try {
      return trustedBlock(header, this.#suite).sealers
    } catch (error) {
      if (!isBcosError(error, 'LIGHT_INVALID_TRUST')) throw error
      return undefined
    }
  }
}

function blocksOf(blocks: readonly Block[]): EvidenceBlocks {
  return {
    headers: blocks.map(({ header }) => to0x(encodeHeader(header))),
    signatures: blocks.at(-1)?.signatures ?? [],
  }
}

function proofOf(levels: readonly MerkleLevel[]): EvidenceProof {
  return levels.map(({ left, right }) => ({
    left: left.map((one) => to0x(one)),
    right: right.map((one) => to0x(one)),
  }))
}

/** The given notes, and what the index of the node knows about the contracts. */
async function notesOf(
  client: Client,
  summary: EvidenceSummary,
  given: EvidenceNotes,
): Promise<EvidenceNotes> {
  const [abis, names] = [lowerKeys(given.abis), lowerKeys(given.names)]
  for (const address of new Set([
    summary.contract,
    ...summary.events.map(({ contract }) => contract),
  ])) {
    // C++ nodes have no index.
    const known = await client.index.address({ address }).catch((error: unknown) => {
      if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
    })
    if (known === undefined) break
    const abi = known.abi ?? (known.token && TOKEN_ABIS[known.token.standard])
    if (abi !== null) abis[address] ??= abi
    if (known.registration !== null) names[address] ??= known.registration.name
  }
  return { abis, names }
}

function lowerKeys<T>(record: Readonly<Record<string, T>> = {}): Record<string, T> {
  return Object.fromEntries(
    Object.entries(record).map(([key, value]) => [key.toLowerCase(), value]),
  )
}
