/**
 * Checks the certificate of the JSON-RPC port.
 * @module
 */
import { connect } from 'node:tls'
import { type Clock, isBcosError } from '@bcos-ts/common'
import { checkTlsPair, type NodeFolder, portAccess } from '@bcos-ts/node/internal'
import { urlOfNode } from '@bcos-ts/provision/internal/organisation'
import { failed, type Finding, ok, warning, wrong } from './finding.ts'
import { say } from './messages.ts'
import { TIMEOUT_MS } from './node-rpc.ts'

type Folder = Pick<NodeFolder, 'files' | 'encryption'>

/** Public authorities renew earlier, so a warning means that a renewal has failed. */
const NOTICE_MS = 14 * 86_400_000

/** The files of the port, if it has TLS. */
export async function checkTls({ files, encryption }: Folder, clock: Clock): Promise<Finding[]> {
  const { tls } = portAccess(files, encryption)
  if (tls === undefined) return []
  const [check, renew] = [say('tlsCheck'), say('renewTlsRemedy')]
  try {
    const { endMs, flaw, lacksIssuer, leaf } = await checkTlsPair(tls(), clock.nowMs())
    if (flaw !== undefined) return [wrong(check, say('tlsFlaw', { reason: flaw }), renew)]
    const day = new Date(endMs).toISOString().slice(0, 10)
    const detail = say('expires', { subject: 'rpc.tls_cert', day })
    const end =
      endMs - clock.nowMs() > NOTICE_MS ? ok(check, detail) : warning(check, detail, renew)
    if (!lacksIssuer) return [end]
    const issuer = leaf.issuer.replaceAll('\n', ', ')
    return [end, warning(check, say('tlsNoIssuer', { issuer }), say('tlsNoIssuerRemedy'))]
  } catch (error) {
    return [failed(check, error)]
  }
}

/** A running node keeps its certificate when its clients would refuse that of the file. */
export async function checkTlsInUse(
  { files, encryption }: Folder,
  clock: Clock,
): Promise<Finding[]> {
  const { tls } = portAccess(files, encryption)
  if (tls === undefined) return []
  try {
    const { leaf, flaw } = await checkTlsPair(tls(), clock.nowMs())
    const served = flaw === undefined ? await fingerprintAt(new URL(urlOfNode(files))) : undefined
    if (served === undefined || served === leaf.fingerprint256) return []
    return [warning(say('tlsCheck'), say('tlsKept'), say('tlsKeptRemedy'))]
  } catch (error) {
    // The check of the files has reported it.
    if (!isBcosError(error)) throw error
    return []
  }
}

/** Nothing is sent, so the certificate need not be trusted. `undefined` without a handshake. */
function fingerprintAt({ hostname, port }: URL): Promise<string | undefined> {
  return new Promise((resolve) => {
    const host = hostname.replace(/^\[(.*)\]$/, '$1')
    const socket = connect({ host, port: Number(port), rejectUnauthorized: false })
    const end = (fingerprint?: string): void => {
      resolve(fingerprint)
      socket.destroy()
    }
    socket.on('secureConnect', () => end(socket.getPeerCertificate().fingerprint256))
    socket.on('error', () => end()).setTimeout(TIMEOUT_MS, () => end())
  })
}
