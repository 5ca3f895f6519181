/**
 * Plans a complete chain: all files and their content. Does not access the disk.
 * @module
 */
import { genesisText, withCppGuard } from '@bcos-ts/node/internal'
import type { Address } from '@bcos-ts/protocol'
import { type Authorities, makeAuthorities, makeCredentials } from './authorities.ts'
import { authorityFiles, channelAuthorityFiles, opensslFiles } from './authority-files.ts'
import { COMPOSE_FILE, composeText } from './containers.ts'
import { sectionOfChain } from './extensions.ts'
import { type Credentials, furtherSdkFolder, nodeFiles, nodeIdOf, sdkFiles } from './node-files.ts'
import { nodeIni } from './node-ini.ts'
import { type ChainOptions, type ChainSettings, chainSettings } from './options.ts'
import { planOwner } from './owner.ts'
import { type NodePlace, placeNodes } from './places.ts'
import { dataFile, type PlannedFile, programFile, secretFile, within } from './planned-file.ts'
import { hostScripts, LAUNCHER, launcherScript } from './scripts.ts'
import { tarGzip } from './tar.ts'

/** A node of a planned chain. */
export interface PlannedNode extends NodePlace {
  /** The node's public key, as 128 lower-case hexadecimal digits. */
  readonly nodeId: string
}

/** The files and nodes of a new chain, not yet written. */
export interface ChainPlan {
  /** All files to write. Folders are implied by their paths. */
  readonly files: readonly PlannedFile[]
  readonly nodes: readonly PlannedNode[]
  /** The account that administers the groups. A closed chain and one with C++ members have none. */
  readonly owner?: Address | undefined
}

/** A node of the new chain: its address and folder, and its keys. */
interface Member {
  readonly place: NodePlace
  readonly credentials: Credentials
}

/**
 * Creates keys and certificates, and plans the files of a chain like `build_chain.sh` (protocol/files §9). The result
 * is deterministic if `options` supplies the random source and the RSA keys. Throws `CLI_USAGE` or
 * `PROTOCOL_UNSUPPORTED_VERSION`.
 */
export async function buildChain(options: ChainOptions): Promise<ChainPlan> {
  return planChain(chainSettings(options), planOwner)
}

/** The same without an owner, for the folder of an organisation. Its alliance decides who administers its groups. */
export async function buildChainWithoutOwner(options: ChainOptions): Promise<ChainPlan> {
  return planChain(chainSettings(options), () => undefined)
}

async function planChain(settings: ChainSettings, ownerOf: typeof planOwner): Promise<ChainPlan> {
  const places = placeNodes(settings)
  const authorities = await makeAuthorities(places, settings)
  const members = await Promise.all(
    places.map(async (place) => ({
      place,
      credentials: await makeCredentials(authorities, place, 'node', settings),
    })),
  )
  const owner = ownerOf(settings)
  const hosts = await Promise.all(
    [...new Set(places.map(({ host }) => host))].map(async (host) =>
      hostFiles(host, {
        members,
        authorities,
        settings: { ...settings, ...(owner && { owner: owner.address }) },
      }),
    ),
  )
  return {
    files: [...authorityTree(authorities), ...(owner?.files ?? []), ...hosts.flat()],
    owner: owner?.address,
    nodes: members.map(plannedNode),
  }
}

function plannedNode({ place, credentials }: Member): PlannedNode {
  return { ...place, nodeId: nodeIdOf(credentials) }
}

function authorityTree({ standard, guomi, channel }: Authorities): readonly PlannedFile[] {
  return [
    ...opensslFiles(standard),
    ...authorityFiles(standard),
    ...[...channel].flatMap(([name, authority]) => channelAuthorityFiles(name, authority)),
    ...(guomi === undefined ? [] : authorityFiles(guomi)),
  ]
}

/** Plans the folder of one host, with its nodes, scripts and SDK files, and its archive if one is wanted. */
async function hostFiles(
  host: string,
  chain: {
    readonly members: readonly Member[]
    readonly authorities: Authorities
    readonly settings: ChainSettings
  },
): Promise<readonly PlannedFile[]> {
  const { members, authorities, settings } = chain
  const here = members.filter(({ place }) => place.host === host)
  const sdks = new Map<string, readonly PlannedFile[]>()
  for (const agency of new Set(here.map(({ place }) => place.agency))) {
    const credentials = await makeCredentials(authorities, { name: 'sdk', agency }, 'sdk', settings)
    sdks.set(agency, sdkFiles(credentials))
  }
  // The file through which the scripts of these nodes start bcos-ts: a Compose file or the launcher.
  const starter = ([first]: readonly Member[], folders?: readonly string[]): PlannedFile =>
    settings.hasContainers && first !== undefined
      ? dataFile(COMPOSE_FILE, composeText(nodeIdOf(first.credentials), folders))
      : programFile(LAUNCHER, launcherScript(settings.command))
  const names = here.map(({ place }) => place.name)
  const shared = [
    ...(settings.isDeployment ? [] : [starter(here, names)]),
    ...hostScripts(),
    ...[...sdks].flatMap(([agency, sdk], at) =>
      within(at === 0 ? 'sdk' : furtherSdkFolder(agency), sdk),
    ),
  ]
  const nodes = here.flatMap((member) =>
    within(member.place.folder, [
      ...memberFiles(member, members, settings),
      ...(settings.isDeployment ? [starter([member])] : []),
      ...(settings.copiesSdk ? within('sdk', sdks.get(member.place.agency) ?? []) : []),
    ]),
  )
  const files = [...within(host, shared), ...nodes]
  if (!settings.hasArchives && !settings.isDeployment) return files
  // Make the archive readable only by its owner, because it contains the host's private keys.
  return [...files, secretFile(`${host}.tar.gz`, await tarGzip(files, settings.nowMs))]
}

function memberFiles(
  { place, credentials }: Member,
  members: readonly Member[],
  settings: ChainSettings,
): readonly PlannedFile[] {
  const genesis = place.groups.map((groupId): [number, string] => {
    const isSealer = (member: Member): boolean => member.place.groups.includes(groupId)
    const sealers = members.filter(isSealer).map((member) => nodeIdOf(member.credentials))
    const owners = settings.closedGroupMembers?.filter((_, index) => isSealer(members[index]!))
    const text = genesisText({
      groupId,
      sealers,
      consensus: settings.consensus,
      timestamp: BigInt(settings.nowMs),
      isFreeStorage: settings.isFreeStorage,
      owner: settings.owner,
    })
    return [groupId, withCppGuard(text + sectionOfChain(settings, groupId, owners))]
  })
  const all = members.map((member) => member.place)
  const contents = {
    place,
    configIni: nodeIni(place, all, settings),
    genesis: new Map(genesis),
    storage: settings.storage,
    hasCppMembers: settings.hasCppMembers,
    launcher: settings.hasContainers
      ? undefined
      : `${settings.isDeployment ? '.' : '..'}/${LAUNCHER}`,
  }
  return nodeFiles(contents, credentials)
}
