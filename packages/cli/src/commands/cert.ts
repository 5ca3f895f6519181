import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import {
  describeCertificate,
  describeChain,
  issueFiles,
  renewCertificates,
  writeChain,
} from '@bcos-ts/provision'
import { EXIT_OK, fieldsOf, parseCount, readText, UsageError, utcTime } from '@bcos-ts/shell'
import type { CommandContext } from './context.ts'

export function addCert({ program, terminal, clock, action }: CommandContext): void {
  const cert = program.command('cert').description('show, issue and renew certificates')
  addIssue(cert, { terminal, action })
  addRenew(cert, { terminal, action })
  cert
    .command('show')
    .description('show the certificates of a PEM file, and whether they form a chain')
    .argument('<file>', 'ca.crt, node.crt, …')
    .action(
      action(async (file: string) => {
        const certificates = certificatesFromPem(await readText(file))
        for (const [index, one] of certificates.entries()) {
          const position = ['certificate', String(index + 1)] as const
          terminal.print(fieldsOf(terminal, [position, ...describeCertificate(one)]))
        }
        const [leaf, ...above] = certificates
        terminal.print(describeChain(leaf, above, clock.nowMs()))
        return EXIT_OK
      }),
    )
}

interface IssueFlags {
  readonly from: string
  readonly agency?: string
  readonly name?: string
  readonly output?: string
  readonly days: string
}

const DAYS_DEFAULT = '36500'
const DAYS_MAX = 365_000

function daysOf({ days }: Pick<IssueFlags, 'days'>): number {
  return parseCount(days, '--days', { min: 1, max: DAYS_MAX })
}

function addIssue(
  cert: CommandContext['program'],
  { terminal, action }: Pick<CommandContext, 'terminal' | 'action'>,
): void {
  cert
    .command('issue')
    .description('create keys and certificates for another node or SDK of a chain')
    .argument('<node|sdk>', 'what they are for')
    .requiredOption('--from <folder>', 'folder of the chain, or of the signing agency')
    .option('-a, --agency <name>', 'agency that signs, if the chain has several')
    .option('-n, --name <name>', 'name in the certificate (default: node or sdk)')
    .option('-o, --output <folder>', 'folder to create (default: the name)')
    .option('-X, --days <number>', 'validity in days', DAYS_DEFAULT)
    .action(
      action(async (role: string, flags: IssueFlags) => {
        if (role !== 'node' && role !== 'sdk') {
          throw new UsageError(role, 'use "node" or "sdk"')
        }
        const { from, agency, name = role, output = name } = flags
        const request = { role, name, from, agency, days: daysOf(flags) } as const
        const { files, nodeId } = await issueFiles(request)
        await writeChain({ files }, output)
        terminal.print(`Made ${output}: ${files.map(({ path }) => path).join(', ')}`)
        if (role === 'node') terminal.print(`node id: ${nodeId}`)
        return EXIT_OK
      }),
    )
}

function addRenew(
  cert: CommandContext['program'],
  { terminal, action }: Pick<CommandContext, 'terminal' | 'action'>,
): void {
  cert
    .command('renew')
    .description('renew the certificates of a node, an SDK or an agency, and keep the keys')
    .argument('<folder>', 'folder of a node, an SDK or an agency')
    .requiredOption('--from <folder>', 'folder of the chain, or of the signing agency')
    .option('-a, --agency <name>', 'agency that signs (default: the same as before)')
    .option('-X, --days <number>', 'validity in days', DAYS_DEFAULT)
    .action(
      action(async (folder: string, flags: IssueFlags) => {
        const { from, agency } = flags
        const renewed = await renewCertificates({ folder, from, agency, days: daysOf(flags) })
        for (const { file, notAfterMs } of renewed) {
          terminal.print(`${file}: valid until ${utcTime(notAfterMs)}`)
        }
        terminal.print(
          'The names of the old certificates now end in .old. Restart the node or application.',
        )
        return EXIT_OK
      }),
    )
}
