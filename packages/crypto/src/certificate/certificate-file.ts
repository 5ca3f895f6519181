/**
 * Files in the forms in which authorities hand them out: PEM, DER, base64 without the lines around it, and PKCS#7
 * (RFC 2315 §9.1, GM/T 0010-2012). Their names say nothing about the form.
 * @module
 */
import { equalBytes, isBcosError, textOfFile, utf8 } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { OID } from '../der/oid.ts'
import { decodePem, encodePem, fromBase64 } from '../der/pem.ts'
import { DerReader } from '../der/read.ts'
import { TAG } from '../der/tag.ts'
import { InvalidPemError, UnsupportedError } from '../errors.ts'
import { berToDer } from '../key-file/ber.ts'
import { type Certificate, certificatesToPem, parseCertificate } from './certificate.ts'

const CERTIFICATE_LABEL = /^(?:(?:X509 |TRUSTED )?CERTIFICATE|PKCS ?#?7.*|CMS)$/
/** Maximum number of certificates that are put in order, to limit the work. */
const ORDERED_MAX = 16

/**
 * The certificates of a file in any form, each before its issuer. Throws `CRYPTO_INVALID_PEM`, `CRYPTO_INVALID_DER`,
 * `CRYPTO_INVALID_KEY` or `CRYPTO_UNSUPPORTED`.
 */
export function certificatesOfFile(bytes: Uint8Array): readonly [Certificate, ...Certificate[]] {
  bytes = bytesArgument(bytes, 'bytes')
  const [first, ...rest] = ordered(contentsOf(bytes).flatMap(certificatesOfDer))
  if (first === undefined) throw new InvalidPemError('no certificate found')
  return [first, ...rest]
}

/**
 * The PEM text of a file with certificates or a private key in any form. Returns the text of other and of damaged files
 * as it is, so that its reader reports them.
 */
export function pemOfFile(bytes: Uint8Array): string {
  bytes = bytesArgument(bytes, 'bytes')
  const text = textOfFile(bytes)
  try {
    const der = derOf(bytes)
    const label = der && keyLabelOf(der)
    if (der !== undefined && label !== undefined) return encodePem(label, der)
    if (text.includes('PRIVATE KEY-----')) return tidied(withRightLabel(text))
    return certificatesToPem(...certificatesOfFile(bytes))
  } catch (error) {
    if (!isBcosError(error)) throw error
    return text
  }
}

/** The DER of a file that is binary or bare base64. `undefined` for PEM and for other text. */
function derOf(bytes: Uint8Array): Uint8Array | undefined {
  const text = textOfFile(bytes)
  if (/^\s*M[A-Za-z0-9+/\s]+={0,2}\s*$/.test(text)) return fromBase64(text)
  const isBinary = bytes[0] === TAG.sequence && bytes.includes(TAG.oid)
  return isBinary ? bytes : undefined
}

function contentsOf(bytes: Uint8Array): readonly Uint8Array[] {
  const der = derOf(bytes)
  if (der !== undefined) return [der]
  const blocks = decodePem(textOfFile(bytes))
  const found = blocks.filter(({ label }) => CERTIFICATE_LABEL.test(label))
  if (found.length === 0) {
    const [{ label }] = blocks
    const what = label.endsWith('REQUEST') ? 'a request that an authority must sign' : `a ${label}`
    throw new InvalidPemError(`no certificate found, but ${what}`)
  }
  // Of a trusted certificate only the first element is taken, because OpenSSL appends its own settings to it.
  return found.map(({ label, der: content }) =>
    label.startsWith('TRUSTED') ? new DerReader(content, 'certificate').element().whole : content,
  )
}

function certificatesOfDer(bytes: Uint8Array): readonly Certificate[] {
  const hasNoLength = bytes[1] === 0x80
  const file = new DerReader(hasNoLength ? berToDer(bytes) : bytes, 'certificate')
  const found: Certificate[] = []
  // A line end may follow the last certificate.
  while (file.nextTag === TAG.sequence) {
    const { whole, content } = file.element()
    if (content[0] === TAG.integer) {
      throw new UnsupportedError(
        'the kind of certificate file',
        'a private key or PKCS#12; take certificates out of the latter with openssl pkcs12 -in FILE -nokeys -out NEW',
      )
    }
    found.push(
      ...(content[0] === TAG.oid ? certificatesOfPkcs7(content) : [parseCertificate(whole)]),
    )
  }
  return found
}

function certificatesOfPkcs7(content: Uint8Array): readonly Certificate[] {
  const info = new DerReader(content, 'PKCS#7 file')
  const type = info.oid()
  if (type !== OID.signedData && type !== OID.sm2SignedData) {
    throw new UnsupportedError('the content of the PKCS#7 file', type)
  }
  const signed = (info.optional(0) ?? info.fail('the content is missing')).sequence()
  signed.count()
  signed.set()
  signed.sequence()
  const list = signed.optional(0) ?? signed.fail('it has no certificates')
  const found: Certificate[] = []
  while (!list.isAtEnd) found.push(parseCertificate(list.element().whole))
  return found
}

/**
 * Puts a leaf first, before its issuers. TLS needs that order, but PKCS#7 has none, and some authorities begin with the root. A list of
 * authorities stays as it is.
 */
function ordered(certificates: readonly Certificate[]): readonly Certificate[] {
  if (certificates.length > ORDERED_MAX) return certificates
  const issuerOf = ({ issuer, subject }: Certificate): Certificate | undefined =>
    equalBytes(issuer.der, subject.der)
      ? undefined
      : certificates.find((one) => equalBytes(one.subject.der, issuer.der))
  const issuers = new Set(certificates.map(issuerOf))
  const leaf = certificates.find(
    (one) => !one.isCa && !issuers.has(one) && !equalBytes(one.issuer.der, one.subject.der),
  )
  const chain = new Set<Certificate>()
  for (let one = leaf; one !== undefined && !chain.has(one); one = issuerOf(one)) chain.add(one)
  return [...new Set([...chain, ...certificates])]
}

/** The PEM label for a private key in DER. The element after the version tells the forms apart. */
function keyLabelOf(der: Uint8Array): string | undefined {
  if (der[1] === 0x80) return undefined
  const body = new DerReader(der, 'private key').sequence()
  if (body.nextTag !== TAG.integer || body.count() > 1) return undefined
  const { tag } = body.element()
  if (tag === TAG.sequence) return 'PRIVATE KEY'
  return tag === TAG.integer ? 'RSA PRIVATE KEY' : 'EC PRIVATE KEY'
}

/**
 * Rewrites a PEM text for OpenSSL: without indentation, which OpenSSL cannot read, and with the leaf first, because OpenSSL takes the first
 * certificate as the one that belongs to the key.
 */
function tidied(text: string): string {
  const blocks = decodePem(text)
  if (blocks.some(({ headers }) => headers.size > 0)) return text
  const others = blocks.filter(({ label }) => !CERTIFICATE_LABEL.test(label))
  const rest = others.map(({ label, der }) => encodePem(label, der)).join('')
  if (others.length === blocks.length) return rest
  return certificatesToPem(...certificatesOfFile(utf8(text))) + rest
}

/** Corrects the PEM label of a private key. OpenSSL goes by the label, and the Go SDK writes SEC 1 under the label of PKCS#8. */
function withRightLabel(text: string): string {
  const block = decodePem(text).find(({ label }) => /^(?:EC )?PRIVATE KEY$/.test(label))
  const label = block?.headers.size === 0 ? keyLabelOf(block.der) : undefined
  if (block === undefined || label === undefined) return text
  return text.replaceAll(` ${block.label}-----`, ` ${label}-----`)
}
