/**
 * Plans the folder of an additional node in an existing chain, by copying the settings of an existing node, the
 * "model".
 * @module
 */
import { existsSync } from 'node:fs'
import { appendFile, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { parseNodeConfig } from '@bcos-ts/node/internal'
import { readBytes, unwritable, UsageError } from '@bcos-ts/shell/internal'
import { COMPOSE_FILE, composeText, serviceText } from '../build-chain/containers.ts'
import { readCertificates } from '../build-chain/given-authority.ts'
import { parseAddress, type Ports } from '../build-chain/host-list.ts'
import { issueFiles } from '../build-chain/issue-files.ts'
import { furtherSdkFolder } from '../build-chain/node-files.ts'
import { endpointText } from '../build-chain/node-ini.ts'
import { ownerFileOf } from '../build-chain/owner.ts'
import { dataFile, type PlannedFile, programFile, within } from '../build-chain/planned-file.ts'
import { hostScripts, LAUNCHER, launcherScript, nodeScripts } from '../build-chain/scripts.ts'
import { writeChain } from '../build-chain/write-chain.ts'
import {
  isLoopback,
  isThisMachine,
  namesIn,
  type Neighbour,
  neighboursIn,
  nextPorts,
} from './neighbours.ts'
import { withOwnDataKey } from './own-data-key.ts'
import { type Draft, ownConfig, ownGroups } from './own-settings.ts'

export interface NewNodeRequest {
  /** The chain's folder, as `build-chain` created it. */
  readonly chain: string
  /** Address at which other nodes reach the new one. */
  readonly host: string
  readonly agency?: string | undefined
  readonly days: number
  /** The program and arguments with which the new node's scripts call bcos-ts. @default ['bcos-ts'] */
  readonly command?: readonly string[]
}

/** The files of an additional node, and what it needs to join its groups. */
export interface NewNode {
  /** The node's folder, relative to that of the chain, such as `127.0.0.1/node4`. */
  readonly folder: string
  readonly nodeId: string
  readonly ports: Ports
  readonly groups: readonly number[]
  /** The JSON-RPC address of an existing node, through which the new node is added to its groups. */
  readonly neighbour: string
  readonly files: readonly PlannedFile[]
  /** JSON-RPC address of the new node. */
  readonly url?: string
  /** The folders of the two nodes, which hold the access tokens for `url` and `neighbour`. */
  readonly tokenFolders?: readonly [own: string, neighbour: string]
  /** The key of the account that adds the node to its groups, if the folder of the chain has it. */
  readonly ownerFile?: string | undefined
  /**
   * If the node is the first on its host: the other files for the host's folder, which are scripts and certificates for
   * SDKs.
   */
  readonly hostFiles?: readonly PlannedFile[]
  /** If the node is the first of its agency on a host of another one: the agency's folder for SDKs, relative to that of the chain. */
  readonly sdk?: { readonly folder: string; readonly files: readonly PlannedFile[] } | undefined
  /** Sentences for the operator on how the new node differs from the node whose settings it copied. */
  readonly notes?: readonly string[]
  /** What an operator must do before the node can start and join. */
  readonly steps?: readonly string[]
}

/**
 * Plans an additional node for a chain's folder, without writing it. If the copied node is encrypted, asks the key
 * manager for a new data key. Throws `CLI_USAGE`, `CLI_FILE_UNREADABLE`, `CONFIG_…` or `NODE_KEY_MANAGER`.
 */
export async function planNode(request: NewNodeRequest): Promise<NewNode> {
  const { chain, agency, days } = request
  const host = parseAddress(request.host, '--host')
  const all = await neighboursIn(chain)
  const beside = all.filter(
    (one) => one.host === host || (isThisMachine(host) && isThisMachine(one.host)),
  )
  const model = modelOf({ chain, host }, { all, beside })
  const ports = nextPorts(beside, model)
  const commonName = nextName(all.filter((one) => one.host === host))
  const name = isDeployed(model) ? `node_${host}_${ports.p2p}` : commonName
  const issued = await issueFiles({ role: 'node', name: commonName, from: chain, agency, days })
  const { nodeId } = issued
  const folder = join(chain, host, name)
  const draft: Draft = { model, host, name, folder, nodeId, ports, notes: [], steps: [] }
  const plain = { config: ownConfig(draft, all), keys: issued.files }
  const { config, keys } = await withOwnDataKey(draft, plain)
  const groups = await ownGroups(draft)
  const isNewHost = !existsSync(join(chain, host))
  if (host !== model.host) draft.steps.unshift(...stepsOfHost(draft))
  return {
    folder: `${host}/${name}`,
    nodeId,
    ports,
    groups: groups.flatMap(({ path }) => /(\d+)\.genesis$/.exec(path)?.slice(1).map(Number) ?? []),
    tokenFolders: [folder, model.folder],
    ownerFile: ownerFileOf(chain),
    neighbour: urlOf(model.config),
    url: urlOf(parseNodeConfig(config, join(folder, 'config.ini'))),
    files: [
      dataFile('config.ini', config),
      ...(await programsOf(draft, request)),
      ...within('conf', keys),
      ...groups,
    ],
    ...(isNewHost && { hostFiles: await hostFilesOf(draft, request) }),
    sdk: await furtherSdkOf(draft, { ...request, agency: issued.agency }),
    notes: draft.notes,
    steps: draft.steps,
  }
}

/** Writes a planned node, and the folder of its host if that is new. Throws `CLI_OUTPUT_EXISTS` or `CLI_FILE_UNWRITABLE`. */
export async function writeNode(node: NewNode, chain: string): Promise<void> {
  const [host = '', name = ''] = node.folder.split('/')
  if (node.hostFiles !== undefined) {
    const files = [...node.hostFiles, ...within(name, node.files)]
    return writeChain({ files }, join(chain, host))
  }
  await writeChain(node, join(chain, node.folder))
  if (node.sdk !== undefined) await writeChain(node.sdk, join(chain, node.sdk.folder))
  const compose = join(chain, host, COMPOSE_FILE)
  if (!existsSync(compose)) return
  await appendFile(compose, serviceText(name)).catch(unwritable(compose))
}

function modelOf(
  { chain, host }: Pick<NewNodeRequest, 'chain' | 'host'>,
  { all, beside }: Readonly<Record<'all' | 'beside', readonly Neighbour[]>>,
): Neighbour {
  const model = all.find((one) => one.host === host) ?? beside[0] ?? all[0]
  if (model === undefined) {
    throw new UsageError(chain, 'there is no node to go by, such as 127.0.0.1/node0')
  }
  if (!isLoopback(host) || all.some((one) => isLoopback(one.host))) return model
  const hosts = [...new Set(all.map((one) => one.host))].join(', ')
  throw new UsageError('--host', `name the host of the new node; the others are on ${hosts}`)
}

const isDeployed = ({ name }: Neighbour): boolean => name.startsWith('node_')

function nextName(onHost: readonly Neighbour[]): string {
  const numbers = onHost.map((one, index) => (isDeployed(one) ? index : Number(one.name.slice(4))))
  return `node${1 + Math.max(-1, ...numbers)}`
}

/**
 * Lists the manual steps for a node on another host than the model. The command itself can start a node and add it to
 * its groups only if both nodes are on this machine.
 */
function stepsOfHost({ model, host, ports }: Draft): readonly string[] {
  if (isThisMachine(host)) {
    return isThisMachine(model.host) ? [] : [`open the port ${ports.p2p} to the other hosts`]
  }
  const copy = `copy the folder ${host} to that host`
  if (!isLoopback(model.host)) return [copy]
  return [copy, `replace ${model.host} in [p2p] of config.ini by an address that ${host} can reach`]
}

function urlOf({ rpc: { http } }: Neighbour['config']): string {
  const host = { '0.0.0.0': '127.0.0.1', '::': '::1' }[http.host] ?? http.host
  return `http://${endpointText(host, http.port)}`
}

const hasCompose = (folder: string): boolean => existsSync(join(folder, COMPOSE_FILE))

/**
 * Plans the new node's scripts. They are copies of the model's, which an operator may have edited. Where such copies
 * would not find the program, new scripts are generated.
 */
async function programsOf(draft: Draft, request: NewNodeRequest): Promise<readonly PlannedFile[]> {
  const { model, host, nodeId } = draft
  const isOwn = isDeployed(model)
  const home = isOwn ? model.folder : dirname(model.folder)
  const own = isOwn ? await startersOf(home, { nodeId, folders: undefined }, request) : []
  const fits =
    (host === model.host && !isOwn) || hasCompose(home) || existsSync(join(home, LAUNCHER))
  if (!fits) return [...own, ...nodeScripts(`${isOwn ? '.' : '..'}/${LAUNCHER}`)]
  const scripts = await scriptsIn(join(model.folder, 'scripts'))
  return [...own, ...(await scriptsIn(model.folder)), ...within('scripts', scripts)]
}

/** Plans the file through which a host's node scripts start bcos-ts: a Docker Compose file or the launcher script. */
async function startersOf(
  home: string,
  { nodeId, folders }: { readonly nodeId: string; readonly folders: readonly string[] | undefined },
  { command = [LAUNCHER] }: NewNodeRequest,
): Promise<readonly PlannedFile[]> {
  if (hasCompose(home)) return [dataFile(COMPOSE_FILE, composeText(nodeId, folders))]
  const file = join(home, LAUNCHER)
  const content = existsSync(file) ? await readBytes(file) : launcherScript(command)
  return [programFile(LAUNCHER, content)]
}

async function hostFilesOf(draft: Draft, request: NewNodeRequest): Promise<readonly PlannedFile[]> {
  const { model, name, nodeId } = draft
  const { chain, agency, days } = request
  const sdk = await issueFiles({ role: 'sdk', name: 'sdk', from: chain, agency, days })
  const starters = isDeployed(model)
    ? []
    : await startersOf(dirname(model.folder), { nodeId, folders: [name] }, request)
  return [...starters, ...hostScripts(), ...within('sdk', sdk.files)]
}

/** Plans certificates for the SDKs of the new node's agency, if the host has only those of other agencies. */
async function furtherSdkOf(
  { host, notes }: Draft,
  { chain, agency, days }: NewNodeRequest & { readonly agency: string },
): Promise<NewNode['sdk']> {
  const [first, folder] = [
    join(chain, host, 'sdk', 'sdk.crt'),
    `${host}/${furtherSdkFolder(agency)}`,
  ]
  if (!existsSync(first) || existsSync(join(chain, folder))) return undefined
  const [{ issuer }] = await readCertificates(first)
  const owner = issuer.commonName ?? agency
  if (owner === agency || !existsSync(join(chain, 'cert', owner))) return undefined
  notes.push(`The SDKs of ${agency} have their certificates in ${folder}.`)
  const { files } = await issueFiles({ role: 'sdk', name: 'sdk', from: chain, agency, days })
  return { folder, files }
}

async function scriptsIn(folder: string): Promise<readonly PlannedFile[]> {
  const names = existsSync(folder) ? await namesIn(folder) : []
  return Promise.all(
    names
      .filter((name) => name.endsWith('.sh'))
      .map(async (name) => {
        const file = join(folder, name)
        const isProgram = ((await stat(file)).mode & 0o100) !== 0
        return (isProgram ? programFile : dataFile)(name, await readBytes(file))
      }),
  )
}
