import {
  bareHex,
  bytesArgument,
  copyOfArgument,
  fromHex,
  type RandomSource,
  systemRandom,
  toHex,
} from '@bcos-ts/common/internal'
import {
  type CryptoSuite,
  guomiSuite,
  InvalidKeyError,
  type KeyPair,
  type Signer,
  signWith,
  standardSuite,
} from '@bcos-ts/crypto/internal'
import {
  curveOf,
  decodePkcs12,
  type EcKeyPair,
  generateAccountKey,
  openKeyFile,
  privateKeyFromPem,
} from '@bcos-ts/crypto/internal/key-file'
import {
  type Address,
  encodeSigned,
  encodeUnsigned,
  signTransaction,
  Transaction,
  type TransactionFields,
} from '@bcos-ts/protocol/internal'
import { fastSuiteOf } from '#fast-suite'
import { addressOf, type WithAddress0x } from './address.ts'

/** Signs transactions. Its key may be outside of this process: see {@link accountOfSigner}. */
export interface SigningAccount {
  /** The account's address: 40 digits without `0x`. Answers contain the form of {@link WithAddress0x.address0x}. */
  readonly address: Address
  /** The public key: X || Y, 64 bytes. */
  readonly publicKey: Uint8Array
  readonly suite: CryptoSuite
  sign(fields: TransactionFields): Transaction | Promise<Transaction>
}

/** A key pair in this process with its address, for one suite. */
export interface Account extends SigningAccount, WithAddress0x {
  sign(fields: TransactionFields): Transaction
}

/** The account of 64 hexadecimal digits, with or without `0x`. Throws `CRYPTO_INVALID_KEY`. */
export function accountOf(secretKey: string | Uint8Array, suite: CryptoSuite): Account {
  const fast = fastSuiteOf(suite)
  const keys: KeyPair = fast.keyPair(
    typeof secretKey === 'string' ? keyOf(secretKey) : copyOfArgument(secretKey, 'secretKey'),
  )
  return {
    ...addressesOf(keys.publicKey, suite),
    publicKey: keys.publicKey,
    suite,
    // The mark `isOfSdk` tells a `HiddenWallet` that this function signs at once, and so cannot hang.
    sign: Object.assign((fields: TransactionFields) => signTransaction(fields, keys, fast), {
      isOfSdk: true,
    }),
  }
}

function addressesOf(publicKey: Uint8Array, suite: CryptoSuite) {
  const address = toHex(suite.address(publicKey))
  return { address, address0x: addressOf(address) }
}

/** Parses a secret key of 64 hexadecimal digits. The error must not show the text. */
function keyOf(text: string): Uint8Array {
  const digits = bareHex(text.trim())
  if (/^[0-9a-f]{64}$/.test(digits)) return fromHex(digits)
  throw new InvalidKeyError('secret', 'as text it has 64 hexadecimal digits, with or without 0x')
}

/**
 * The account of a key in a hardware module or a key service. `sign` throws `CRYPTO_FOREIGN_SIGNATURE` and the errors of the
 * signer.
 */
export function accountOfSigner(
  signer: Signer,
  suite: CryptoSuite,
): SigningAccount & WithAddress0x {
  const publicKey = copyOfArgument(signer.publicKey, 'the public key of the signer', 64)
  return {
    ...addressesOf(publicKey, suite),
    publicKey,
    suite,
    sign: async (fields) => {
      const signature = await signWith(signer, suite.hash(encodeUnsigned(fields)), suite)
      return new Transaction(encodeSigned(fields, signature), suite)
    },
  }
}

/** A new account. */
export function generateAccount(suite: CryptoSuite, random: RandomSource = systemRandom): Account {
  return accountOf(generateAccountKey(curveOf(suite.name), random).secretKey, suite)
}

/**
 * The account of a PEM file (PKCS#8 or SEC1). The curve of its key determines the suite. Throws `CRYPTO_INVALID_PEM`,
 * `CRYPTO_WRONG_PASSWORD` and the errors of its content.
 */
export function accountFromPem(pem: string, password?: string): Account {
  return accountOfKey(privateKeyFromPem(pem, password))
}

/** The account of a PKCS#12 file. Throws `CRYPTO_WRONG_PASSWORD`, `CRYPTO_INVALID_DER`, `CRYPTO_UNSUPPORTED`. */
export function accountFromPkcs12(bytes: Uint8Array, password: string): Account {
  bytes = bytesArgument(bytes, 'bytes')
  return accountOfKey(decodePkcs12(bytes, password).key)
}

/** What a key file may need besides its content: a password if it is encrypted, and the suite. */
export interface AccountFileOptions {
  readonly password?: string
  /**
   * Suite for files that do not name one, such as 64 hexadecimal digits.
   * @default standardSuite
   */
  readonly suite?: CryptoSuite
}

/**
 * The account of a key file in any supported format: PEM in all forms, PKCS#12, DER, digits, JSON of WeBASE, key stores
 * of Ethereum tools. Throws `CRYPTO_WRONG_PASSWORD` also for a missing password, and the errors of its content.
 */
export function accountFromFile(
  bytes: Uint8Array,
  { password, suite = standardSuite }: AccountFileOptions = {},
): Account {
  bytes = bytesArgument(bytes, 'bytes')
  return accountOfKey(openKeyFile(bytes, { curve: curveOf(suite.name) }).open(password))
}

function accountOfKey({ curve, secretKey }: EcKeyPair): Account {
  return accountOf(secretKey, curve === 'sm2' ? guomiSuite : standardSuite)
}
