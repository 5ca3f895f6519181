import { createHash } from 'node:crypto'
import { isBcosError } from '@bcos-ts/common'
import {
  type Certificate,
  certificatesFromPem,
  ecVerifiers,
  verifyChain,
} from '@bcos-ts/crypto/certificate'
import { rsaVerifier } from '@bcos-ts/crypto/node'
import { sdkKeyOf } from '@bcos-ts/node'
import { issueFiles, renewCertificates, writeChain } from '@bcos-ts/provision'
import { EXIT_OK, fieldsOf, parseCount, readText, type Terminal, UsageError } from '@bcos-ts/shell'
import type { CommandContext } from './context.ts'

const ALGORITHMS: Readonly<Record<string, string>> = {
  '1.2.840.10045.4.3.2': 'ecdsa-with-SHA256',
  '1.2.156.10197.1.501': 'SM2-with-SM3',
  '1.2.840.113549.1.1.11': 'sha256WithRSAEncryption',
}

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
        certificates.forEach((one, index) => showCertificate(terminal, one, index + 1))
        const [leaf, ...above] = certificates
        terminal.print(chainText(leaf, above, clock.nowMs()))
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

function showCertificate(terminal: Terminal, certificate: Certificate, position: number): void {
  const { subject, issuer, serialNumber, version, basicConstraints, keyUsage } = certificate
  const isSelfSigned = subject.oneLine === issuer.oneLine
  const name: readonly (readonly [string, string])[] =
    certificate.key.kind === 'ec'
      ? [['node id', certificate.key.nodeId]]
      : [['SDK key', sdkKeyOf(certificate)]]
  terminal.print(
    fieldsOf(terminal, [
      ['certificate', String(position)],
      ['subject', subject.oneLine],
      ['issuer', isSelfSigned ? `${issuer.oneLine} (itself)` : issuer.oneLine],
      ['serial number', `0x${serialNumber.toString(16)}`],
      ['valid from', utcTime(certificate.notBeforeMs)],
      ['valid to', utcTime(certificate.notAfterMs)],
      ['version', String(version)],
      ['key', keyText(certificate)],
      ...name,
      ['authority', basicConstraints === undefined ? 'not said' : yesNo(basicConstraints.isCa)],
      ['key usage', keyUsage?.join(', ') ?? 'not said'],
      ['signed with', ALGORITHMS[certificate.signatureAlgorithm] ?? certificate.signatureAlgorithm],
      ['SHA-256', createHash('sha256').update(certificate.der).digest('hex')],
    ]),
  )
}

/** A single certificate is a complete chain only when it is self-signed. */
function chainText(leaf: Certificate, above: readonly Certificate[], nowMs: number): string {
  const top = above.at(-1)
  if (top === undefined) return 'One certificate, without its issuer.'
  const verifiers = [...ecVerifiers, rsaVerifier]
  try {
    const options = { intermediates: above, trust: [top], atMs: nowMs, verifiers }
    return `A good chain of ${verifyChain(leaf, options).length} certificates.`
  } catch (error) {
    if (!isBcosError(error)) throw error
    return `Not a good chain: ${error.message}`
  }
}

function keyText({ key }: Certificate): string {
  switch (key.kind) {
    case 'ec':
      return key.curve
    case 'rsa':
      return `RSA, ${key.bits} bits`
    case 'other':
      return key.algorithm
  }
}

function utcTime(timeMs: number): string {
  return `${new Date(timeMs).toISOString().slice(0, 19).replace('T', ' ')} UTC`
}

function yesNo(is: boolean): string {
  return is ? 'yes' : 'no'
}
