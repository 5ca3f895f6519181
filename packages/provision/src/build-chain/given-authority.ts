import { join } from 'node:path'
import { equalBytes, isBcosError } from '@bcos-ts/common'
import { certificatesFromPem, ecSigner, verifyChain } from '@bcos-ts/crypto/certificate'
import { type Curve, privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { readText, UnreadableFileError, UsageError } from '@bcos-ts/shell'
import type { GivenAuthority } from './options.ts'

/**
 * Reads a chain CA: `ca.crt` and `ca.key`, and `root.crt` for an intermediate CA; with the prefix `gm` on SM2. Throws
 * {@link UsageError} or {@link UnreadableFileError}.
 */
export async function readGivenAuthority(folder: string, curve: Curve): Promise<GivenAuthority> {
  const prefix = curve === 'sm2' ? 'gm' : ''
  const place = (name: string): string => join(folder, `${prefix}${name}`)
  const [certificate] = await readPem(place('ca.crt'), certificatesFromPem)
  const keys = await readPem(place('ca.key'), privateKeyFromPem)
  const signer = ecSigner(keys)
  if (keys.curve !== curve || !equalBytes(signer.publicKeyInfo, certificate.publicKeyInfo)) {
    throw new UsageError(
      place('ca.key'),
      `it is not the ${curve} key of ${place('ca.crt')}, but of another certificate`,
    )
  }
  const authority = { certificate, signer }
  const root = await readRoot(place('root.crt'))
  if (root === undefined) return { authority }
  parsed(place('root.crt'), () => verifyChain(certificate, { trust: [root] }))
  return { authority, root }
}

async function readRoot(file: string): Promise<GivenAuthority['root']> {
  const text = await readText(file).catch((error: unknown) => {
    if (isBcosError(error)) return undefined
    throw error
  })
  return text === undefined ? undefined : parsed(file, () => certificatesFromPem(text))[0]
}

export async function readPem<T>(file: string, parse: (text: string) => T): Promise<T> {
  const text = await readText(file)
  return parsed(file, () => parse(text))
}

/** Adds the file name to errors about its content. */
export function parsed<T>(file: string, parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    if (!isBcosError(error)) throw error
    throw new UnreadableFileError(file, error.message, error)
  }
}
