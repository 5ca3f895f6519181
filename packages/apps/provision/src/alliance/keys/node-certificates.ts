/**
 * Certificates with which a node connects to other members. They are valid for a year and renewed before they expire.
 * @module
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { certify, readAgency } from '@bcos-ts/chain-builder/internal'
import { systemRandom } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { certificatesFromPem, certificatesToPem, type LeafRole } from '@bcos-ts/crypto/certificate'
import { generateRsaKey } from '@bcos-ts/crypto/internal/node'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { filesOf } from '../settings.ts'
import { openCredentials } from './node-credentials.ts'

const DAYS = 365
/** A certificate is renewed when less than this fraction of its validity period remains. */
const LEFT_MIN = 1 / 3

interface NodeCertificate {
  readonly name: string
  readonly role: LeafRole
}

const STANDARD: readonly NodeCertificate[] = [{ name: 'node', role: 'node' }]
const GUOMI: readonly NodeCertificate[] = [
  { name: 'gmnode', role: 'node' },
  { name: 'gmennode', role: 'ennode' },
]

/** Renews the node's certificates if one expires soon or is not valid yet. Returns whether it renewed them. */
export async function renewIfDue(
  folder: string,
  { isGuomi, nowMs }: { readonly isGuomi: boolean; readonly nowMs: number },
): Promise<boolean> {
  const { conf } = filesOf(folder)
  const certificates = isGuomi ? GUOMI : STANDARD
  const isDue = certificates.some(({ name }) => {
    const [{ notBeforeMs, notAfterMs }] = certificatesFromPem(
      readFileSync(join(conf, `${name}.crt`), 'utf8'),
    )
    // Also renew a certificate that is not valid yet: it was issued while the clock was wrong.
    return nowMs < notBeforeMs || notAfterMs - nowMs < LEFT_MIN * (notAfterMs - notBeforeMs)
  })
  if (isDue) await issueNodeCertificates(folder, { isGuomi, nowMs })
  return isDue
}

/** Signs new certificates with the authority of the organisation. The keys, and so the node id, stay the same. */
export async function issueNodeCertificates(
  folder: string,
  { isGuomi, nowMs }: { readonly isGuomi: boolean; readonly nowMs: number },
): Promise<void> {
  const { conf } = filesOf(folder)
  const settings = { days: DAYS, nowMs, random: systemRandom, newRsaKey: generateRsaKey }
  const { name: agency, authorities } = await readAgency(folder, undefined, settings)
  const pki = (isGuomi ? authorities.guomi : undefined) ?? authorities.standard
  const { key, encryptionKey = key } = await openCredentials(folder, { isGuomi })
  for (const { name, role } of isGuomi ? GUOMI : STANDARD) {
    const keys = openPrivateKey(role === 'ennode' ? encryptionKey : key)
    const { certificate, chainPem } = certify(pki, agency, { name: 'node0', role, key: keys })
    // The encryption certificate of national TLS is stored without its chain of issuers.
    const text = role === 'ennode' ? certificatesToPem(certificate) : chainPem
    replaceFile(join(conf, `${name}.crt`), text)
  }
}
