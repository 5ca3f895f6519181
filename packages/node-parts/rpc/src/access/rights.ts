import { GROUP_ID_MAX } from '@bcos-ts/protocol/internal'
import { ethereumDeclarations } from '../ethereum/methods.ts'
import type { Access, Declaration } from '../method.ts'
import { methods as builtIn } from '../methods/index.ts'

/** What a client may do. */
export interface Rights {
  /** The allowed methods: names of sets such as `read`, names of methods, or prefixes such as `eth_*`. */
  readonly methods: readonly string[]
  /** @default all */
  readonly groups?: readonly number[] | undefined
  /** Requests per second. @default no limit */
  readonly rate?: number | undefined
}

const SETS = ['read', 'send', 'node', 'trace', 'amop', 'metrics', 'documents', 'all', 'none']

/** The form of a list of methods, for messages. */
export const METHODS_FORM: string = `sets (${SETS.join(', ')}) or methods (getCode, eth_*), separated by commas`
/** The form of a list of groups, for messages. */
export const GROUPS_FORM: string = `numbers from 1 to ${GROUP_ID_MAX}, separated by commas, or all`

/**
 * The set, such as `read`, of a method that is in a namespace of Ethereum but is not built in, and so has no declaration. A program may
 * have added such a method. If none has, a client with the right to read is told that the method does not exist.
 */
const ETHEREUM_NAMESPACES: readonly (readonly [RegExp, Access])[] = [
  [/^eth_send/, 'send'],
  [/^debug_/, 'trace'],
  [/^txpool_|^eth_newPending|^(?:eth|net|web3)_.*Peers$/, 'node'],
  [/^(?:eth|net|web3)_/, 'read'],
]
const REPEATABLE: ReadonlySet<Access | undefined> = new Set(['read', 'trace', 'node'] as const)

const declarationOf = (method: string): Declaration | undefined =>
  builtIn.get(method) ?? ethereumDeclarations.get(method)

/**
 * The set, such as `read`, that a method belongs to. Methods that a program has added outside Ethereum's namespaces are in no set, and no
 * list of rights can name `management`.
 */
export function setOf(method: string): Access | undefined {
  return (
    declarationOf(method)?.access ?? ETHEREUM_NAMESPACES.find(([names]) => names.test(method))?.[1]
  )
}

/**
 * Whether a client loses nothing when it must repeat a request of this method. Only the answer of such a method may be replaced by a
 * refusal for the rate.
 */
export function isRepeatable(method: string): boolean {
  return REPEATABLE.has(setOf(method)) && declarationOf(method)?.keepsState !== true
}

/** Whether a list allows a method, `amop` or `metrics`. */
export function includesMethod(list: readonly string[], method: string): boolean {
  const set = setOf(method)
  if (set === 'management') return false
  // The methods for documents give access to secrets, so a list must name them or their set: `all` and `get*` do not include them.
  if (set === 'documents') return list.includes(set) || list.includes(method)
  return list.some(
    (one) =>
      one === 'all' ||
      one === set ||
      one === method ||
      (one.endsWith('*') && !SETS.includes(method) && method.startsWith(one.slice(0, -1))),
  )
}

const wordsOf = (text: string): string[] => text.split(/[\s,，]+/).filter((word) => word !== '')

/** Parses a comma-separated list of sets and methods. `undefined` for a text of another form. */
export function parseMethods(text: string): readonly string[] | undefined {
  const words = wordsOf(text).map((word) => SETS.find((set) => set === word.toLowerCase()) ?? word)
  const isList = words.length > 0 && words.every((word) => /^[\w.-]+\*?$/.test(word))
  if (!isList || (words.includes('none') && words.length > 1)) return undefined
  return words.filter((word) => word !== 'none')
}

/** Parses a comma-separated list of group ids, or `all`. `undefined` for a text of another form. */
export function parseGroups(text: string): Pick<Rights, 'groups'> | undefined {
  if (text.toLowerCase() === 'all') return {}
  const groups = wordsOf(text).map((word) => (/^\d+$/.test(word) ? Number(word) : 0))
  const isList = groups.length > 0 && groups.every((id) => id >= 1 && id <= GROUP_ID_MAX)
  return isList ? { groups } : undefined
}

/** Warnings about entries of a list that probably lack the effect that their author expects. */
export function lintRights({ methods, groups }: Rights): readonly string[] {
  return methods.flatMap((one) => {
    if (setOf(one) === 'management') return [`${one} has no effect: only the operator may call it`]
    if (one === 'metrics' && groups !== undefined) {
      return ['metrics has no effect with a list of groups, because metrics show all groups']
    }
    const isKnown = SETS.includes(one) || one.endsWith('*') || setOf(one) !== undefined
    return isKnown ? [] : [`${one} is neither a set nor a built-in method`]
  })
}
