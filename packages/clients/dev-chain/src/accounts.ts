/**
 * The accounts of Hardhat and anvil, and signatures for accounts without a key.
 * @module
 */
import { createHmac, pbkdf2Sync } from 'node:crypto'
import { bigIntToBytes, bytesToBigInt, concatBytes, fromHex, toHex } from '@bcos-ts/common'
import { devAccountOf } from '@bcos-ts/node/internal/dev'
import type { Address, CryptoSuite, KeyPair } from '@bcos-ts/protocol'

/** Publicly known. */
const PHRASE = 'test test test test test test test test test test test junk'
const HARDENED = 2 ** 31
/** m/44'/60'/0'/0 */
const PATH = [44 + HARDENED, 60 + HARDENED, HARDENED, 0]
const CURVE_ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n

/** The secret keys of the owners of development chains: that of `startDevNode`, and that of `startDevChain`. */
export function devOwnerKeys(suite: CryptoSuite): readonly Uint8Array[] {
  const ofEthereum = suite.name === 'standard' ? wellKnownKeys(suite, 1).values() : []
  return [devAccountOf(suite, 0), ...ofEthereum].map(({ secretKey }) => secretKey)
}

/** The keys of the first accounts of `startDevNode`, by address. */
export function devNodeKeys(suite: CryptoSuite, count: number): ReadonlyMap<Address, KeyPair> {
  const accounts = Array.from({ length: count }, (_, index) => devAccountOf(suite, index))
  return new Map(accounts.map(({ address, secretKey }) => [address, suite.keyPair(secretKey)]))
}

/** The keys of the first accounts of the phrase (BIP-39, BIP-32), by address. */
export function wellKnownKeys(suite: CryptoSuite, count: number): ReadonlyMap<Address, KeyPair> {
  // An extended key is the secret key and the chain code.
  const child = (parent: Uint8Array, index: number): Uint8Array => {
    const { secretKey, publicKey } = suite.keyPair(parent.subarray(0, 32))
    const key =
      index >= HARDENED
        ? concatBytes(Uint8Array.of(0), secretKey)
        : concatBytes(Uint8Array.of(2 + ((publicKey[63] ?? 0) & 1)), publicKey.subarray(0, 32))
    const hmac = createHmac('sha512', parent.subarray(32))
    const mixed = hmac
      .update(key)
      .update(bigIntToBytes(BigInt(index), 4))
      .digest()
    const sum = (bytesToBigInt(mixed, 0, 32) + bytesToBigInt(secretKey)) % CURVE_ORDER
    return concatBytes(bigIntToBytes(sum, 32), mixed.subarray(32))
  }
  const seed = pbkdf2Sync(PHRASE, 'mnemonic', 2048, 64, 'sha512')
  const root: Uint8Array = createHmac('sha512', 'Bitcoin seed').update(seed).digest()
  const parent = PATH.reduce(child, root)
  return new Map(
    Array.from({ length: count }, (_, index) => {
      const keys = suite.keyPair(child(parent, index).slice(0, 32))
      return [toHex(suite.address(keys.publicKey)), keys]
    }),
  )
}

/** Among the impersonated accounts, it stands for all. */
export const EVERYBODY = '*'

/** r is this and the address. No signer finds such a pair of r and s. */
const R_PREFIX = `${'00'.repeat(11)}01`
const S_AND_PARITY = `${'00'.repeat(31)}0100`
const NO_KEY = '00'.repeat(44)

/** Stands for the signature of an impersonated account. */
export function signatureNaming(sender: Address): Uint8Array {
  return fromHex(R_PREFIX + sender + S_AND_PARITY)
}

/** A suite that also accepts {@link signatureNaming}, so that stored blocks and their traces have the right sender. */
export function withImpersonation(suite: CryptoSuite): CryptoSuite {
  return {
    ...suite,
    recover: (signature, digest) => {
      const text = toHex(signature)
      return text.startsWith(R_PREFIX) && text.endsWith(S_AND_PARITY)
        ? fromHex(NO_KEY + text.slice(R_PREFIX.length, 64))
        : suite.recover(signature, digest)
    },
    address: (publicKey) =>
      toHex(publicKey).startsWith(NO_KEY) ? publicKey.slice(-20) : suite.address(publicKey),
  }
}
