import { certificatesToPem } from '@bcos-ts/crypto/certificate'
import { OTHER_AGENCIES_FILE } from '@bcos-ts/node/internal'
import { certCnf, gmcertCnf, sm2Parameters } from './openssl-files.ts'
import type { ChannelAuthority, KeyedAuthority, Pki } from './pki.ts'
import { dataFile, type PlannedFile, secretFile, within } from './planned-file.ts'

/** The prefix of key and certificate file names: `gm` for SM2, otherwise empty. */
export function filePrefix({ curve }: Pick<Pki, 'curve'>): string {
  return curve === 'sm2' ? 'gm' : ''
}

/**
 * Plans the configuration for openssl: `cert.cnf`, or for SM2 `gmcert.cnf` and the file with the curve's parameters.
 */
export function opensslFiles({ curve }: Pick<Pki, 'curve'>): readonly PlannedFile[] {
  if (curve === 'secp256k1') return [dataFile('cert.cnf', certCnf())]
  return [dataFile('gmcert.cnf', gmcertCnf()), dataFile('gmsm2.param', sm2Parameters())]
}

/**
 * Plans the folder `cert/` or `gmcert/`, with the chain CA and its agencies. The key of a CA that the user supplied is
 * not copied.
 */
export function authorityFiles(pki: Pki): readonly PlannedFile[] {
  const prefix = filePrefix(pki)
  const agencies = [...pki.agencies].flatMap(([name, agency]) =>
    within(agencyFolder(pki, name), agencyFiles(pki, agency)),
  )
  const root = pki.anchor === pki.chain.certificate ? [] : [anchorFile(pki, `${prefix}root.crt`)]
  return within(`${prefix}cert`, [
    dataFile(`${prefix}ca.crt`, certificatesToPem(pki.chain.certificate)),
    ...keyFiles(`${prefix}ca.key`, pki.chain),
    ...root,
    ...serialFiles(pki),
    ...opensslFiles(pki),
    ...agencies,
  ])
}

/** Plans a file with the root certificate that the nodes trust. */
export function anchorFile(pki: Pki, path: string): PlannedFile {
  return dataFile(path, certificatesToPem(pki.anchor))
}

/** Plans the folder `cert/AGENCY/channel`, with the agency's RSA authority for connections of SDKs. */
export function channelAuthorityFiles(
  agencyName: string,
  authority: ChannelAuthority,
): readonly PlannedFile[] {
  return within(`cert/${agencyName}/channel`, [
    dataFile('ca.crt', certificatesToPem(authority.certificate)),
    secretFile('ca.key', authority.keyPem),
    ...otherAgenciesFiles(authority),
  ])
}

/**
 * Plans the files with the RSA authorities that a node or an SDK trusts. An SDK accepts the nodes of all agencies. A node has the other
 * agencies in a separate file, because a C++ node does not check the agency of an RSA certificate, and would accept all of `ca.crt`.
 */
export function channelTrustFiles(
  authority: ChannelAuthority,
  role: 'node' | 'sdk',
): readonly PlannedFile[] {
  const { certificate, others } = authority
  if (role === 'sdk') return [dataFile('ca.crt', certificatesToPem(certificate, ...others))]
  return [dataFile('ca.crt', certificatesToPem(certificate)), ...otherAgenciesFiles(authority)]
}

function otherAgenciesFiles({ others }: ChannelAuthority): readonly PlannedFile[] {
  return others.length === 0 ? [] : [dataFile(OTHER_AGENCIES_FILE, certificatesToPem(...others))]
}

function agencyFolder({ curve }: Pki, name: string): string {
  return curve === 'sm2' ? `${name}-gm` : name
}

function agencyFiles(pki: Pki, agency: KeyedAuthority): readonly PlannedFile[] {
  const prefix = filePrefix(pki)
  return [
    dataFile(`${prefix}agency.crt`, certificatesToPem(agency.certificate)),
    ...keyFiles(`${prefix}agency.key`, agency),
    anchorFile(pki, `${prefix}ca.crt`),
    ...opensslFiles(pki),
  ]
}

function keyFiles(
  path: string,
  { keyPem }: Pick<KeyedAuthority, 'keyPem'>,
): readonly PlannedFile[] {
  return keyPem === undefined ? [] : [secretFile(path, keyPem)]
}

/** Plans `ca.srl`, with the last serial number that the chain CA issued, so that openssl can continue from it. */
function serialFiles({ curve, agencies }: Pki): readonly PlannedFile[] {
  const last = [...agencies.values()].at(-1)
  if (curve === 'sm2' || last === undefined) return []
  return [dataFile('ca.srl', `${serialText(last.certificate.serialNumber)}\n`)]
}

/** Formats a serial number as openssl does: upper-case hexadecimal, two digits for each byte. */
export function serialText(serialNumber: bigint): string {
  const digits = serialNumber.toString(16).toUpperCase()
  return digits.length % 2 === 0 ? digits : `0${digits}`
}
