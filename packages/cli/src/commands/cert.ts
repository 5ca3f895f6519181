import { writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import {
  describeCertificate,
  describeChain,
  issueFiles,
  renewCertificates,
  writeChain,
} from '@bcos-ts/chain-builder/internal'
import { certificatesOfFile } from '@bcos-ts/crypto/certificate'
import {
  certificateFileOf,
  isOrganisation,
  nodeFolderOf,
} from '@bcos-ts/provision/internal/organisation'
import {
  existingPassword,
  fieldsOf,
  readBytes,
  type Terminal,
  UsageError,
  utcTime,
} from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import type { CommandContext } from './context.ts'
import { daysOf, ENCODING } from './options.ts'

export function addCert({ program, terminal, clock }: CommandContext): void {
  const cert = program.command('cert')
  addIssue(cert, terminal)
  addRenew(cert, terminal)
  cert
    .command('show')
    .description(
      'show the certificates of a file (PEM, DER, base64 or PKCS#7), and whether they form a chain',
    )
    .argument('<file>', 'ca.crt, node.crt, …')
    .action(async (file: string) => {
      const certificates = certificatesOfFile(await readBytes(certificateFileOf(file)))
      for (const [index, one] of certificates.entries()) {
        const position = ['certificate', String(index + 1)] as const
        terminal.print(fieldsOf(terminal, [position, ...describeCertificate(one)]))
      }
      const [leaf, ...above] = certificates
      terminal.print(describeChain(leaf, above, clock.nowMs()))
    })
}

interface IssueFlags {
  readonly from: string
  readonly agency?: string
  readonly name?: string
  readonly output?: string
  readonly passwordFile?: string
  readonly encoding?: string
  readonly days: string
}

const DAYS_DEFAULT = '36500'
/** The default validity of an organisation's P2P certificates, in days. Its agent renews only these, so the others must last longer. */
const MEMBER_DAYS = 365

function addIssue(cert: Command, terminal: Terminal): void {
  cert
    .command('issue')
    .description('create keys and certificates for another node or SDK of a chain')
    .argument('<node|sdk>', 'what they are for')
    .requiredOption('--from <folder>', 'folder of the chain, or of the signing agency')
    .option('-a, --agency <name>', 'agency that signs, if the chain has several')
    .option('-n, --name <name>', 'name in the certificate (default: node or sdk)')
    .option('-o, --output <folder>', 'folder to create (default: the name)')
    .option('-X, --days <number>', 'validity in days', DAYS_DEFAULT)
    .action(async (role: string, flags: IssueFlags) => {
      if (role !== 'node' && role !== 'sdk') {
        throw new UsageError(role, 'use "node" or "sdk"')
      }
      const { from, agency, name = role, output = name } = flags
      const days = daysOf('--days', flags.days)
      const { files, nodeId } = await issueFiles({ role, name, from, agency, days })
      await writeChain({ files }, output)
      terminal.print(`Made ${output}: ${files.map(({ path }) => path).join(', ')}`)
      if (role === 'node') terminal.print(`node id: ${nodeId}`)
    })
}

function addRenew(cert: Command, terminal: Terminal): void {
  cert
    .command('renew')
    .description('renew the certificates of a node, an SDK or an agency, and keep the keys')
    .argument('<folder>', 'folder of a node, an SDK, an agency or an organisation')
    .option(
      '--from <folder>',
      'folder of the chain, or of the signing agency; an organisation signs itself',
    )
    .option('-a, --agency <name>', 'agency that signs (default: the same as before)')
    .option('--password-file <file>', 'password of an encrypted ca.key or gmca.key')
    .option(...ENCODING)
    .option(
      '-X, --days <number>',
      `validity in days; without it, an organisation gets ${MEMBER_DAYS} for P2P`,
      DAYS_DEFAULT,
    )
    .action(async (given: string, flags: Partial<IssueFlags>, self: Command) => {
      const { from = isOrganisation(given) ? given : undefined, agency } = flags
      if (from === undefined)
        throw new UsageError('--from', 'name the folder of the chain, or of the signing agency')
      const folder = nodeFolderOf(given)
      const days = daysOf('--days', flags.days ?? DAYS_DEFAULT)
      const isMember = isOrganisation(given) && resolve(from) === resolve(given)
      const isDefault = self.getOptionValueSource('days') === 'default'
      const p2pDays = isMember && isDefault ? MEMBER_DAYS : days
      const askPassword = (file: string) => existingPassword(terminal, file, flags)
      const renewed = await renewCertificates({ folder, from, agency, days, p2pDays, askPassword })
      for (const { file, notAfterMs } of renewed) {
        terminal.print(`${file}: valid until ${utcTime(notAfterMs)}`)
      }
      if (isMember) await writeFile(join(folder, 'config.ini.reload_network'), '')
      const next = isMember
        ? 'The node uses the new ones for P2P at once, and for SDKs after a restart.'
        : 'Restart the node or application.'
      terminal.print(`The names of the old certificates now end in .old. ${next}`)
    })
}
