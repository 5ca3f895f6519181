/**
 * Checks connections to the configured peers with the node's own certificate.
 * @module
 */
import { networkInterfaces } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { endpointOf } from '@bcos-ts/alliance/internal'
import type { NodeFiles } from '@bcos-ts/node'
import type { LinkTarget, SecureLink } from '@bcos-ts/protocol/internal/ports'
import type { Credentials } from '@bcos-ts/secure-link/internal'
import {
  attemptTls,
  type PeerCertificates,
  type TlsAttempt,
  type TlsFacts,
} from '@bcos-ts/shell/internal/probe'
import type { KnownNode } from './alliance.ts'
import { nodeIdOfCertificate, nodeIdOfPem, withTokenKey } from './certificates.ts'
import { type Finding, ok, skipped, type Text, warning, wrong } from './finding.ts'
import { say } from './messages.ts'
import { type Peer, readPeers, type RunningNodeView } from './node-rpc.ts'

/** A node that accepts a session immediately sends a heartbeat with its topics (protocol/p2p §12). */
const GREETING_MS = 3000
const FURTHER_LISTS = 4
/** Shorter than a node's shortest pause between two attempts to connect. */
const LIST_INTERVAL_MS = 50
const FRAME_HEADER_BYTES = 16
const HEARTBEAT = { protocolId: 2, packetType: 1 }

/** The findings about the connections of a node to its configured peers. */
export async function checkPeers(
  files: NodeFiles,
  running: RunningNodeView | undefined,
  known: readonly KnownNode[],
): Promise<Finding[]> {
  const { peers } = files.config.p2p
  const own = nodeIdOfPem(files.node.certificate)
  const credentials = withTokenKey(files.node)
  if (own === undefined || credentials === undefined)
    return [skipped(say('peersCheck'), say('ownUnreadable'))]
  const findings = await Promise.all(
    peers.map((peer) => {
      const member = known.find(({ endpoint }) => endpoint === endpointOf(peer))
      return checkPeer(peer, { files, credentials, running, own, member })
    }),
  )
  const others = findings.filter((finding) => finding !== undefined)
  // The only member of an alliance has no peers yet.
  if (others.length > 0 || known.length > 0) return others
  return [warning(say('peersCheck'), say('noPeers'), ALONE)]
}

const ALONE = say('noPeersRemedy')

interface Circumstances {
  readonly files: NodeFiles
  readonly running: RunningNodeView | undefined
  readonly credentials: Credentials
  readonly own: string
  /** In an alliance: the node at this address. */
  readonly member: KnownNode | undefined
}

/** `undefined` for this node itself. */
async function checkPeer(
  peer: LinkTarget,
  { files, credentials, running, own, member }: Circumstances,
): Promise<Finding | undefined> {
  // Behind NAT, a node may not reach its own public address.
  if (member?.nodeId === own) return undefined
  const check =
    member === undefined
      ? say('peerCheck', { endpoint: endpointOf(peer) })
      : say('memberCheck', { endpoint: endpointOf(peer), name: member.name })
  const attempt = await attemptTls(peer, credentials)
  if (attempt.type === 'failed') {
    if (member !== undefined && attempt.stage === 'tcp')
      return unreachableMember(check, { member, running }, attempt.reason)
    return isOwnAddress(peer, files) ? undefined : unreachable(check, attempt, files)
  }
  const { link, facts } = attempt
  try {
    const nodeId = idOf(facts)
    if (nodeId === own) return undefined
    const isConnected = await staysConnected(running, nodeId)
    return (
      distrusted(check, facts) ??
      excluded(check, files, nodeId ?? '') ??
      (isConnected
        ? ok(check, say('peerConnected', describe(facts)))
        : await greet(check, link, facts))
    )
  } finally {
    link.abort()
  }
}

/**
 * A node lists a peer from the end of the handshake on, even if the peer then refuses it. It pauses before its next attempt,
 * so one of several lists lacks such a peer. When the node stops answering, its earlier lists count.
 */
async function staysConnected(
  running: RunningNodeView | undefined,
  nodeId: string | undefined,
): Promise<boolean> {
  const isPeer = (one: Peer): boolean => one.nodeId === nodeId
  if (running?.peers.some(isPeer) !== true) return false
  for (let count = 0; count < FURTHER_LISTS; count++) {
    await sleep(LIST_INTERVAL_MS)
    const peers = await readPeers(running.ask)
    if (peers === undefined) break
    if (!peers.some(isPeer)) return false
  }
  return true
}

/** One side of a connection is enough. The agent writes the list of peers, so nobody should correct it. */
async function unreachableMember(
  check: Text,
  {
    member,
    running,
  }: { readonly member: KnownNode; readonly running: RunningNodeView | undefined },
  reason: string,
): Promise<Finding> {
  if (await staysConnected(running, member.nodeId)) return ok(check, say('peerInbound'))
  if (member.isIndirect === true) {
    return warning(check, say('peerIndirect'), say('peerIndirectRemedy'))
  }
  return wrong(check, say('tcp', { reason }), say('memberRemedy', { name: member.name }))
}

/** A stopped node does not answer at its own address. */
function isOwnAddress({ host, port }: LinkTarget, { config }: NodeFiles): boolean {
  const { listen } = config.p2p
  if (port !== listen.port) return false
  if (host === listen.host) return true
  const isAny = listen.host === '0.0.0.0' || listen.host === '::'
  if (!isAny) return false
  const interfaces = Object.values(networkInterfaces()).flatMap((one) => one ?? [])
  return LOOPBACK.test(host) || interfaces.some(({ address }) => address === host)
}

const LOOPBACK = /^(?:127\.|::1$|localhost$)/

function unreachable(
  check: Text,
  { stage, reason, shown }: TlsAttempt & { readonly type: 'failed' },
  files: NodeFiles,
): Finding {
  if (stage === 'tcp') {
    const remedy = say('tcpRemedy')
    return wrong(check, say('tcp', { reason }), remedy)
  }
  const seen = shown === undefined || shown.chain.length === 0 ? undefined : shown
  return (
    (seen && (distrusted(check, seen) ?? excluded(check, files, idOf(seen) ?? ''))) ??
    wrong(check, say('tls', { reason }), COMPARE)
  )
}

const COMPARE = say('tlsRemedy')

function distrusted(check: Text, { distrust, chain }: PeerCertificates): Finding | undefined {
  const [leaf] = chain
  if (distrust !== undefined) {
    const issuer = leaf?.issuer.oneLine ?? 'nobody'
    return wrong(check, say('peerForeign', { reason: distrust, issuer }), say('peerForeignRemedy'))
  }
  return leaf === undefined || nodeIdOfCertificate(leaf) === undefined
    ? wrong(check, say('peerNoNode'), say('peerNoNodeRemedy'))
    : undefined
}

/** The lists of this node. */
function excluded(check: Text, { config }: NodeFiles, nodeId: string): Finding | undefined {
  const id = nodeId.slice(0, 16)
  if (config.denied.includes(nodeId)) {
    return wrong(check, say('denied', { id }), LISTS)
  }
  if (config.allowed.length > 0 && !config.allowed.includes(nodeId)) {
    return wrong(check, say('notAllowed', { id }), LISTS)
  }
  return undefined
}

const LISTS = say('listsRemedy')

/** Waits for the first message of the peer. There is none when it refuses this node. */
function greet(check: Text, link: SecureLink, facts: TlsFacts): Promise<Finding> {
  return new Promise((resolve) => {
    const finish = (finding: Finding): void => {
      clearTimeout(timer)
      resolve(finding)
    }
    const timer = setTimeout(() => {
      finish(warning(check, say('peerSilent'), say('peerSilentRemedy')))
    }, GREETING_MS)
    const refused = (): void => finish(wrong(check, say('peerRefuses'), REFUSED))
    link.open({
      onClose: refused,
      onData: (bytes) =>
        finish(
          isHeartbeat(bytes)
            ? ok(check, say('peerAccepts', describe(facts)))
            : wrong(check, NO_FRAME, VERSIONS),
        ),
    })
  })
}

const REFUSED = say('peerRefusesRemedy')
const NO_FRAME = say('peerFrames')
const VERSIONS = say('peerFramesRemedy')

function isHeartbeat(bytes: Uint8Array): boolean {
  if (bytes.length < FRAME_HEADER_BYTES) return false
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  return view.getInt32(6) === HEARTBEAT.protocolId && view.getUint16(10) === HEARTBEAT.packetType
}

function describe({ protocol, curve, chain }: TlsFacts) {
  const [leaf] = chain
  const { subject, issuer } = leaf ?? {}
  return { node: subject?.commonName ?? '?', issuer: issuer?.commonName ?? '?', protocol, curve }
}

function idOf({ chain }: PeerCertificates): string | undefined {
  const [leaf] = chain
  return leaf === undefined ? undefined : nodeIdOfCertificate(leaf)
}
