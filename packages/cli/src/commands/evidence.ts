import { readFile } from 'node:fs/promises'
import { isBcosError, textOfFile } from '@bcos-ts/common'
import { parseAbi } from '@bcos-ts/protocol/abi'
import {
  Client,
  createEvidence,
  describeEvidence,
  type EvidenceAnchor,
  type EvidenceContents,
  generateAccount,
  httpTransport,
  type InconclusiveEvidenceError,
  inspectEvidence,
  type ProvenEvidence,
  verifyEvidence,
} from '@bcos-ts/sdk'
import {
  EXIT_OK,
  EXIT_USAGE,
  readText,
  systemReasonOf,
  type Terminal,
  UnreadableFileError,
  UsageError,
  wholeNumber,
  writeNew,
} from '@bcos-ts/shell'
import type { CommandContext } from './context.ts'

const HASH = /^(?:0x)?([0-9a-f]{64})$/i
const COMMENT = /(?:^|\s)[;#].*/gm
const NODE_ID = /(?<![0-9a-f])[0-9a-f]{128}(?![0-9a-f])/gi
/** The anchor confirms the signatures, but the file is no proof. */
const EXIT_INCONCLUSIVE = 3
const GROUPS = { min: 1, max: 32_767 }
const DOUBTS = { notFinal: 'NOT FINAL', undone: 'MAY BE UNDONE' } as const

interface ExportOptions {
  readonly url: string
  readonly group: string
  readonly output?: string
  readonly abi?: string
  readonly trustedBlock: string
  readonly wait: string
  readonly makeBlock?: boolean
}

interface VerifyOptions {
  readonly genesis?: string
  readonly block?: string
  readonly sealers?: string
  readonly group?: string
}

export function addEvidence({ program, terminal, action }: CommandContext): void {
  const evidence = program
    .command('evidence')
    .description('export the proof of a transaction, or verify one without a node')
  evidence
    .command('export')
    .description('write a file that proves a transaction, its result and its events')
    .argument('<hash>', 'hash of the transaction')
    .option('--url <url>', 'JSON-RPC address of a node', 'http://127.0.0.1:8545')
    .option('-g, --group <id>', 'group', '1')
    .option('-o, --output <file>', 'new file (default: evidence-HASH.json)')
    .option('--abi <file>', 'ABI of the called contract, if it is not registered')
    .option('--trusted-block <number>', 'a block whose hash the verifier knows', '0')
    .option('--wait <seconds>', 'time to wait for the later block that makes it final', '3')
    .option('--make-block', 'then send an empty transaction, so that an idle group makes one')
    .action((hash: string, options: ExportOptions) => exportOne(terminal, hash, options))
  evidence
    .command('verify')
    .description('verify such a file offline, with something that you know about the chain')
    .argument('<file>', 'the evidence')
    .option('--genesis <hash or file>', 'hash of block 0, or the file group.N.genesis')
    .option('--block <hash>', 'hash of another block that you trust')
    .option('--sealers <ids or file>', 'node ids of the sealers')
    .option('-g, --group <id>', 'the group that the evidence must be about')
    .action(action((file: string, options: VerifyOptions) => verifyOne(terminal, file, options)))
}

async function exportOne(terminal: Terminal, given: string, options: ExportOptions): Promise<void> {
  const hash = hashOf('hash', given)
  const groupId = wholeNumber('--group', options.group, GROUPS)
  const trustedBlock = wholeNumber('--trusted-block', options.trustedBlock, {
    min: 0,
    max: Number.MAX_SAFE_INTEGER,
  })
  const abi = options.abi === undefined ? undefined : parseAbi(await readText(options.abi))
  const client = new Client({ transport: httpTransport({ url: options.url }), groupId })
  try {
    const to = abi && (await client.getTransactionByHash(hash))?.to
    const abis = abi && to !== undefined ? { [to]: abi } : {}
    const waitMs = 1000 * wholeNumber('--wait', options.wait, { min: 0, max: 86_400 })
    const makeBlockWith =
      options.makeBlock === true ? generateAccount(await client.suite()) : undefined
    const made = await createEvidence(client, hash, { trustedBlock, abis, waitMs, makeBlockWith })
    const { output = `evidence-${hash.slice(2, 14)}.json` } = options
    await writeNew(output, `${JSON.stringify(made, undefined, 2)}\n`, 0o644)
    terminal.print(
      `${output} is written. Its verifier needs one of these hashes, from another source than this file:`,
    )
    const contents = inspectEvidence(made)
    const { isFinal, undone, anchors, signers, summary } = contents
    const usable = anchors.filter(({ number }) => isFinal === true || number >= summary.blockNumber)
    printAnchors(terminal, { ...contents, anchors: usable })
    if (undone !== undefined)
      terminal.print(`MAY BE UNDONE, so the file proves nothing: ${undone}.`)
    else if (isFinal !== true && signers.length > 0 && made.later.headers.length === 0) {
      terminal.print(
        'NOT FINAL with any other anchor: the group has no later block. Export it again with --make-block, or later.',
      )
    }
  } finally {
    await client.close()
  }
}

async function verifyOne(
  terminal: Terminal,
  file: string,
  options: VerifyOptions,
): Promise<number> {
  const anchor = await anchorOf(options)
  const bytes = await readFile(file).catch((error: unknown) => {
    throw new UnreadableFileError(file, systemReasonOf(error), error)
  })
  let proven: ProvenEvidence | undefined
  let doubt: string | undefined
  try {
    proven = anchor && verifyEvidence(textOfFile(bytes), anchor)
  } catch (error) {
    if (!isBcosError<InconclusiveEvidenceError>(error, 'SDK_INCONCLUSIVE_EVIDENCE')) throw error
    doubt = `${DOUBTS[error.details.doubt]}: ${error.details.reason}.`
  }
  const contents = proven ?? inspectEvidence(textOfFile(bytes))
  const isSuccess = contents.summary.outcome === 'success'
  terminal.print(
    proven === undefined
      ? `${doubt ?? 'NOT PROVEN: no trust anchor was given.'} The file claims:\n`
      : `PROVEN${isSuccess ? '' : ' FAILURE: the transaction is in a block, but has had no effect'}\n`,
  )
  for (const [name, text] of describeEvidence(contents))
    terminal.print(`${name.padEnd(12)} ${text}`)
  if (proven !== undefined) terminal.print(trustText(proven, options))
  terminal.print('\n* Not proven: names and ABIs are what the maker of the file says.')
  if (proven !== undefined) return EXIT_OK
  if (doubt !== undefined) return EXIT_INCONCLUSIVE
  terminal.print(
    '\nNOT PROVEN: anybody can make such a file with own sealers. Ask a member that you trust for the hash of one of\nthese blocks (--genesis, --block), for the genesis file, or for the sealers (--sealers):',
  )
  printAnchors(terminal, {
    ...contents,
    anchors: contents.anchors.map(({ number }) => ({ number, hash: '' })),
  })
  return EXIT_USAGE
}

function printAnchors(terminal: Terminal, { anchors }: EvidenceContents): void {
  const shown = anchors.filter((_, at) => at < 3 || at === anchors.length - 1)
  for (const line of new Set(
    shown.map(({ number, hash }) => `  block ${number} ${hash}`.trimEnd()),
  ))
    terminal.print(line)
}

function trustText(
  { trustedBlock, anchors, provenBy, changes }: ProvenEvidence,
  options: VerifyOptions,
): string {
  const hash = anchors.find(({ number }) => number === trustedBlock)?.hash
  const block = `${trustedBlock === 0 ? 'the genesis block' : `block ${trustedBlock}`}, ${hash}`
  const anchor = hash === undefined ? `the sealers of ${options.genesis ?? 'your list'}` : block
  const signed = `more than half of its sealers signed${changes > 0 ? `, after ${changes} signed changes of the sealers` : ''}`
  return [
    `trust anchor ${anchor}`,
    `proven by    ${provenBy === 'hashes' ? 'the hashes of the blocks' : signed}`,
    'final        yes',
  ].join('\n')
}

async function anchorOf({
  genesis,
  block,
  sealers,
  group: named,
}: VerifyOptions): Promise<EvidenceAnchor | undefined> {
  const group = named === undefined ? undefined : wholeNumber('--group', named, GROUPS)
  const [given, other] = [genesis, block, sealers].filter((one) => one !== undefined)
  if (other !== undefined)
    throw new UsageError('evidence verify', 'give one of --genesis, --block and --sealers')
  if (given === undefined) return undefined
  if (
    block !== undefined ||
    (sealers === undefined && /^(?:0x)?[0-9a-f]{32,}$/i.test(given.trim()))
  ) {
    return { blockHash: hashOf(block === undefined ? '--genesis' : '--block', given), group }
  }
  const text =
    given.match(NODE_ID) === null ? (await readText(given)).replaceAll(COMMENT, '') : given
  const ids = text.match(NODE_ID)
  if (ids === null)
    throw new UnreadableFileError(given, 'it has no node id of 128 hexadecimal digits')
  const setting = (key: string): number | undefined =>
    Number(new RegExp(`^\\s*${key}\\s*=\\s*(\\d+)`, 'm').exec(text)?.[1]) || undefined
  if (group !== undefined && group !== (setting('id') ?? group))
    throw new UsageError('--group', `${given} is the file of another group`)
  const hasEthereum = /^\s*ethereum\s*=\s*(?:true|1)/im.test(text)
  const ethereumChainId = hasEthereum ? setting('ethereum_chain_id') : undefined
  return { sealers: ids, group: group ?? setting('id'), ethereumChainId }
}

function hashOf(option: string, text: string): string {
  const [, digits] = HASH.exec(text.trim()) ?? []
  if (digits === undefined) throw new UsageError(option, 'a hash has 64 hexadecimal digits')
  return `0x${digits.toLowerCase()}`
}
