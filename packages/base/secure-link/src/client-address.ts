import type { IncomingHttpHeaders } from 'node:http'
import { BlockList, isIP } from 'node:net'
import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'

interface Request {
  readonly headers: IncomingHttpHeaders
  readonly socket: { readonly remoteAddress?: string | undefined }
}

/** The proxies whose `X-Forwarded-For` or `Forwarded` is believed. */
export class TrustedProxies {
  readonly #list: BlockList | undefined

  /** Addresses, or ranges such as `10.0.0.0/8`. Throws `PROTOCOL_INVALID_OPTION`. */
  constructor(ranges: readonly string[] = []) {
    for (const text of ranges) {
      const range = rangeOf(text)
      if (range === undefined) {
        throw new InvalidOptionError('trustedProxies', 'an IP address or a range', text)
      }
      this.#list ??= new BlockList()
      this.#list.addSubnet(range.address, range.bits, familyOf(range.address))
    }
  }

  /** A proxy passes on the header that it does not write, so two that name different clients are both ignored. */
  addressOf({ headers, socket }: Request): string {
    const peer = socket.remoteAddress ?? ''
    if (!this.#isTrusted(peer)) return peer
    const usual = this.#clientOf(peer, String(headers['x-forwarded-for'] ?? '').split(','))
    if (headers.forwarded === undefined) return usual
    const standard = this.#clientOf(peer, hopsOfForwarded(headers.forwarded))
    if (standard === peer) return usual
    if (this.#isTrusted(usual)) return standard
    return usual === standard || this.#isTrusted(standard) ? usual : peer
  }

  /** Each proxy appends its own client, so the hops are read from their end. A client can write what stands before. */
  #clientOf(peer: string, hops: string[]): string {
    let address = peer
    while (this.#isTrusted(address)) {
      // Some load balancers add the port, which RFC 7239 lets them obfuscate.
      const hop = (hops.pop() ?? '').trim().replace(/^(?:\[(.*)\]|([\d.]+))(?::[\w.-]+)?$/, '$1$2')
      if (isIP(hop) === 0) break
      address = hop
    }
    return address
  }

  #isTrusted(address: string): boolean {
    return this.#list?.check(address, familyOf(address)) === true
  }
}

/** The `for` of each element (RFC 7239 §4). It is parsed backwards, so that an open quote of a client hides nothing. */
function hopsOfForwarded(header: string): string[] {
  const hops: string[] = []
  let hop = ''
  let end = header.length
  let isQuoted = false
  for (let at = end - 1; at >= -1; at--) {
    const sign = header[at] ?? ','
    if (sign === '"' && !(isQuoted && header[at - 1] === '\\')) isQuoted = !isQuoted
    if (isQuoted || (sign !== ',' && sign !== ';')) continue
    hop = /^for="?([^"]*)"?$/i.exec(header.slice(at + 1, end).trim())?.[1] ?? hop
    end = at
    if (sign === ';') continue
    hops.push(hop)
    hop = ''
  }
  return hops.toReversed()
}

/** Whether {@link TrustedProxies} accepts a text. */
export function isAddressRange(text: string): boolean {
  return rangeOf(text) !== undefined
}

function rangeOf(text: string): { readonly address: string; readonly bits: number } | undefined {
  const [, address = '', length] = /^\[?([\da-f.:]+)\]?(?:\/(\d+))?$/i.exec(text) ?? []
  const bitsMax = isIP(address) === 4 ? 32 : 128
  const bits = Number(length ?? bitsMax)
  return isIP(address) === 0 || bits > bitsMax ? undefined : { address, bits }
}

const familyOf = (address: string): 'ipv4' | 'ipv6' => (address.includes(':') ? 'ipv6' : 'ipv4')

/** Whether only this machine can have an IP address. */
export function isLoopback(address = ''): boolean {
  return /^(?:127\.|::1$|::ffff:127\.)/.test(address)
}

/** The owner of an IPv6 address has 2^64 of them, so addresses with the same first half count as one. */
export function shareOf(address: string): string {
  const [, v4] = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(address) ?? []
  if (v4 !== undefined) return v4
  if (!address.includes(':')) return address
  const [head = '', tail] = address.split('::')
  const groups = head === '' ? [] : head.split(':')
  const behind = tail === undefined || tail === '' ? [] : tail.split(':')
  const zeros = tail === undefined ? 0 : 8 - groups.length - behind.length
  return [...groups, ...Array.from({ length: zeros }, () => '0'), ...behind].slice(0, 4).join(':')
}
