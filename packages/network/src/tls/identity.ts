import type { Certificate } from '@bcos-ts/crypto/certificate'
import type { PeerIdentity } from '../transport.ts'

/**
 * The node of a certificate: its key is the node id, its issuer the agency (protocol/p2p §2). `undefined` for other
 * certificates, such as those of authorities.
 */
export function identityOf({ isCa, key, issuer, subject }: Certificate): PeerIdentity | undefined {
  if (isCa || key.kind !== 'ec') return undefined
  return {
    nodeId: key.nodeId,
    agency: issuer.commonName ?? '',
    nodeName: subject.commonName ?? '',
  }
}
