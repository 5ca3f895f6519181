/**
 * Adds a node to an existing member. The additional node's folder looks like the organisation's, but has no root key.
 * @module
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { endpointOf, isHost, type MemberView, nodeDigest } from '@bcos-ts/alliance/internal'
import type { AgentMemory } from '@bcos-ts/alliance/internal/agent'
import { readGivenAuthority, startScript } from '@bcos-ts/chain-builder/internal'
import { isThisMachine } from '@bcos-ts/chain-builder/internal/neighbours'
import { isBcosError, toHex } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { readNodeFiles } from '@bcos-ts/node'
import { openNodeFolder } from '@bcos-ts/node/internal'
import { MEMBER_FOLDER, OutputExistsError, UsageError } from '@bcos-ts/shell/internal'
import { writeNetworkFiles } from '../agent/network-files.ts'
import { closePorts, hasClosedPorts } from '../close-ports.ts'
import { connectAgent } from '../connect-agent.ts'
import { writeMember } from '../encrypt/write-member.ts'
import { openTokenKeys } from '../keys/token-keys.ts'
import { type AllianceSettings, filesOf, readJson, readSettings } from '../settings.ts'
import { choosePorts, parseAlliancePorts, USUAL_PORTS } from './choose-ports.ts'
import type { OrganisationParts } from './create-organisation.ts'
import { planOrganisation } from './plan-organisation.ts'

/** The options for an additional node of the organisation in `folder`. */
export interface FurtherNodeRequest {
  readonly folder: string
  /** Folder to create. Default: beside that of the organisation, such as `alliance-2`. */
  readonly output?: string | undefined
  /** The additional node's address. By default, that of the first node. */
  readonly host?: string | undefined
  readonly ports?: string | undefined
  /** Whether the node is a standby, which takes over sealing when the first node fails. */
  readonly isStandby?: boolean | undefined
  /** The PKCS#11 address of the node's key in an HSM. By default, a new key file is created. */
  readonly nodeKey?: string | undefined
  /** Whether to start the node. Applies only if it is on this machine. */
  readonly start: boolean
}

/** An additional node that has been created and announced to the alliance. */
export interface AddedNode {
  readonly folder: string
  readonly nodeId: string
  readonly settings: AllianceSettings
  readonly isStarted: boolean
  /** `HOST:PORT` of the key manager, if the node is encrypted. */
  readonly keyManager?: string | undefined
}

/**
 * Creates the folder of an additional node, and announces the node to the alliance. It is encrypted if the first node
 * is. Removes the folder if the node is refused. Throws `CLI_…`, `ALLIANCE_…` and `NODE_KEY_MANAGER`.
 */
export async function addFurtherNode(
  request: FurtherNodeRequest,
  { command, clock, onProgress }: OrganisationParts,
): Promise<AddedNode> {
  const { folder } = request
  const { output, title, own, isHere, place } = await planSite(request)
  const first = readSettings(folder)
  const { name, isGuomi } = first
  // A placeholder: settings need an origin, but this node's agent starts as a member and never reads it.
  const origin = { kind: 'founder', title, approvals: 'majority' } as const
  const settings = { name, ...place, isLocalHost: false, isGuomi, origin, furtherNodeOf: own.id }
  onProgress('creating keys and certificates')
  const authorities = {
    standard: await readGivenAuthority(join(folder, 'cert'), 'secp256k1'),
    guomi: isGuomi ? await readGivenAuthority(join(folder, 'gmcert'), 'sm2') : undefined,
  }
  const files = await planOrganisation(
    { settings, command, nowMs: clock.nowMs(), ...openTokenKeys(request, first) },
    {
      standard: { authority: authorities.standard.authority },
      guomi: authorities.guomi && { authority: authorities.guomi.authority },
    },
  )
  const suite = isGuomi ? guomiSuite : standardSuite
  const { encryption } = readNodeFiles(filesOf(folder).config).config
  const keyManager = encryption && endpointOf(encryption.keyManager)
  await writeMember(files, output, { isGuomi, keyManager })
  if (hasClosedPorts(folder)) closePorts(output)
  const keys = openPrivateKey((await openNodeFolder(filesOf(output).config)).files.node.key)
  const nodeId = toHex(keys.publicKey)
  try {
    copyMembership(folder, output, settings)
    onProgress('announcing the node')
    const proof = toHex(suite.sign(nodeDigest(own.id, suite), keys))
    await connectAgent(folder).addNode({
      nodeId,
      host: place.host,
      port: place.ports.p2p,
      proof,
      isStandby: request.isStandby,
    })
  } catch (error) {
    // Keep the folder if the announcement is only queued, because it can still take effect.
    if (!isBcosError(error, 'ALLIANCE_WAITING')) rmSync(output, { recursive: true, force: true })
    throw error
  }
  const isStarted = isHere && request.start
  if (isStarted) {
    onProgress('starting the node and its agent')
    startScript(filesOf(output).startAll)
  }
  return { folder: output, nodeId, settings, isStarted, keyManager }
}

interface Site {
  readonly output: string
  readonly title: string
  readonly own: MemberView
  readonly firstHost: string
  readonly isHere: boolean
  readonly place: Pick<AllianceSettings, 'host' | 'ports'>
}

/**
 * Chooses the folder, host and ports for a member's additional node or twin. Throws `CLI_…` and `ALLIANCE_NO_AGENT`.
 */
export async function planSite(request: FurtherNodeRequest): Promise<Site> {
  const { folder, output = freeName(folder) } = request
  const first = readSettings(folder)
  if (first.furtherNodeOf !== undefined) {
    throw new UsageError(folder, 'this is a further node; name the folder of the first one')
  }
  if (existsSync(output)) throw new OutputExistsError(output, '--output')
  const { title, members, phase } = await connectAgent(folder).view()
  const own = members.find(({ isSelf }) => isSelf)
  if (phase === 'member' && members.length === 0)
    throw new UsageError(
      folder,
      'the agent has not read the log yet; start the node, and repeat this',
    )
  if (own === undefined) throw new UsageError(folder, 'this organisation is not a member')
  const firstHost = own.endpoint.replaceAll(/^\[|\]?:\d+$/g, '')
  const { isHere, ...place } = await placeOf(request, firstHost)
  return { output, title, own, firstHost, isHere, place }
}

async function placeOf({ host: given, ports }: FurtherNodeRequest, firstHost: string) {
  const host = given ?? firstHost
  if (!isHost(host)) throw new UsageError('--host', `"${host}" is not a host name or IP address`)
  const isHere = host === firstHost || isThisMachine(host)
  if (ports !== undefined) return { host, isHere, ports: parseAlliancePorts(ports) }
  return { host, isHere, ports: isHere ? await choosePorts(host) : USUAL_PORTS }
}

function freeName(folder: string): string {
  const plain = /^\.*\/*$|\/\.+\/*$/.test(folder) ? resolve(folder) : folder.replace(/\/+$/, '')
  let number = 2
  while (existsSync(`${plain}-${number}`)) number++
  return `${plain}-${number}`
}

/**
 * Copies to a new node what it needs until it has fetched the alliance log: the genesis file, and the members'
 * authorities and addresses.
 */
function copyMembership(from: string, to: string, settings: AllianceSettings): void {
  const [source, target] = [filesOf(from), filesOf(to)]
  const genesis = 'group.1.genesis'
  replaceFile(join(target.conf, genesis), readFileSync(join(source.conf, genesis)))
  const { log } = readJson<AgentMemory>(source.memory)
  replaceFile(
    target.memory,
    `${JSON.stringify({ log, isMember: true })}\n`,
    MEMBER_FOLDER.memory.mode,
  )
  const { config, node } = readNodeFiles(source.config)
  const authorities = certificatesFromPem(node.ca).map(({ der }) => toHex(der))
  const plan = {
    authorities,
    nodeIds: config.allowed,
    revokedIds: config.denied,
    peers: config.p2p.peers,
  }
  writeNetworkFiles(to, plan, settings)
}
