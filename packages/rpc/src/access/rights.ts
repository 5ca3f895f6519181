import { GROUP_ID_MAX } from '@bcos-ts/protocol'
import { documentMethods } from '../methods/documents.ts'
import { methods as builtIn } from '../methods/index.ts'

/** What a client may do. */
export interface Rights {
  /** Names of sets such as `read`, of methods, or their beginnings such as `eth_*`. */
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

const MANAGEMENT = /^(?:(?:add|erase)Peers|(?:generate|start|stop|remove|recover)Group)$/
const ETHEREUM = /^(?:eth|net|web3|debug|txpool)_/
const OF_THE_NODE =
  /^txpool_|^eth_newPending|Peers$|^get(?:Node|Consensus|Pending|PbftView|SyncStatus|BlockLanes|ExecutionDifference|TransactionTimes)|^queryGroup/

/** The set of a method. Those that a program has added are in none, and no list can name `management`. */
export function setOf(method: string): string | undefined {
  if (!builtIn.has(method) && !ETHEREUM.test(method)) return undefined
  if (/^(?:eth_)?send/.test(method)) return 'send'
  if (Object.hasOwn(documentMethods, method)) return 'documents'
  if (MANAGEMENT.test(method)) return 'management'
  if (method.startsWith('debug_') || method === 'getTransactionTrace') return 'trace'
  return OF_THE_NODE.test(method) ? 'node' : 'read'
}

/** Whether a client loses nothing when it must ask again. */
export function isRepeatable(method: string): boolean {
  return (
    !/^eth_(?:getFilterChanges|new|uninstall|(?:un)?subscribe)/.test(method) &&
    ['read', 'trace', 'node'].includes(setOf(method) ?? '')
  )
}

/** Whether a list allows a method, `amop` or `metrics`. */
export function includesMethod(list: readonly string[], method: string): boolean {
  const set = setOf(method)
  if (set === 'management') return false
  // Neither `all` nor `get*` was meant to include secrets.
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

/** `undefined` for a text of another form. */
export function parseMethods(text: string): readonly string[] | undefined {
  const words = wordsOf(text).map((word) => SETS.find((set) => set === word.toLowerCase()) ?? word)
  const isList = words.length > 0 && words.every((word) => /^[\w.-]+\*?$/.test(word))
  if (!isList || (words.includes('none') && words.length > 1)) return undefined
  return words.filter((word) => word !== 'none')
}

/** `undefined` for a text of another form. */
export function parseGroups(text: string): Pick<Rights, 'groups'> | undefined {
  if (text.toLowerCase() === 'all') return {}
  const groups = wordsOf(text).map((word) => (/^\d+$/.test(word) ? Number(word) : 0))
  const isList = groups.length > 0 && groups.every((id) => id >= 1 && id <= GROUP_ID_MAX)
  return isList ? { groups } : undefined
}

/** What probably has not the effect that its author expects. */
export function doubtsAbout({ methods, groups }: Rights): readonly string[] {
  return methods.flatMap((one) => {
    if (MANAGEMENT.test(one)) return [`${one} has no effect: only the operator may call it`]
    if (one === 'metrics' && groups !== undefined) {
      return ['metrics has no effect with a list of groups, because metrics show all groups']
    }
    const isKnown = SETS.includes(one) || one.endsWith('*') || setOf(one) !== undefined
    return isKnown ? [] : [`${one} is neither a set nor a built-in method`]
  })
}
