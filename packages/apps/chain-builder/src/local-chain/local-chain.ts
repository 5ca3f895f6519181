import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { textOfSettings } from '@bcos-ts/common/internal'
import { type CryptoSuite, guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { type IniFile, parseIni } from '@bcos-ts/protocol/internal/ini'
import { type Account, accountOf } from '@bcos-ts/sdk'
import { PortInUseError, ProbeFailedError } from '@bcos-ts/shell/internal'
import { buildChain } from '../build-chain/build-chain.ts'
import { parseHostList, type Ports } from '../build-chain/host-list.ts'
import type { ChainOptions } from '../build-chain/options.ts'
import { OWNER_FILE } from '../build-chain/owner.ts'
import { writeChain } from '../build-chain/write-chain.ts'
import { isFree, reserve } from '../free-port.ts'
import { NodeProcess } from './node-process.ts'

const HOST = '127.0.0.1'
const NODES_DEFAULT = 4
const DEFAULT_PORTS: Ports = { p2p: 30_300, channel: 20_200, rpc: 8545 }
/** Number of port ranges to try. */
const TRIES = 50
/**
 * A port to avoid, because browsers and Node.js's `fetch` refuse to connect to it. Their other blocked ports lie
 * outside the ranges that are tried.
 */
const REFUSED_PORT = 10_080

export interface NodeEndpoints {
  readonly name: string
  readonly p2p: number
  readonly channel: number
  readonly rpc: number
}

/** A chain on this machine whose nodes are ready to be started. */
export interface LocalChain {
  readonly folder: string
  readonly sdkFolder: string
  /** Reads the account that administers the chain, if its folder has the key. */
  readonly owner: () => Account | undefined
  readonly suite: CryptoSuite
  readonly nodes: readonly NodeProcess[]
  readonly endpoints: readonly NodeEndpoints[]
}

/**
 * Opens the chain in the folder, or creates one on free ports. Throws `CLI_PORT_IN_USE` when one of its ports is in
 * use, for example because the chain is already running.
 */
export async function prepareChain(init: {
  readonly folder: string
  readonly command: string
  readonly print: (line: string) => void
  /**
   * The number of nodes, if the chain must be created.
   * @default 4
   */
  readonly nodeCount?: number
  /** Options for `buildChain`, if the chain must be created. */
  readonly options?: Partial<ChainOptions>
  /** Node.js options for the process of every node. */
  readonly nodeFlags?: readonly string[]
  /** Returns the Node.js executable for the node with this index, or `undefined` for the current one. */
  readonly runtimeOf?: (index: number) => string | undefined
  /** Returns another node program, such as the C++ one, for the node with this index, or `undefined` for bcos-ts. */
  readonly programOf?: (index: number) => string | undefined
}): Promise<LocalChain> {
  const { nodeCount = NODES_DEFAULT } = init
  if (existsSync(init.folder)) {
    init.print(`Using the chain in ${init.folder}`)
  } else {
    const ports = init.options?.ports ?? (await freePorts({ nodeCount }))
    const plan = await buildChain({
      hosts: parseHostList(`${HOST}:${nodeCount}`),
      listenAddress: HOST,
      ports,
      command: [process.execPath, init.command],
      nowMs: systemClock.nowMs(),
      hasCppMembers: Array.from({ length: nodeCount }, (_, at) => init.programOf?.(at)).some(
        Boolean,
      ),
      ...init.options,
    })
    await writeChain(plan, init.folder)
    init.print(`Made a chain of ${nodeCount} nodes in ${init.folder}`)
  }
  const chain = openChain(init)
  for (const { p2p, channel, rpc } of chain.endpoints) {
    for (const port of [p2p, channel, rpc]) {
      if (!(await isFree(HOST, port))) throw new PortInUseError(port, init.folder)
    }
  }
  return chain
}

function openChain({
  folder,
  command,
  nodeFlags = [],
  runtimeOf,
  programOf,
}: Parameters<typeof prepareChain>[0]): LocalChain {
  const place = join(folder, HOST)
  const names = readdirSync(place)
    .filter((name) => /^node\d+$/.test(name))
    .toSorted()
  const configOf = (name: string): IniFile => {
    const file = join(place, name, 'config.ini')
    return parseIni(textOfSettings(readFileSync(file)), file)
  }
  const endpoints = names.map((name) => readEndpoints(name, configOf(name)))
  const isGuomi = configOf(names[0] ?? 'node0').boolean('chain.sm_crypto', false)
  const nodes = endpoints.map(({ name, rpc }, index) => {
    const program = programOf?.(index)
    const runtime = runtimeOf?.(index)
    return new NodeProcess({
      name,
      folder: join(place, name),
      rpcPort: rpc,
      command,
      flags: nodeFlags,
      ...(runtime !== undefined && { runtime }),
      ...(program !== undefined && { program }),
    })
  })
  const suite = isGuomi ? guomiSuite : standardSuite
  const keyFile = join(folder, OWNER_FILE)
  const owner = (): Account | undefined =>
    existsSync(keyFile)
      ? accountOf(privateKeyFromPem(readFileSync(keyFile, 'utf8')).secretKey, suite)
      : undefined
  return { folder, sdkFolder: join(place, 'sdk'), owner, suite, nodes, endpoints }
}

function readEndpoints(name: string, ini: IniFile): NodeEndpoints {
  return {
    name,
    p2p: Number(ini.text('p2p.listen_port', '')),
    channel: Number(ini.text('rpc.channel_listen_port', '')),
    rpc: Number(ini.text('rpc.jsonrpc_listen_port', '')),
  }
}

/**
 * Finds free ports for `nodeCount` nodes: the default ports of 2.x, or the next free range. Skips the first `skipped`
 * ranges.
 */
export async function freePorts({
  nodeCount = NODES_DEFAULT,
  skipped = 0,
  reservation,
}: {
  readonly nodeCount?: number
  readonly skipped?: number
  /**
   * Reserves the ports until this signal aborts. No other caller with a reservation gets them meanwhile, in any
   * process.
   */
  readonly reservation?: AbortSignal
} = {}): Promise<Ports> {
  for (let shift = skipped; shift < skipped + TRIES; shift++) {
    const ports: Ports = {
      p2p: DEFAULT_PORTS.p2p + nodeCount * shift,
      channel: DEFAULT_PORTS.channel + nodeCount * shift,
      rpc: DEFAULT_PORTS.rpc + nodeCount * shift,
    }
    const wanted = Object.values(ports).flatMap((first: number) =>
      Array.from({ length: nodeCount }, (_, index) => first + index),
    )
    if (wanted.includes(REFUSED_PORT)) continue
    const free = await Promise.all(wanted.map((port) => isFree(HOST, port)))
    if (!free.every(Boolean)) continue
    if (reservation === undefined || (await reserve(HOST, wanted, reservation))) return ports
  }
  throw new ProbeFailedError(
    `no free ports near ${Object.values(DEFAULT_PORTS).join(', ')}; stop the programs that use them`,
  )
}
