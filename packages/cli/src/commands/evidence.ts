import { readFile } from 'node:fs/promises'
import { textOfFile } from '@bcos-ts/common'
import { parseAbi } from '@bcos-ts/protocol/abi'
import { urlOfNode } from '@bcos-ts/provision/internal/organisation'
import {
  Client,
  createEvidence,
  type EvidenceAnchor,
  generateAccount,
  httpTransport,
} from '@bcos-ts/sdk'
import { exportReport, parseSealerList, verifyReport } from '@bcos-ts/sdk/internal'
import {
  type AccessFiles,
  EXIT_OK,
  EXIT_USAGE,
  readAccess,
  readText,
  systemReasonOf,
  type Terminal,
  UnreadableFileError,
  UsageError,
  wholeNumber,
  writeNew,
} from '@bcos-ts/shell/internal'
import { Option } from 'commander'
import type { CommandContext } from './context.ts'
import { CA_FILE, TOKEN_FILE } from './options.ts'

const HASH = /^(?:0x)?([0-9a-f]{64})$/i
const EXIT_CODES = { proven: EXIT_OK, noAnchor: EXIT_USAGE, inconclusive: 3, provenFailure: 4 }
const GROUPS = { min: 1, max: 32_767 }

interface ExportOptions extends AccessFiles {
  readonly url: string
  readonly folder?: string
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
  const evidence = program.command('evidence')
  evidence
    .command('export')
    .description('write a file that proves a transaction, its result and its events')
    .argument('<hash>', 'hash of the transaction')
    .option('--url <url>', 'JSON-RPC address of a node', 'http://127.0.0.1:8545')
    .addOption(
      new Option('-d, --folder <folder>', 'folder of a node or of an organisation').conflicts(
        'url',
      ),
    )
    .option(...TOKEN_FILE)
    .option(...CA_FILE)
    .option('-g, --group <id>', 'number, or name in an alliance', '1')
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
  const client = new Client({
    transport: httpTransport(await addressOf(options)),
    groupId,
  })
  try {
    const to = abi && (await client.getTransactionByHash(hash))?.to
    const abis = abi && to !== undefined ? { [to]: abi } : {}
    const waitMs = 1000 * wholeNumber('--wait', options.wait, { min: 0, max: 86_400 })
    const makeBlockWith =
      options.makeBlock === true ? generateAccount(await client.suite()) : undefined
    const made = await createEvidence(client, hash, { trustedBlock, abis, waitMs, makeBlockWith })
    const { output = `evidence-${hash.slice(2, 14)}.json` } = options
    await writeNew(output, `${JSON.stringify(made, undefined, 2)}\n`, 0o600)
    for (const line of exportReport(made, output)) terminal.print(line)
  } finally {
    await client.close()
  }
}

async function addressOf({ url, folder, ...access }: ExportOptions) {
  if (folder === undefined) return { url, ...(await readAccess(access)) }
  // The node's package is imported only here, because it takes long to load.
  const files = (await import('../node-data/node-folder.ts')).openNodeFiles(folder)
  return { url: urlOfNode(files), ...(await readAccess({ ...access, nodeFolder: files.folder })) }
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
  const { verdict, lines } = verifyReport(textOfFile(bytes), anchor, options.genesis ?? 'your list')
  for (const line of lines) terminal.print(line)
  return EXIT_CODES[verdict]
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
  const list = parseSealerList(given) ?? parseSealerList(await readText(given))
  if (list === undefined)
    throw new UnreadableFileError(given, 'it has no node id of 128 hexadecimal digits')
  if (group !== undefined && group !== (list.group ?? group))
    throw new UsageError('--group', `${given} is the file of another group`)
  return { ...list, group: group ?? list.group }
}

function hashOf(option: string, text: string): string {
  const [, digits] = HASH.exec(text.trim()) ?? []
  if (digits === undefined) throw new UsageError(option, 'a hash has 64 hexadecimal digits')
  return `0x${digits.toLowerCase()}`
}
