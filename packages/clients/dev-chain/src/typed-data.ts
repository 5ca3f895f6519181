/**
 * The digest of typed data (EIP-712). ox has it too, but would add 15 MB to the installation of the command.
 * @module
 */
import { bigIntToBytes, concatBytes, fromHex, utf8 } from '@bcos-ts/common'
import { keccak256 } from '@bcos-ts/crypto'
import { isJsonObject, type JsonObject, type JsonValue } from '@bcos-ts/protocol/internal/json'
import {
  invalidParams,
  readAddress,
  readBytes,
  readObject,
  unexpected,
} from '@bcos-ts/rpc/internal/ethereum'

type Given = JsonValue | undefined

interface Field {
  readonly name: string
  readonly type: string
}

type Types = ReadonlyMap<string, readonly Field[]>

const DOMAIN = 'EIP712Domain'
const DOMAIN_FIELDS: readonly Field[] = [
  { name: 'name', type: 'string' },
  { name: 'version', type: 'string' },
  { name: 'chainId', type: 'uint256' },
  { name: 'verifyingContract', type: 'address' },
  { name: 'salt', type: 'bytes32' },
]

/** Takes an object or its JSON text. */
export function typedDataDigest(given: Given): Uint8Array {
  const data = readObject(typeof given === 'string' ? parsed(given) : given, 'typed data')
  const domain = readObject(data['domain'], 'domain')
  const types = new Map([
    [DOMAIN, DOMAIN_FIELDS.filter(({ name }) => domain[name] !== undefined)],
    ...readTypes(readObject(data['types'], 'types')),
  ])
  const { primaryType, message } = data
  if (typeof primaryType !== 'string' || !types.has(primaryType)) {
    throw unexpected(primaryType, 'primaryType', 'one of the types')
  }
  const parts = [Uint8Array.of(0x19, 1), encode(types, { name: 'domain', type: DOMAIN }, domain)]
  if (primaryType !== DOMAIN)
    parts.push(encode(types, { name: 'message', type: primaryType }, message))
  return keccak256(concatBytes(...parts))
}

function parsed(text: string): Given {
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}

function readTypes(types: JsonObject): [string, readonly Field[]][] {
  return Object.entries(types).map(([struct, fields]) => {
    const read = (field: JsonValue): Field => {
      const { name, type } = isJsonObject(field) ? field : ({} as JsonObject)
      if (typeof name === 'string' && typeof type === 'string') return { name, type }
      throw unexpected(field, `field of ${struct}`, 'an object with name and type')
    }
    if (!Array.isArray(fields)) throw unexpected(fields, `type ${struct}`, 'a list of fields')
    return [struct, fields.map(read)]
  })
}

function typeHash(types: Types, primary: string): Uint8Array {
  const used = new Set([primary])
  for (const name of used) {
    for (const { type } of types.get(name) ?? []) {
      const [element = ''] = type.split('[', 1)
      if (types.has(element)) used.add(element)
    }
  }
  const textOf = (struct: string): string =>
    `${struct}(${(types.get(struct) ?? []).map(({ name, type }) => `${type} ${name}`).join(',')})`
  return keccak256(utf8([primary, ...[...used].slice(1).toSorted()].map(textOf).join('')))
}

function hashOfWords(words: readonly Uint8Array[]): Uint8Array {
  return words.reduce((hash, word) => hash.update(word), keccak256.create()).digest()
}

/** 32 bytes. */
function encode(types: Types, { name, type }: Field, value: Given): Uint8Array {
  const fields = types.get(type)
  if (fields !== undefined) {
    const struct = readObject(value, name)
    const words = fields.map((field) => encode(types, field, struct[field.name]))
    return hashOfWords([typeHash(types, type), ...words])
  }
  const [, element, length] = /^(.+)\[(\d*)\]$/.exec(type) ?? []
  if (element === undefined) return encodeAtom({ name, type }, value)
  if (!Array.isArray(value) || (length !== '' && Number(length) !== value.length)) {
    throw unexpected(value, name, type)
  }
  return hashOfWords(value.map((one: JsonValue) => encode(types, { name, type: element }, one)))
}

function encodeAtom({ name, type }: Field, value: Given): Uint8Array {
  if (type === 'bytes') return keccak256(readBytes(value, name))
  if (type === 'address') return fromHex(readAddress(value, name).padStart(64, '0'))
  if (type === 'string' && typeof value === 'string') return keccak256(utf8(value))
  if (type === 'bool' && typeof value === 'boolean') return bigIntToBytes(BigInt(value), 32)
  const [, kind, size] = /^(bytes|u?int|string$|bool$)(\d{0,3})$/.exec(type) ?? []
  if (kind === undefined || Number(size) > (kind === 'bytes' ? 32 : 256)) {
    throw invalidParams(`${name} has the unknown type ${type}`)
  }
  const word =
    kind === 'bytes' ? padded(readBytes(value, name), Number(size)) : integer(value, kind, size)
  if (word === undefined) throw unexpected(value, name, type)
  return word
}

function padded(bytes: Uint8Array, size: number): Uint8Array | undefined {
  return bytes.length === size ? concatBytes(bytes, new Uint8Array(32 - size)) : undefined
}

function integer(value: Given, kind: string, size = ''): Uint8Array | undefined {
  const text = typeof value === 'string' || Number.isSafeInteger(value) ? JSON.stringify(value) : ''
  const [, digits] = /^"?(-?\d{1,80}|0x[\da-f]{1,64})"?$/i.exec(text) ?? []
  if (digits === undefined || !kind.endsWith('int')) return undefined
  const [number, bits] = [BigInt(digits), size === '' ? 256 : Number(size)]
  const fitted = kind === 'int' ? BigInt.asIntN(bits, number) : BigInt.asUintN(bits, number)
  return fitted === number ? bigIntToBytes(BigInt.asUintN(256, number), 32) : undefined
}
