import { createSocket } from 'node:dgram'
import { isIPv6 } from 'node:net'
import { networkInterfaces } from 'node:os'
import type { LinkTarget } from '@bcos-ts/protocol/internal/ports'

/** All addresses of this machine. */
export function localAddresses(): readonly string[] {
  return Object.values(networkInterfaces()).flatMap(
    (all) => all?.map(({ address }) => address) ?? [],
  )
}

/** This machine's first IPv4 address that is not loopback, as a guess at how other machines reach it. */
export function publicAddress(): string | undefined {
  return Object.values(networkInterfaces())
    .flat()
    .find((one) => one !== undefined && !one.internal && one.family === 'IPv4')?.address
}

/**
 * The local address from which this machine would reach the target, or `undefined` without a network. Sends no packet.
 */
export function addressTowards({ host, port }: LinkTarget): Promise<string | undefined> {
  const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4')
  return new Promise((resolve) => {
    const end = (address: string | undefined): void => {
      socket.close()
      resolve(address)
    }
    socket.once('error', () => end(undefined))
    socket.connect(port, host, () => end(socket.address().address))
  })
}

/** Splits `host:port` into its parts, and removes the brackets of an IPv6 address. */
export function targetOf(endpoint: string): LinkTarget {
  const colon = endpoint.lastIndexOf(':')
  const host = endpoint.slice(0, colon).replace(/^\[(.*)\]$/, '$1')
  return { host, port: Number(endpoint.slice(colon + 1)) }
}
