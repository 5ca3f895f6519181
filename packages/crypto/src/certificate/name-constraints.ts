/**
 * Name constraints (RFC 5280 §4.2.1.10): the names that an authority may certify. They apply whether or not the extension is
 * critical.
 * @module
 */
import { bytesToText, textToBytes } from '@bcos-ts/common'
import { OID } from '../der/oid.ts'
import { type DerElement, DerReader } from '../der/read.ts'
import { contextTag, implicitTag } from '../der/tag.ts'
import type { Certificate } from './certificate.ts'
import { valueOf } from './extension.ts'
import { readName } from './name.ts'

/** A GeneralName of X.509. Its DER tag says which form of name it is. */
type Name = Pick<DerElement, 'tag' | 'content'>

const EMAIL = /* @__PURE__ */ implicitTag(1)
const DNS = /* @__PURE__ */ implicitTag(2)
const DIRECTORY = /* @__PURE__ */ contextTag(4)
const URI = /* @__PURE__ */ implicitTag(6)
const ADDRESS = /* @__PURE__ */ implicitTag(7)

/** Maximum number of comparisons of a name with a constraint, for one certificate. */
const COMPARISONS_MAX = 16_384
/** A common name that a client could take for a host name with a domain. */
const HOST_NAME = /^[\w*-]+(?:\.[\w-]+)+\.?$/
const HOST_OF_URI = /^[a-z][a-z\d+.-]*:\/\/(?:[^/?#@]*@)?([\w.-]+)(?::\d*)?(?:[/?#]|$)/

/**
 * Whether the constraints of an authority permit all names of a certificate below it. For a leaf, these include `dnsName`.
 * Throws `CRYPTO_INVALID_DER`.
 */
export function permitsNames(
  authority: Certificate,
  certificate: Certificate,
  leaf: { readonly dnsName: string | undefined } | undefined,
): boolean {
  const constraints = valueOf(authority.extensions, OID.nameConstraints)?.sequence()
  if (constraints === undefined) return true
  const [permitted, excluded] = [subtreesOf(constraints, 0), subtreesOf(constraints, 1)]
  constraints.end()
  const names = namesOf(certificate)
  if (leaf !== undefined) names.push(...hostsOf(certificate, names, leaf.dnsName))
  if (names.length * (permitted.length + excluded.length) > COMPARISONS_MAX) return false
  return names.every((name) => {
    const isOfForm = ({ tag }: Name): boolean => (tag & 0x1f) === (name.tag & 0x1f)
    const allowed = permitted.filter(isOfForm)
    const isPermitted = allowed.length === 0 || allowed.some((base) => isWithin(name, base))
    return isPermitted && excluded.filter(isOfForm).every((base) => isWithin(name, base) === false)
  })
}

/** Reads the base names of the permitted or the excluded subtrees. RFC 5280 forbids their fields `minimum` and `maximum`. */
function subtreesOf(constraints: DerReader, field: number): readonly Name[] {
  return elementsOf(constraints.optional(field), (list) => {
    const subtree = list.sequence()
    const base = subtree.element()
    subtree.end()
    return base
  })
}

function elementsOf(list: DerReader | undefined, read: (list: DerReader) => Name): Name[] {
  const names: Name[] = []
  if (list !== undefined) while (!list.isAtEnd) names.push(read(list))
  return names
}

function namesOf({ subject, extensions }: Certificate): Name[] {
  const names: Name[] = subject.attributes
    .filter(({ oid }) => oid === OID.emailAddress)
    .map(({ text }) => textName(EMAIL, text))
  if (subject.attributes.length > 0) names.push({ tag: DIRECTORY, content: subject.der })
  const list = valueOf(extensions, OID.subjectAltName)?.sequence()
  return [...names, ...elementsOf(list, (reader) => reader.element())]
}

/**
 * The further host names that constraints apply to: `dnsName`, and the common name if the certificate has no DNS name, because clients then
 * compare the host with it.
 */
function hostsOf({ subject }: Certificate, names: readonly Name[], dnsName?: string): Name[] {
  const common = subject.attributes
    .filter(({ oid, text }) => oid === OID.commonName && HOST_NAME.test(text))
    .map(({ text }) => text)
  const hosts = names.some(({ tag }) => tag === DNS) ? [] : common
  return [...hosts, ...(dnsName === undefined ? [] : [dnsName])].map((host) => textName(DNS, host))
}

function textName(tag: number, text: string): Name {
  return { tag, content: textToBytes(text) }
}

/** Whether a name is within the subtree of `base`. `undefined` for names that cannot be compared, which no constraint of their form lets pass. */
function isWithin(name: Name, base: Name): boolean | undefined {
  if (name.tag !== base.tag) return undefined
  if (name.tag === ADDRESS) return isInNetwork(name.content, base.content)
  if (name.tag === DIRECTORY) {
    const attributes = attributesOf(name.content)
    return attributesOf(base.content).every((one, i) => one === attributes[i])
  }
  const [text, pattern] = [textOf(name), textOf(base)]
  switch (name.tag) {
    case DNS:
      return pattern === '' || isHost(text, pattern) || text.endsWith(`.${pattern}`)
    case EMAIL:
      if (!text.includes('@')) return undefined
      return pattern.includes('@') ? text === pattern : isHost(text.split('@').at(-1), pattern)
    case URI:
      return isHost(HOST_OF_URI.exec(text)?.[1]?.replace(/\.$/, ''), pattern)
    default:
      return undefined
  }
}

function textOf({ content }: Name): string {
  return bytesToText(content).toLowerCase().replace(/\.$/, '')
}

/** Whether a host matches a pattern. A pattern that begins with a dot stands for all hosts below that domain. */
function isHost(host: string | undefined, pattern: string): boolean | undefined {
  if (host === undefined) return undefined
  return pattern.startsWith('.') ? host.endsWith(pattern) : host === pattern
}

/** Whether an IP address is in a network, which is given as an address followed by its mask. */
function isInNetwork(address: Uint8Array, network: Uint8Array): boolean {
  const { length } = address
  return (
    network.length === 2 * length &&
    address.every((byte, i) => ((byte ^ (network[i] ?? 0)) & (network[length + i] ?? 0)) === 0)
  )
}

/** The attributes of a name in a form for comparison: case, the type of a string and repeated blanks make no difference (RFC 5280 §7.1). */
function attributesOf(der: Uint8Array): readonly string[] {
  const { attributes } = readName(new DerReader(der, 'name constraint'))
  return attributes.map(
    ({ oid, text }) => `${oid}=${text.trim().replaceAll(/\s+/g, ' ').toLowerCase()}`,
  )
}
