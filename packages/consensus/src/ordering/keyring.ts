/**
 * The keys of everybody who is or was a member, and the user's signature scheme in the forms that the orderer needs.
 * @module
 */
import {
  concatBytes,
  copyOfArgument,
  EMPTY_BYTES,
  saysYes,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { CryptoSuite, KeyPair } from '@bcos-ts/protocol/ports'
import type { MemberName, OrdererOptions } from './init.ts'

/** The signature of the transactions that contain values. */
export const NO_SIGNATURE: Uint8Array = new Uint8Array(65)
/** An empty key pair for the engine, which needs none because the user's function signs. */
export const NO_KEYS: KeyPair = { secretKey: EMPTY_BYTES, publicKey: EMPTY_BYTES }

type Scheme = Pick<OrdererOptions<MemberName, unknown>, 'hash' | 'sign' | 'verify'>

export interface KnownMember {
  readonly id: NodeId
  readonly key: Uint8Array
  /** The number of the member. Founders come first, then the others in the order in which they were first added. */
  readonly position: number
}

export class Keyring {
  /** The scheme as the suite of a chain, whose public keys are the ids of the members. */
  readonly suite: CryptoSuite
  readonly founders: readonly KnownMember[]
  readonly #scheme: Scheme
  readonly #members: KnownMember[] = []
  readonly #byId = new Map<NodeId, KnownMember>()
  readonly #byKey = new Map<string, KnownMember>()

  constructor(scheme: Scheme, founders: readonly Uint8Array[]) {
    this.#scheme = scheme
    this.suite = {
      name: 'standard',
      signatureBytes: NO_SIGNATURE.length,
      engines: {},
      hash: (bytes) => copyOfArgument(scheme.hash(bytes), 'the result of hash'),
      sign: (digest) => this.sign(digest),
      verify: (signature, digest, id) => this.verify(signature, digest, toHex(id)),
      // Votes are counted by member, so a second form of a signature gains nothing.
      isWellFormed: () => true,
      // Values have no sender.
      recover: () => EMPTY_BYTES,
      address: () => new Uint8Array(20),
      keyPair: () => NO_KEYS,
    }
    this.founders = founders.map((key, position) =>
      this.#insert(key, position.toString(16).padStart(128, '0')),
    )
  }

  /** The node id, 64 bytes, for a public key of any length. The id of a founder is its position, and any other is a hash. */
  idOf(key: Uint8Array): NodeId {
    return this.find(key)?.id ?? toHex(this.suite.hash(key)).padStart(128, 'f')
  }

  find(name: MemberName): KnownMember | undefined {
    return typeof name === 'number' ? this.#members[name] : this.#byKey.get(toHex(name))
  }

  get(id: NodeId): KnownMember | undefined {
    return this.#byId.get(id)
  }

  /** Returns the id of the key. The user gets the key back in the class of the founders' keys, such as Buffer. */
  add(key: Uint8Array): NodeId {
    const known = this.find(key)
    if (known !== undefined) return known.id
    const copy = new Uint8Array(key)
    Object.setPrototypeOf(copy, Object.getPrototypeOf(this.founders[0]?.key))
    return this.#insert(copy, this.idOf(key)).id
  }

  /** The digest that a member signs. The purpose keeps a signature for one kind of statement from counting as another. */
  digest(purpose: 'bundle' | 'members' | 'snapshot', ...parts: Uint8Array[]): Uint8Array {
    return this.suite.hash(concatBytes(utf8(`bcos-ts/orderer/${purpose}`), ...parts))
  }

  sign(digest: Uint8Array): Uint8Array {
    return copyOfArgument(this.#scheme.sign(digest), 'the result of sign')
  }

  verify(signature: Uint8Array, digest: Uint8Array, signer: NodeId): boolean {
    const key = this.get(signer)?.key
    return key !== undefined && saysYes(() => this.#scheme.verify(signature, digest, key))
  }

  #insert(key: Uint8Array, id: NodeId): KnownMember {
    const member = { id, key, position: this.#members.length }
    this.#members.push(member)
    this.#byId.set(id, member)
    this.#byKey.set(toHex(key), member)
    return member
  }
}
