import { readFile } from 'node:fs/promises'
import { textOfFile } from '@bcos-ts/common'
import { parseAbi } from '@bcos-ts/protocol/abi'
import {
  Client,
  createEvidence,
  describeEvidence,
  type EvidenceAnchor,
  type EvidenceContents,
  httpTransport,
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

interface ExportOptions {
  readonly url: string
  readonly group: string
  readonly output?: string
  readonly abi?: string
  readonly trustedBlock: string
}

interface VerifyOptions {
  readonly genesis?: string
  readonly block?: string
  readonly sealers?: string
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
    .action((hash: string, options: ExportOptions) => exportOne(terminal, hash, options))
  evidence
    .command('verify')
    .description('verify such a file offline, with something that you know about the chain')
    .argument('<file>', 'the evidence')
    .option('--genesis <hash or file>', 'hash of block 0, or the file group.N.genesis')
    .option('--block <hash>', 'hash of another block that you trust')
    .option('--sealers <ids or file>', 'node ids of the sealers')
    .action(action((file: string, options: VerifyOptions) => verifyOne(terminal, file, options)))
}

async function exportOne(terminal: Terminal, given: string, options: ExportOptions): Promise<void> {
  const hash = hashOf('hash', given)
  const groupId = wholeNumber('--group', options.group, { min: 1, max: 32_767 })
  const trustedBlock = wholeNumber('--trusted-block', options.trustedBlock, {
    min: 0,
    max: Number.MAX_SAFE_INTEGER,
  })
  const abi = options.abi === undefined ? undefined : parseAbi(await readText(options.abi))
  const client = new Client({ transport: httpTransport({ url: options.url }), groupId })
  try {
    const to = abi && (await client.getTransactionByHash(hash))?.to
    const abis = abi && to !== undefined ? { [to]: abi } : {}
    const made = await createEvidence(client, hash, { trustedBlock, abis })
    const { output = `evidence-${hash.slice(2, 14)}.json` } = options
    await writeNew(output, `${JSON.stringify(made, undefined, 2)}\n`, 0o644)
    terminal.print(
      `${output} is written. Its verifier needs one of these hashes, from another source than this file:`,
    )
    printAnchors(terminal, inspectEvidence(made))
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
  const proven = anchor && verifyEvidence(textOfFile(bytes), anchor)
  const contents = proven ?? inspectEvidence(textOfFile(bytes))
  terminal.print(
    proven === undefined ? 'NOT PROVEN: no trust anchor was given. The file claims:\n' : 'PROVEN\n',
  )
  for (const [name, text] of describeEvidence(contents))
    terminal.print(`${name.padEnd(12)} ${text}`)
  if (proven !== undefined) terminal.print(trustText(proven, options))
  terminal.print('\n* Not proven: names and ABIs are what the maker of the file says.')
  if (proven !== undefined) return EXIT_OK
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
  { trustedBlock, anchors, provenBy, changes, isFinal }: ProvenEvidence,
  options: VerifyOptions,
): string {
  const hash = anchors.find(({ number }) => number === trustedBlock)?.hash
  const block = `${trustedBlock === 0 ? 'the genesis block' : `block ${trustedBlock}`}, ${hash}`
  const anchor = hash === undefined ? `the sealers of ${options.genesis ?? 'your list'}` : block
  const signed = `more than half of its sealers signed${changes > 0 ? `, after ${changes} signed changes of the sealers` : ''}`
  return [
    `trust anchor ${anchor}`,
    `proven by    ${provenBy === 'hashes' ? 'the hashes of the blocks' : signed}`,
    `final        ${isFinal ? 'yes' : 'not shown: export it again when the group has a later block'}`,
  ].join('\n')
}

async function anchorOf({
  genesis,
  block,
  sealers,
}: VerifyOptions): Promise<EvidenceAnchor | undefined> {
  const [given, other] = [genesis, block, sealers].filter((one) => one !== undefined)
  if (other !== undefined)
    throw new UsageError('evidence verify', 'give one of --genesis, --block and --sealers')
  if (given === undefined) return undefined
  if (
    block !== undefined ||
    (sealers === undefined && /^(?:0x)?[0-9a-f]{32,}$/i.test(given.trim()))
  ) {
    return { blockHash: hashOf(block === undefined ? '--genesis' : '--block', given) }
  }
  const text =
    given.match(NODE_ID) === null ? (await readText(given)).replaceAll(COMMENT, '') : given
  const ids = text.match(NODE_ID)
  if (ids === null)
    throw new UnreadableFileError(given, 'it has no node id of 128 hexadecimal digits')
  const [, group] = /^\s*id\s*=\s*(\d+)/m.exec(text) ?? []
  return { sealers: ids, group: group === undefined ? undefined : Number(group) }
}

function hashOf(option: string, text: string): string {
  const [, digits] = HASH.exec(text.trim()) ?? []
  if (digits === undefined) throw new UsageError(option, 'a hash has 64 hexadecimal digits')
  return `0x${digits.toLowerCase()}`
}
