import { type Clock, isBcosError, recordOf, utf8 } from '@bcos-ts/common/internal'
import { certificatesFromPem, certificatesToPem } from '@bcos-ts/crypto/certificate'
import { ChannelType } from '@bcos-ts/protocol/channel'
import type { LinkTarget } from '@bcos-ts/protocol/internal/ports'
import type { Credentials } from '@bcos-ts/secure-link/internal'
import { readSdkFiles } from '@bcos-ts/shell/internal'
import {
  attemptTls,
  ChannelClient,
  type PeerCertificates,
  type TlsAttempt,
  type TlsFacts,
} from '@bcos-ts/shell/internal/probe'
import { checkCertificates } from './certificates.ts'
import { failed, type Finding, ok, warning, wrong } from './finding.ts'
import { listOf, numberOf, parseAnswer, textOf } from './node-rpc.ts'

const SDK_FOLDER =
  'Use the folder sdk next to the nodes, which build-chain created. It contains ca.crt, sdk.crt and sdk.key.'
const VERSIONS = { minimumSupport: 1, maximumSupport: 3, clientType: 'bcos-ts doctor' }
const CLOCK_AHEAD_MS = 5000

/** Connects to a Channel port with the SDK files of this folder and checks each step. */
export async function examineSdk(
  folder: string,
  target: LinkTarget,
  clock: Clock,
): Promise<readonly Finding[]> {
  let files: Credentials
  try {
    files = await readSdkFiles(folder, target)
  } catch (error) {
    if (!isBcosError(error, 'CLI_FILE_UNREADABLE')) throw error
    return [wrong('sdk: files', error.message, SDK_FOLDER)]
  }
  const findings = checkCertificates('sdk', withOwnAuthority(files), clock)
  if (findings.some(({ state }) => state === 'wrong')) return findings
  const attempt = await attemptTls(target, files)
  if (attempt.type === 'failed') return [...findings, ...unreachable(attempt, files)]
  const client = new ChannelClient(attempt.link)
  try {
    const agency = compareAgencies(attempt.facts, files)
    findings.push(ok('TCP', 'connected'), ...checkTls(attempt.facts))
    findings.push(...(await askAsSdk(client, agency, clock)))
    return findings
  } catch (error) {
    return [...findings, failed('answers', error)]
  } finally {
    client.close()
  }
}

/** The set without the authorities of other agencies, whose expiry does not concern a connection to the SDK's own nodes. */
function withOwnAuthority(files: Credentials): Credentials {
  try {
    const [{ issuer }] = certificatesFromPem(files.certificate)
    const roots = certificatesFromPem(files.ca).filter((one) =>
      [one.subject, one.issuer].every(({ oneLine }) => oneLine === issuer.oneLine),
    )
    return roots.length === 0 ? files : { ...files, ca: certificatesToPem(...roots) }
  } catch (error) {
    // `checkCertificates` reports damaged files.
    if (!isBcosError(error)) throw error
    return files
  }
}

function unreachable(
  { stage, reason, shown }: TlsAttempt & { readonly type: 'failed' },
  files: Credentials,
): Finding[] {
  if (stage === 'tcp') {
    const remedy =
      'Check that the node runs, and that host and port are those of channel_listen_port.'
    return [wrong('TCP', reason, remedy)]
  }
  const connected = ok('TCP', 'connected')
  if (shown === undefined || shown.chain.length === 0) {
    return [connected, wrong('TLS', reason, OTHER_PORT)]
  }
  const agency = compareAgencies(shown, files)
  if (shown.distrust === undefined) return [connected, checkTrust(shown), refused(agency, reason)]
  // Each agency has its own RSA authority, so an unknown one may still belong to this chain.
  if (agency === undefined || shown.chain[0]?.key.kind === 'ec')
    return [connected, checkTrust(shown)]
  return [
    connected,
    wrong('agency', `this SDK lacks the authority of the node: ${agency}`, OTHER_AGENCY),
  ]
}

const OTHER_AGENCY = [
  'Use the folder sdk or sdk-AGENCY of the chain and agency of the node; "bcos-ts cert issue sdk --from nodes --agency NAME -o FOLDER" makes one.',
  'Or admit all agencies of the chain: set check_cert_issuer=false in [network_security] of the node, and restart it.',
  'If RSA certificates still fail then, run "bcos-ts cert renew FOLDER --from nodes" for the folders of this SDK and of the node, and restart both.',
].join(' ')

const OTHER_PORT =
  'Check that the port is channel_listen_port, and that ca.crt and sdk.crt were made with the node. rsa_crypto_channel decides which certificates it wants.'

function checkTls(facts: TlsFacts): Finding[] {
  const { protocol, cipher, curve } = facts
  return [ok('TLS', `${protocol}, ${cipher}, ${curve}`), checkTrust(facts)]
}

function checkTrust({ chain, distrust }: PeerCertificates): Finding {
  const check = 'certificate of the node'
  const subject = chain[0]?.subject.oneLine ?? 'none'
  if (distrust === undefined) return ok(check, subject)
  return wrong(
    check,
    `${subject} does not lead to ca.crt of this SDK: ${distrust}`,
    'Give the SDK the ca.crt, sdk.crt and sdk.key that were made with this node: those of the same chain and agency.',
  )
}

/** The two agencies, if they differ (protocol/channel §5). */
function compareAgencies(
  { chain: [node] }: PeerCertificates,
  { certificate }: Credentials,
): string | undefined {
  if (node === undefined) return undefined
  const [sdk] = certificatesFromPem(certificate)
  if (sdk.issuer.oneLine === node.issuer.oneLine) return undefined
  return `this SDK is of ${sdk.issuer.oneLine}, the node of ${node.issuer.oneLine}`
}

async function askAsSdk(
  client: ChannelClient,
  agency: string | undefined,
  clock: Clock,
): Promise<Finding[]> {
  let shaken: string
  try {
    shaken = (await client.ask(ChannelType.handshake, utf8(JSON.stringify(VERSIONS)))).text
  } catch (error) {
    if (!isBcosError(error, 'CLI_PROBE_FAILED')) throw error
    return [refused(agency, error.message)]
  }
  const { protocol, nodeVersion } = parseAnswer(shaken)
  const findings = [
    agency === undefined
      ? ok('agency', 'the same as that of the node, or not checked')
      : warning(
          'agency',
          `${agency}; this node takes it`,
          'Other nodes may not: check_cert_issuer decides.',
        ),
    ok('handshake', `channel version ${String(protocol)}, chain format ${String(nodeVersion)}`),
  ]
  return [...findings, ...(await checkGroups(client, clock))]
}

function refused(agency: string | undefined, reason: string): Finding {
  if (agency === undefined) {
    return wrong(
      'handshake',
      reason,
      'See the log of the node: "Handshake failed" or "Client disconnected".',
    )
  }
  return wrong('agency', `the node closes the connection: ${agency}`, OTHER_AGENCY)
}

const REFUSALS: Readonly<Record<number, readonly [detail: string, remedy: string]>> = {
  [-40_009]: ['the node is neither sealer nor observer of it', 'Connect to a member of the group.'],
  [-40_011]: ['too many requests a second', 'Raise flow_control.limit_req, or ask less often.'],
  [-40_012]: [
    'the key of this SDK is not on the list of the group',
    "Add what `bcos-ts cert show sdk.crt` names as node id or SDK key to [sdk_allowlist] of the node's group.N.ini and run scripts/reload_sdk_allowlist.sh.",
  ],
}

async function checkGroups(client: ChannelClient, clock: Clock): Promise<Finding[]> {
  const groups = listOf((await ask(client, 'getGroupList', [])).result)
  const findings: Finding[] = []
  for (const group of groups) {
    const groupId = numberOf(group)
    if (groupId !== undefined) findings.push(...(await checkGroup(client, groupId, clock)))
  }
  return findings.length > 0
    ? findings
    : [wrong('groups', 'the node is in no group', 'Connect to a member of the group.')]
}

async function checkGroup(
  client: ChannelClient,
  groupId: number,
  clock: Clock,
): Promise<Finding[]> {
  const check = `group ${groupId}`
  const { result, code } = await ask(client, 'getBlockNumber', [groupId])
  const height = numberOf(result)
  if (height === undefined) {
    const [detail, remedy] = REFUSALS[code ?? 0] ?? [
      `error ${String(code)}`,
      'bcos-ts explain has more information.',
    ]
    return [wrong(check, detail, remedy)]
  }
  const { result: block } = await ask(client, 'getBlockByNumber', [groupId, String(height), false])
  const timestamp = numberOf(textOf(recordOf(block)['timestamp']))
  const aheadMs = (timestamp ?? 0) - clock.nowMs()
  const clockFinding =
    aheadMs > CLOCK_AHEAD_MS
      ? wrong(
          `${check}: clock`,
          `the latest block is ${Math.round(aheadMs / 1000)} s in the future of this host`,
          'Let all hosts take their time from a time server (NTP).',
        )
      : ok(`${check}: clock`, 'the latest block is not in the future')
  return [ok(check, `open to this SDK, block ${height}`), clockFinding]
}

async function ask(
  client: ChannelClient,
  method: string,
  params: readonly unknown[],
): Promise<{ readonly result: unknown; readonly code: number | undefined }> {
  const text = await client.rpc(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }))
  const { result, error } = parseAnswer(text)
  return { result, code: numberOf(recordOf(error)['code']) }
}
