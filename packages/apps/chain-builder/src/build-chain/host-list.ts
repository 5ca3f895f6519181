/**
 * Hosts and their nodes: parses the value of `-l` and the file of `-f` (protocol/files §8).
 * @module
 */
import { isIPv6 } from 'node:net'
import { GROUP_ID_MAX } from '@bcos-ts/protocol/internal'
import { parseCount, UsageError } from '@bcos-ts/shell/internal'

/** The three ports of a node. */
export interface Ports {
  readonly p2p: number
  readonly channel: number
  readonly rpc: number
}

/** Nodes on one host with the same agency and groups. */
export interface HostShare {
  /** IPv4 address, name, or IPv6 address without brackets. */
  readonly host: string
  readonly count: number
  readonly agency: string
  readonly groups: readonly number[]
  /** The first ports of these nodes, if they differ from the chain's default ports. */
  readonly ports?: Ports
}

const DEFAULT_AGENCY = 'agency'
const NODES_OF_HOST_MAX = 1000
const PORT_MIN = 1025
const PORT_MAX = 65_535
const COUNT = { min: 1, max: NODES_OF_HOST_MAX }

/** Names that a host may not have, because its folder would collide with the chain's certificate folders. */
const RESERVED: ReadonlySet<string> = new Set(['cert', 'gmcert'])

/**
 * Parses the value of `-l`, such as `ip:n,ip:n`. All nodes get the default agency and group 1. Throws
 * `CLI_USAGE`.
 */
export function parseHostList(text: string): readonly HostShare[] {
  return itemsOf(text).map((part) => {
    const { host, count } = parseHost(part, '-l')
    return { host, count, agency: DEFAULT_AGENCY, groups: [1] }
  })
}

/**
 * Parses the file of `-f`, whose lines are `ip:n agency groups [p2p,channel,rpc]`. Ignores empty lines and `#`
 * comments. Throws `CLI_USAGE`.
 */
export function parseHostFile(text: string, file: string): readonly HostShare[] {
  const shares = text.split(/\r\n?|\n/).flatMap((line, index) => {
    const content = line.replace(/[#;；].*/, '').trim()
    return content !== '' ? [parseLine(content, `${file}:${index + 1}`)] : []
  })
  if (shares.length === 0) {
    throw new UsageError(file, 'it names no host; a line is "ip:n agency groups p2p,channel,rpc"')
  }
  return shares
}

/** Parses three ports in the form `p2p,channel,rpc`. Throws `CLI_USAGE`. */
export function parsePorts(text: string, place: string): Ports {
  const numbers = itemsOf(text).map((part) =>
    parseCount(part, place, { min: PORT_MIN, max: PORT_MAX }),
  )
  const [p2p, channel, rpc] = numbers
  if (numbers.length !== 3 || p2p === undefined || channel === undefined || rpc === undefined) {
    throw new UsageError(
      place,
      `"${text}" is not three ports p2p,channel,rpc such as 30300,20200,8545`,
    )
  }
  return { p2p, channel, rpc }
}

/** Splits a text at commas or blanks. An empty text gives one empty item, so that the caller rejects it. */
function itemsOf(text: string): readonly string[] {
  return text.match(/[^\s,，]+/g) ?? ['']
}

/** Parses one line of a host file. Like `build_chain.sh`, it ignores anything after the ports. */
function parseLine(content: string, place: string): HostShare {
  const [hostAndCount = '', agency, groups, ports] = content
    .replaceAll('，', ',')
    // Drop a stray comma between the groups and the three ports, which would otherwise be read as more groups.
    .replace(/,\s+(?=\d{4,5}(?:,\s*\d{4,5}){2}(?:\s|$))/, ' ')
    .replaceAll(/\s*,\s*/g, ',')
    .split(/\s+/)
  if (agency === undefined || groups === undefined) {
    throw new UsageError(place, `"${content}" is not "ip:n agency groups p2p,channel,rpc"`)
  }
  return {
    ...parseHost(hostAndCount, place),
    agency: checkAgency(agency, place),
    groups: parseGroups(groups, place),
    ...(ports !== undefined && { ports: parsePorts(ports, place) }),
  }
}

/**
 * Parses a host and its number of nodes: `ip`, `ip:n`, `[v6]`, `[v6]:n` or `v6:n`. In the last form the number follows
 * the last colon, as in `build_chain.sh`.
 */
function parseHost(text: string, place: string): { readonly host: string; readonly count: number } {
  const [, before = '', digits = ''] = /^(.*)[:：]([^:\]]*)$/.exec(text) ?? []
  const hasCount = before !== '' && (isIPv6(before) || !isIPv6(text))
  return {
    host: parseAddress(hasCount ? before : text, place),
    count: hasCount && digits !== '' ? parseCount(digits, place, COUNT) : 1,
  }
}

/**
 * Validates a host name or IP address, which also becomes a folder name. Removes the brackets of an IPv6 address.
 * Throws `CLI_USAGE`.
 */
export function parseAddress(text: string, place: string): string {
  const v6 = text.replace(/^\[(.*)\]$/, '$1')
  if (isIPv6(v6)) return v6
  if (!/^[A-Za-z0-9][\w.-]{0,63}$/.test(text)) {
    throw new UsageError(
      place,
      `"${text}" is not a host, such as 127.0.0.1, node.example.org, or ::1 together with -6`,
    )
  }
  if (RESERVED.has(text)) throw new UsageError(place, `a host may not have the name "${text}"`)
  return text
}

function checkAgency(name: string, place: string): string {
  // Reject names that would collide with the chain CA's files, because the agency's folder lies beside them.
  if (/^(?:\.+|(?:ca|root)\.(?:crt|key|srl)|cert\.cnf)$/.test(name)) {
    throw new UsageError(place, `an agency may not have the name "${name}"`)
  }
  if (/^[\w.-]{1,64}$/.test(name)) return name
  throw new UsageError(
    place,
    `the agency name "${name}" may have up to 64 Latin letters, digits, ".", "_" and "-"`,
  )
}

function parseGroups(text: string, place: string): readonly number[] {
  const groups = itemsOf(text).map((part) => parseCount(part, place, { min: 1, max: GROUP_ID_MAX }))
  if (new Set(groups).size === groups.length) return groups
  throw new UsageError(place, `a group is named twice in "${text}"`)
}
