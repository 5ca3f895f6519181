/**
 * Says what was given in the place of a key, and how to get the key from it.
 * @module
 */
import { DerReader } from '../der/read.ts'
import { TAG } from '../der/tag.ts'
import { isCryptoError } from '../errors.ts'

type Wanted = 'public' | 'private'

/**
 * The kinds of PEM blocks that users pass by mistake in place of a key: a pattern for the label, what the block holds, and advice on how to
 * get each kind of key from it. The first match counts.
 */
const KINDS: readonly (readonly [RegExp, string, Partial<Record<Wanted, string>>])[] = [
  [
    /REQUEST$/,
    'a request for a certificate',
    { public: 'openssl req -pubkey -noout prints its key' },
  ],
  [
    /CERTIFICATE$|PKCS ?#?7|CMS/,
    'a certificate',
    {
      public:
        'its key is certificatesOfFile(bytes)[0].publicKeyInfo, with that function from @bcos-ts/crypto/certificate',
    },
  ],
  [/^(?:RSA|DSA|OPENSSH) /, 'a key of another algorithm', {}],
  [
    /^ENCRYPTED /,
    'an encrypted private key',
    {
      public: 'use privateKeyFromPem(text, password).publicKey',
      private: 'use privateKeyFromPem(text, password)',
    },
  ],
  [
    /PRIVATE KEY$/,
    'a private key',
    { public: 'use privateKeyFromPem(text).publicKey, or sm2KeyPairOf(key).publicKey' },
  ],
  [/PUBLIC KEY$/, 'a public key', {}],
]

/** The cause and the remedy if a PEM label is not that of the wanted kind of key. */
export function adviceForLabel(label: string, wanted: Wanted): string | undefined {
  const [, name = `a block of ${label}`, ways] = KINDS.find(([form]) => form.test(label)) ?? []
  if (name === `a ${wanted} key`) return undefined
  return `it holds ${name}; ${ways?.[wanted] ?? `pass the ${wanted} key instead`}`
}

/** The PEM label that fits the first elements of DER, if one does. */
export function labelOfDer(bytes: Uint8Array): string | undefined {
  try {
    const body = new DerReader(bytes, 'key').sequence()
    const [first, second] = [body.element().tag, body.element().tag]
    if (first === TAG.integer) return 'PRIVATE KEY'
    if (first === TAG.oid) return 'PKCS7'
    if (first !== TAG.sequence) return undefined
    if (second === TAG.sequence) return 'CERTIFICATE'
    return second === TAG.bitString ? 'PUBLIC KEY' : 'ENCRYPTED PRIVATE KEY'
  } catch (error) {
    if (isCryptoError(error, 'CRYPTO_INVALID_DER')) return undefined
    throw error
  }
}
