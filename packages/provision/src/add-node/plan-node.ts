/**
 * Plans the folder of an additional node: a copy of a neighbour's settings with new keys, name and ports.
 * @module
 */
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { parseIni } from '@bcos-ts/protocol/ini'
import { readText, systemReasonOf, UnreadableFileError, UsageError } from '@bcos-ts/shell'
import type { Ports } from '../build-chain/host-list.ts'
import { issueFiles } from '../build-chain/issue-files.ts'
import { endpointText } from '../build-chain/node-ini.ts'
import { dataFile, type PlannedFile, programFile, within } from '../build-chain/planned-file.ts'

export interface NewNodeRequest {
  /** Folder of the chain. */
  readonly chain: string
  /** Address at which other nodes reach the new one. */
  readonly host: string
  readonly agency?: string | undefined
  readonly days: number
}

/** The files of a further node, and what it needs to join its groups. */
export interface NewNode {
  /** Relative to the folder of the chain, such as `127.0.0.1/node4`. */
  readonly folder: string
  readonly nodeId: string
  readonly ports: Ports
  readonly groups: readonly number[]
  /** JSON-RPC address of a neighbour that can add the new node. */
  readonly neighbour: string
  readonly files: readonly PlannedFile[]
}

interface Neighbour {
  readonly folder: string
  readonly position: number
  readonly config: string
  readonly ports: Ports
}

/** Plans a further node for the folder of a chain. Throws `CLI_USAGE` or `CLI_FILE_UNREADABLE`. */
export async function planNode(request: NewNodeRequest): Promise<NewNode> {
  const { chain, host, agency, days } = request
  const neighbours = await neighboursOn(join(chain, host))
  const [model] = neighbours
  if (model === undefined) {
    throw new UsageError(join(chain, host), 'there is no node to go by, such as node0')
  }
  const name = `node${1 + Math.max(...neighbours.map(({ position }) => position))}`
  const next = (port: keyof Ports): number =>
    1 + Math.max(...neighbours.map(({ ports }) => ports[port]))
  const ports = { p2p: next('p2p'), channel: next('channel'), rpc: next('rpc') }
  const { files: keys, nodeId } = await issueFiles({
    role: 'node',
    name,
    from: chain,
    agency,
    days,
  })
  const groups = await copied(join(model.folder, 'conf'), (file) => /^group\.\d+\./.test(file))
  const folder = `${host}/${name}`
  return {
    folder,
    nodeId,
    ports,
    groups: groups.flatMap(({ path }) => (path.endsWith('.genesis') ? [groupOf(path)] : [])),
    neighbour: `http://127.0.0.1:${model.ports.rpc}`,
    files: [
      dataFile('config.ini', newConfig(model, { host, ports })),
      ...(await copied(model.folder, (file) => file.endsWith('.sh'))),
      ...within(
        'scripts',
        await copied(join(model.folder, 'scripts'), (file) => file.endsWith('.sh')),
      ),
      ...within('conf', [...keys, ...groups]),
    ],
  }
}

function groupOf(genesisFile: string): number {
  return Number(genesisFile.split('.')[1])
}

async function neighboursOn(hostFolder: string): Promise<readonly Neighbour[]> {
  const names = await namesIn(hostFolder)
  const positions = names.flatMap((name) => {
    const [, digits] = /^node(\d+)$/.exec(name) ?? []
    return digits === undefined ? [] : [Number(digits)]
  })
  return Promise.all(
    positions
      .toSorted((a, b) => a - b)
      .map(async (position) => {
        const folder = join(hostFolder, `node${position}`)
        const file = join(folder, 'config.ini')
        const config = await readText(file)
        const ini = parseIni(config, file)
        const port = (key: string): number => ini.integer(key, 0, { min: 0, max: 65_535 })
        const ports = {
          p2p: port('p2p.listen_port'),
          channel: port('rpc.channel_listen_port'),
          rpc: port('rpc.jsonrpc_listen_port'),
        }
        return { folder, position, config, ports }
      }),
  )
}

/** The neighbour's file with new ports, and with the new node as an additional peer. */
function newConfig(
  { config, ports: old }: Neighbour,
  { host, ports }: { readonly host: string; readonly ports: Ports },
): string {
  const lines = config
    .replace(new RegExp(`^(\\s*listen_port\\s*=\\s*)${old.p2p}`, 'm'), `$1${ports.p2p}`)
    .replace(/^(\s*channel_listen_port\s*=\s*)\d+/m, `$1${ports.channel}`)
    .replace(/^(\s*jsonrpc_listen_port\s*=\s*)\d+/m, `$1${ports.rpc}`)
    .split('\n')
  const last = lines.findLastIndex((line) => /^\s*node\.\d+\s*=/.test(line))
  const number = Number(/node\.(\d+)/.exec(lines[last] ?? '')?.[1] ?? -1) + 1
  return lines
    .toSpliced(last + 1, 0, `    node.${number}=${endpointText(host, ports.p2p)}`)
    .join('\n')
}

async function copied(
  folder: string,
  isWanted: (name: string) => boolean,
): Promise<readonly PlannedFile[]> {
  const names = (await namesIn(folder)).filter(isWanted)
  return Promise.all(
    names.map(async (name) => {
      const file = join(folder, name)
      const isProgram = ((await stat(file)).mode & 0o100) !== 0
      return (isProgram ? programFile : dataFile)(name, await readText(file))
    }),
  )
}

function namesIn(folder: string): Promise<string[]> {
  return readdir(folder).catch((error: unknown) => {
    throw new UnreadableFileError(folder, systemReasonOf(error), error)
  })
}
