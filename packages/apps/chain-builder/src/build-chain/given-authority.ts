import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { equalBytes, isBcosError } from '@bcos-ts/common'
import {
  type Certificate,
  certificatesOfFile,
  type CertificateSigner,
  ecSigner,
  verifyChain,
} from '@bcos-ts/crypto/internal/certificate'
import { allVerifiers, authoritySigner } from '@bcos-ts/crypto/internal/node'
import type { Curve } from '@bcos-ts/crypto/key-file'
import { tokenKeyOf } from '@bcos-ts/crypto/pkcs11'
import { readBytes, readPemText, UnreadableFileError, UsageError } from '@bcos-ts/shell/internal'
import type { GivenAuthority } from './options.ts'

/**
 * Reads an existing chain CA from `folder`: `ca.crt`, `ca.key`, and `root.crt` if it is an intermediate CA. For SM2,
 * the names have the prefix `gm`. For secp256k1, the CA's own key may also be RSA or on another curve. Throws
 * `CLI_USAGE` or `CLI_FILE_UNREADABLE`.
 */
export async function readGivenAuthority(
  folder: string,
  curve: Curve,
  askPassword?: (file: string) => Promise<string>,
): Promise<GivenAuthority> {
  const prefix = curve === 'sm2' ? 'gm' : ''
  const place = (name: string): string => join(folder, `${prefix}${name}`)
  const certificates = await readCertificates(place('ca.crt'))
  const signer = await readSigner(place('ca.key'), askPassword)
  const certificate = certificates.find((one) =>
    equalBytes(one.publicKeyInfo, signer.publicKeyInfo),
  )
  if (certificate === undefined) {
    throw new UsageError(
      place('ca.key'),
      `it is not the ${curve} key of ${place('ca.crt')}, but of another certificate`,
    )
  }
  const { key } = certificate
  if ((key.kind === 'ec' && key.curve === 'sm2') !== (curve === 'sm2')) {
    throw new UsageError(
      place('ca.key'),
      'the authority of -K has an SM2 key, and that of -k another',
    )
  }
  const authority = { certificate, signer }
  if (equalBytes(certificate.issuer.der, certificate.subject.der)) return { authority }
  // Without root.crt, look for the root certificate among the others in ca.crt.
  const file = place(existsSync(place('root.crt')) ? 'root.crt' : 'ca.crt')
  const trust = (await readCertificates(file)).filter(
    ({ der }) => !equalBytes(der, certificate.der),
  )
  if (trust.length === 0) return { authority }
  const [, root] = parsed(file, () => verifyChain(certificate, { trust, verifiers: allVerifiers }))
  return { authority, ...(root && { root }) }
}

/**
 * Opens an authority's private key from a PEM file or an HSM, and asks for its password if it has one. Throws
 * `CLI_FILE_UNREADABLE`.
 */
export async function readSigner(
  file: string,
  askPassword?: (file: string) => Promise<string>,
): Promise<CertificateSigner> {
  const pem = await readPemText(file)
  const inToken = parsed(file, () => tokenKeyOf(pem))
  if (inToken !== undefined) return ecSigner(inToken)
  if (!hasPassword(pem)) return parsed(file, () => authoritySigner(pem))
  if (askPassword === undefined) {
    const remedy = 'remove it for this command with openssl pkey -in FILE -out NEW'
    throw new UnreadableFileError(file, `the key is protected by a password; ${remedy}`)
  }
  const password = await askPassword(file)
  return parsed(file, () => authoritySigner(pem, password))
}

/** Whether a key in PEM is encrypted, in the form of PKCS#8 or in the older one of OpenSSL. */
export const hasPassword = (pem: string): boolean => /ENCRYPTED PRIVATE KEY|DEK-Info:/.test(pem)

/** Reads all certificates in a file, of which there must be at least one. Throws `CLI_FILE_UNREADABLE`. */
export async function readCertificates(
  file: string,
): Promise<readonly [Certificate, ...Certificate[]]> {
  const bytes = await readBytes(file)
  return parsed(file, () => certificatesOfFile(bytes))
}

/** Runs `parse`, and converts its errors into an `UnreadableFileError` that names `file`. */
export function parsed<T>(file: string, parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    if (!isBcosError(error)) throw error
    throw new UnreadableFileError(file, error.message, error)
  }
}
