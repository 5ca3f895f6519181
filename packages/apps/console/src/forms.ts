/**
 * Forms of arguments, with a description for error messages.
 * @module
 */
import { homedir } from 'node:os'
import { bareHex } from '@bcos-ts/common/internal'
import { isChainAddress } from '@bcos-ts/sdk/internal'
import type { ParameterKind } from './parameter.ts'

interface Form {
  /** Text before "is expected". */
  readonly expected: string
  /** Converts an argument; `undefined` for an invalid one. */
  read(text: string): string | undefined
}

/** Accepts text that matches a pattern, and normalises it to lower case with 0x. */
function matching(expected: string, pattern: RegExp, tidy = (text: string) => text): Form {
  return { expected, read: (text) => (pattern.test(text) ? tidy(text) : undefined) }
}

function with0x(text: string): string {
  return `0x${bareHex(text)}`
}

const NUMBER_MAX = 2 ** 31 - 1
const GROUP_MAX = 32_767

function numberUpTo(max: number): Form {
  return {
    expected: `a number from 0 to ${max}`,
    read: (text) => {
      if (!/^(?:\d{1,10}|0x[0-9a-f]{1,8})$/i.test(text)) return undefined
      return Number(text) <= max ? String(Number(text)) : undefined
    },
  }
}

const ANYTHING = matching('something', /./s)
const ADDRESS = matching(
  'an address of 0x and 40 hexadecimal digits',
  /^(?:0x)?[0-9a-f]{40}$/i,
  with0x,
)
/**
 * Accepts short addresses of native contracts without leading zeros, such as 0x1001 and 0x5006. Other incomplete
 * addresses are refused, because they were probably truncated.
 */
const SHORT_ADDRESS = /^0x0*([0-9a-f]{1,8})$/i
const CONTRACT_ADDRESS: Form = {
  expected: `${ADDRESS.expected}, or a short one such as 0x1001`,
  read: contractAddressOf,
}

/** `0x` and 40 digits of a contract address, which may be short; `undefined` for other text. */
export function contractAddressOf(text: string): string | undefined {
  const digits = text.length < 42 ? SHORT_ADDRESS.exec(text)?.[1] : undefined
  return digits === undefined ? ADDRESS.read(text) : `0x${digits.toLowerCase().padStart(40, '0')}`
}

/** Whether a text is an address on a named chain, such as `shop.1.Orders`, and not the path of a file. */
export function isOtherChain(text: string): boolean {
  return isChainAddress(text) && !/\.(?:sol|abi|bin)$/i.test(text)
}

/** An address, or `latest`. */
function deployed(text: string): string | undefined {
  return text === 'latest' ? text : contractAddressOf(text)
}

const FORMS: Readonly<Record<ParameterKind, Form>> = {
  text: matching('text', /^/),
  name: ANYTHING,
  number: numberUpTo(NUMBER_MAX),
  amount: matching('a whole number', /^\d{1,78}$/),
  boolean: matching('true or false', /^(?:true|false)$/),
  hash: matching('a hash of 0x and 64 hexadecimal digits', /^(?:0x)?[0-9a-f]{64}$/i, with0x),
  address: ADDRESS,
  member: ADDRESS,
  asset: ANYTHING,
  contractAddress: CONTRACT_ADDRESS,
  deployed: {
    expected: `${CONTRACT_ADDRESS.expected}, or latest`,
    read: deployed,
  },
  callable: {
    expected: `${CONTRACT_ADDRESS.expected}, one of another chain such as shop.1.Orders, or latest`,
    read: (text) => (isOtherChain(text) ? text : deployed(text)),
  },
  nodeId: matching('a node id of 128 hexadecimal digits', /^(?:0x)?[0-9a-f]{128}$/i, (text) =>
    with0x(text).slice(2),
  ),
  group: numberUpTo(GROUP_MAX),
  endpoint: matching('a node as HOST:PORT', /^(?:\[[^\]]+\]|[^\s:]+):\d{1,5}$/),
  contract: ANYTHING,
  function: ANYTHING,
  account: ANYTHING,
  table: ANYTHING,
  configKey: ANYTHING,
  command: ANYTHING,
  file: { ...ANYTHING, read: (text) => ANYTHING.read(text)?.replace(/^~(?=[/\\])/, homedir) },
  publish: matching('--publish or --source', /^--(?:publish|source)$/),
}

export function formOf(kind: ParameterKind): Form {
  return FORMS[kind]
}
