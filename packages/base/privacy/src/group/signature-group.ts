import { type ByteText, type RandomSource, systemRandom, utf8ToText } from '@bcos-ts/common'
import { InvalidPrivacyInputError, UnsignableMessageError } from '../errors.ts'
import { readBase64, readTexts, type Texts, writeBase64, writeTexts } from '../texts.ts'
import { createPairing, type PairingSize } from './create.ts'
import { type GroupScheme, PairingScheme } from './scheme.ts'
import { schemeOf } from './verify.ts'

/** The public data of a group, with which a contract verifies its signatures. */
export interface GroupTexts {
  /** `gpkInfo` of the contract. */
  readonly groupKey: string
  /** `paramInfo` of the contract. */
  readonly parameters: string
}

/** The public description of a new group, and the two secrets of its managers. */
export interface CreatedGroup {
  readonly group: SignatureGroup
  /** Finds the signer of a signature. */
  readonly openingKey: string
  /** Creates and revokes members. */
  readonly issuingKey: string
}

/** What the issuer hands to someone who joins a signature group. */
export interface GroupMember {
  /** Signs. It is secret, but known to the owner of the issuing key. */
  readonly key: string
  /** What `open` returns for signatures of this member. */
  readonly certificate: string
}

/** Creates a group without members. Takes a second or so. */
export function createSignatureGroup(
  size: PairingSize = {},
  random: RandomSource = systemRandom,
): CreatedGroup {
  const { pairing, text } = createPairing(size, random)
  const scheme = new PairingScheme(pairing)
  const keys = scheme.createGroup(scheme.randomPoint(random), random)
  return {
    group: new SignatureGroup({
      groupKey: writeTexts(keys.groupKey),
      parameters: writeBase64(text),
    }),
    openingKey: writeTexts(keys.openingKey),
    issuingKey: writeBase64(keys.issuingKey['gamma'] ?? ''),
  }
}

/** A group whose members sign for all of them. All texts have the formats of the client library of 2.x. */
export class SignatureGroup implements GroupTexts {
  readonly groupKey: string
  readonly parameters: string
  readonly #scheme: GroupScheme
  readonly #key: Texts

  constructor({ groupKey, parameters }: GroupTexts) {
    const scheme = schemeOf(readBase64(parameters) ?? '')
    if (scheme === undefined || scheme === 'unsound') {
      throw new InvalidPrivacyInputError('parameter text of a group', 'it describes no pairing')
    }
    this.groupKey = groupKey
    this.parameters = parameters
    this.#scheme = scheme
    this.#key = textsOfKey(groupKey, 'group key')
  }

  createMember(issuingKey: string, random: RandomSource = systemRandom): GroupMember {
    const issuing = readBase64(issuingKey) ?? ''
    const key = this.#scheme.createMember(this.#key, issuing, random)
    return { key: writeTexts(key), certificate: writeBase64(key['A'] ?? '') }
  }

  /** Throws `PRIVACY_UNSIGNABLE_MESSAGE` for messages that the contract would read in another way. */
  sign(message: string, memberKey: string, random: RandomSource = systemRandom): string {
    const text = utf8ToText(message)
    const problem = this.#whyUnsignable(text)
    if (problem !== undefined) throw new UnsignableMessageError(problem)
    const member = textsOfKey(memberKey, 'member key')
    return writeTexts(this.#scheme.sign(text, { groupKey: this.#key, member }, random))
  }

  #whyUnsignable(text: ByteText): string | undefined {
    const max = this.#scheme.messageBytes
    if (text === '') return 'it is empty'
    if (/[*\0]/.test(text)) return 'it contains * or a NUL character'
    return text.length > max ? `only the first ${max} of its ${text.length} bytes count` : undefined
  }

  /** `false` for every message that {@link sign} refuses, because the signature of another message could fit it. */
  verify(signature: string, message: string): boolean {
    const text = utf8ToText(message)
    if (this.#whyUnsignable(text) !== undefined) return false
    const texts = readTexts(readBase64(signature) ?? '')
    return texts !== undefined && this.#scheme.verify(texts, text, this.#key)
  }

  /** The certificate of the signer; `undefined` for an invalid signature. */
  open(signature: string, message: string, openingKey: string): string | undefined {
    if (!this.verify(signature, message)) return undefined
    const texts = textsOfKey(signature, 'signature')
    return writeBase64(this.#scheme.open(texts, textsOfKey(openingKey, 'opening key')))
  }

  /**
   * The group without a member. Store its new key in the contract, and publish the key of the revoked member, with which
   * the others update theirs. Signatures for the old group key stay valid for that key.
   */
  revoke(memberKey: string, issuingKey: string): SignatureGroup {
    const revoked = textsOfKey(memberKey, 'member key')
    const key = this.#scheme.revoke(this.#key, readBase64(issuingKey) ?? '', revoked)
    return new SignatureGroup({ groupKey: writeTexts(key), parameters: this.parameters })
  }

  /** The key of a member for this group, after another member was revoked. */
  updateMember(memberKey: string, revokedKey: string): string {
    const [member, revoked] = [memberKey, revokedKey].map((key) => textsOfKey(key, 'member key'))
    if (member === undefined || revoked === undefined) return memberKey
    return writeTexts(this.#scheme.update(member, revoked, this.#key))
  }
}

function textsOfKey(text: string, what: string): Texts {
  const texts = readTexts(readBase64(text) ?? '')
  if (texts === undefined) throw new InvalidPrivacyInputError(what, 'it is not Base64 of JSON')
  return texts
}
