/** The way from one node to the address of another, on which bytes may be late, few, lost or refused. */
import { readFileSync, writeFileSync } from 'node:fs'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LocalChain } from '@bcos-ts/chain-builder/internal'
import { type LinkFaults, NARROW } from './link-faults.ts'
import type { Flow } from './plan.ts'

const HOST = '127.0.0.1'
const LATE_MS = 400
const DRIP_BYTES = 200
const DRIP_MS = 100
/** The connections of a node take turns on its narrow uplink with so many bytes. */
const TURN_BYTES = 8192

export interface FaultProxyInit {
  /** Who dials, and who is dialled. */
  readonly flow: Flow
  readonly targetPort: number
  readonly linkFaults: LinkFaults
}

/** Gives each node a proxy for each peer that it dials, in place of the address of that peer. */
export async function connectByProxies(
  chain: LocalChain,
  linkFaults: LinkFaults,
  dials = (from: number, to: number): boolean => from !== to,
): Promise<FaultProxy[]> {
  const proxies: FaultProxy[] = []
  for (const [from, node] of chain.nodes.entries()) {
    const lines: string[] = []
    for (const [to, { p2p }] of chain.endpoints.entries()) {
      if (!dials(from, to)) continue
      const proxy = new FaultProxy({ flow: [from, to], targetPort: p2p, linkFaults })
      proxies.push(proxy)
      lines.push(`    node.${to}=127.0.0.1:${await proxy.listen()}`)
    }
    const file = join(node.folder, 'config.ini')
    const others = readFileSync(file, 'utf8')
      .split('\n')
      .filter((line) => !/^\s*node\.\d+=/.test(line))
      .join('\n')
      .replaceAll('=0.0.0.0', '=127.0.0.1')
    writeFileSync(file, others.replace('[p2p]\n', `[p2p]\n${lines.join('\n')}\n`))
  }
  return proxies
}

/** Listens in place of a node, for one other node. */
export class FaultProxy {
  readonly #init: FaultProxyInit
  readonly #server: Server
  readonly #tunnels = new Set<Tunnel>()
  readonly #stopHearing: () => void

  constructor(init: FaultProxyInit) {
    this.#init = init
    this.#server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) =>
      this.#accept(socket),
    )
    this.#stopHearing = init.linkFaults.onChange(() => {
      if (this.#isCut) for (const tunnel of this.#tunnels) tunnel.reset()
    })
  }

  /** The port. */
  listen(): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#server.once('error', reject)
      this.#server.listen(0, HOST, () => {
        const address = this.#server.address()
        resolve(typeof address === 'object' && address !== null ? address.port : 0)
      })
    })
  }

  close(): void {
    this.#stopHearing()
    for (const tunnel of this.#tunnels) tunnel.reset()
    this.#server.close()
  }

  get #isCut(): boolean {
    const { linkFaults, flow } = this.#init
    return linkFaults.of(flow) === 'cut' || linkFaults.of(reverse(flow)) === 'cut'
  }

  #accept(socket: Socket): void {
    if (this.#isCut) {
      socket.on('error', () => {})
      socket.resetAndDestroy()
      return
    }
    const tunnel = new Tunnel(socket, this.#init)
    this.#tunnels.add(tunnel)
    void tunnel.run().then(() => this.#tunnels.delete(tunnel))
  }
}

function reverse([from, to]: Flow): Flow {
  return [to, from]
}

/** One connection through a proxy. */
class Tunnel {
  readonly #near: Socket
  readonly #init: FaultProxyInit
  #far: Socket | undefined
  #isOver = false
  /** For each end: resolves when it has got the bytes that are under way on a narrow link. */
  readonly #arrivals = new Map<Socket, Promise<void>>()

  constructor(near: Socket, init: FaultProxyInit) {
    this.#near = near
    this.#init = init
    near.on('error', () => {})
  }

  reset(): void {
    this.#isOver = true
    this.#near.resetAndDestroy()
    this.#far?.resetAndDestroy()
  }

  async run(): Promise<void> {
    const { flow, targetPort } = this.#init
    // The first packet of a connection goes the same way as the others.
    const isLost = (await this.#admission(flow)) === 'lost'
    if (isLost) return swallow(this.#near)
    if (this.#isOver) return
    const far = connect({ host: HOST, port: targetPort, allowHalfOpen: true, noDelay: true })
    far.on('error', () => {})
    this.#far = far
    await Promise.all([
      this.#carry(flow, this.#near, far),
      this.#carry(reverse(flow), far, this.#near),
    ])
  }

  /** Bytes in their order, until either end is gone. What lost some is never whole again, and nobody is told. */
  async #carry(flow: Flow, source: Socket, target: Socket): Promise<void> {
    let isWhole = true
    try {
      for await (const piece of source) {
        if (isWhole) isWhole = await this.#pass(flow, piece, target)
      }
      await this.#arrivals.get(target)
      if (isWhole && (await this.#admission(flow)) === 'pass') target.end()
      else source.destroy()
    } catch {
      // A reset travels like anything else.
      if (isWhole && (await this.#admission(flow)) === 'pass') target.resetAndDestroy()
    }
  }

  /** `false`: the bytes are lost. */
  async #pass(flow: Flow, piece: Uint8Array, target: Socket): Promise<boolean> {
    let rest = piece
    while (rest.length > 0 && !this.#isOver) {
      if ((await this.#admission(flow)) === 'lost') return false
      if (this.#init.linkFaults.isNarrow) {
        await this.#passNarrow(flow, rest.subarray(0, TURN_BYTES), target)
        rest = rest.subarray(TURN_BYTES)
        continue
      }
      await this.#arrivals.get(target)
      const isDripping = this.#init.linkFaults.of(flow) === 'trickle'
      const part = isDripping ? rest.subarray(0, DRIP_BYTES) : rest
      rest = rest.subarray(part.length)
      await written(target, part)
      if (isDripping) await sleep(DRIP_MS)
    }
    return true
  }

  /** Resolves when the bytes have left the uplink, so that the next ones follow while these travel. */
  async #passNarrow([from]: Flow, bytes: Uint8Array, target: Socket): Promise<void> {
    const leftMs = this.#init.linkFaults.queue(from, bytes.length)
    const turns = [
      this.#arrivals.get(target) ?? Promise.resolve(),
      sleepUntil(leftMs + NARROW.oneWayMs),
    ]
    this.#arrivals.set(
      target,
      Promise.all(turns).then(() => void target.write(bytes)),
    )
    await sleepUntil(leftMs)
  }

  /** Waits as long as nothing gets through. */
  async #admission(flow: Flow): Promise<'pass' | 'lost'> {
    const { linkFaults } = this.#init
    if (linkFaults.of(flow) === 'delay') await sleep(LATE_MS)
    while (linkFaults.of(flow) === 'stall' && !this.#isOver) {
      await new Promise<void>((resolve) => {
        const stop = linkFaults.onChange(() => {
          stop()
          resolve()
        })
      })
    }
    return linkFaults.of(flow) === 'blackhole' ? 'lost' : 'pass'
  }
}

/** Reads without an answer until the other end gives up: nobody is told. */
async function swallow(source: Socket): Promise<void> {
  source.resume()
  if (source.destroyed) return
  await new Promise<void>((resolve) => {
    source.once('end', () => {
      source.destroy()
      resolve()
    })
    source.once('close', () => resolve())
  })
}

async function sleepUntil(atMs: number): Promise<void> {
  const leftMs = atMs - performance.now()
  if (leftMs > 0) await sleep(leftMs)
}

function written(target: Socket, bytes: Uint8Array): Promise<void> {
  return new Promise((resolve) => {
    // Also a failure ends here: whoever reads from the target hears of it.
    target.write(bytes, () => resolve())
  })
}
