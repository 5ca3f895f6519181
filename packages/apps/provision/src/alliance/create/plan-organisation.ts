/**
 * Plans the folder of an organisation: its authority, one node, files for SDKs, and the agent.
 * @module
 */
import {
  buildChainWithoutOwner,
  type ChainPlan,
  extensionsSection,
  settingsOfAllianceGroup,
} from '@bcos-ts/chain-builder/internal'
import {
  dataFile,
  type PlannedFile,
  programFile,
  secretFile,
  startMemberScript,
  within,
} from '@bcos-ts/chain-builder/internal/scripts'
import { fromUtf8Document, systemRandom, toHex } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import {
  type Authority,
  certificatesToPem,
  issueChainCa,
  issueLeaf,
} from '@bcos-ts/crypto/certificate'
import { type Curve, type EcKeyPair, generateNodeKey } from '@bcos-ts/crypto/key-file'
import { withCppGuard } from '@bcos-ts/node/internal'
import { extensionsOf, extensionsOfNewGroup } from '@bcos-ts/protocol/internal/groups'
import { MEMBER_FOLDER } from '@bcos-ts/shell/internal'
import { withTunnels } from '../agent/network-files.ts'
import { keyTextOf, type TokenKeys } from '../keys/token-keys.ts'
import { newViewingKeyFile } from '../keys/viewing-key.ts'
import { type AllianceSettings, withHistory } from '../settings.ts'
import { startAgentScript, stopAgentScript } from './agent-scripts.ts'

export interface OrganisationPlan extends TokenKeys {
  readonly settings: AllianceSettings
  /** Program and first arguments with which scripts call bcos-ts. */
  readonly command: readonly string[]
  readonly nowMs: number
}

/** An organisation's certificate authority. `keyPem` is set only if its private key is to be written to the folder. */
export interface OwnAuthority {
  readonly authority: Authority
  readonly keyPem?: string
}

/**
 * Plans all files of an organisation's folder. Creates new certificate authorities unless they are `given`, as for an
 * additional node or a recovery. A given authority's key is written only if it has `keyPem`.
 */
export async function planOrganisation(
  plan: OrganisationPlan,
  given?: { readonly standard: OwnAuthority; readonly guomi: OwnAuthority | undefined },
): Promise<readonly PlannedFile[]> {
  const { settings, command, nowMs, nodeKey } = plan
  const { host, ports, isGuomi, origin, protection } = settings
  const { standard, guomi } = given ?? newAuthorities(plan)
  const chain = await buildChainWithoutOwner({
    hosts: [{ host, count: 1, agency: 'agency', groups: [1] }],
    ports,
    command,
    nowMs,
    isGuomi,
    isIpv6: host.includes(':'),
    // Use no intermediate agency: the organisation's authority signs its nodes directly, and counts as their agency.
    hasAgencies: false,
    chainCa: { authority: standard.authority },
    ...(guomi && { guomiChainCa: { authority: guomi.authority } }),
    // Listen only on the given loopback address, so that organisations on 127.0.0.2, 127.0.0.3, … stay separate.
    ...(host.startsWith('127.') && { listenAddress: host }),
  })
  const { authority } = guomi ?? standard
  const files = nodeKey === undefined ? chain.files : withNodeKey(chain, nodeKey, authority, nowMs)
  const { key } = authority.certificate
  const self =
    key.kind === 'ec' ? toHex((isGuomi ? guomiSuite : standardSuite).address(key.publicKey)) : ''
  const section =
    origin.kind === 'founder' ? sectionOfFounder(origin, protection === 'closed', self) : ''
  const own = files.map(({ path, content, mode }) => {
    if (path === `${host}/${MEMBER_FOLDER.startAll.path}`)
      return programFile(MEMBER_FOLDER.startAll.path, startMemberScript())
    const whole = path.endsWith('.genesis')
      ? withCppGuard(textOf(content) + section)
      : withSettings(path, content)
    return { path: path.replace(`${host}/`, ''), content: whole, mode }
  })
  return [
    // A candidate receives the genesis file when it is admitted.
    ...own.filter(({ path }) => origin.kind === 'founder' || !path.endsWith('.genesis')),
    ...keyFile(MEMBER_FOLDER.rootKey.path, standard),
    ...keyFile(MEMBER_FOLDER.guomiRootKey.path, guomi),
    ...(given === undefined ? [newViewingKeyFile()] : []),
    ...within(MEMBER_FOLDER.agent.path, [
      dataFile('settings.json', `${JSON.stringify(settings, undefined, 2)}\n`),
      programFile('start.sh', startAgentScript()),
      programFile('stop.sh', stopAgentScript()),
    ]),
  ]
}

/** Builds the section `[extensions]` for the genesis file of group 1, in which the founder is the only sealer. */
function sectionOfFounder(
  {
    approvals,
    ethereumChainId,
  }: Extract<OrganisationPlan['settings']['origin'], { kind: 'founder' }>,
  isClosed: boolean,
  self: string,
): string {
  const group = { closed: isClosed ? { approvals, members: [self] } : undefined, ethereumChainId }
  return extensionsSection(
    extensionsOfNewGroup(extensionsOf(group)),
    settingsOfAllianceGroup(group),
  )
}

function withSettings(path: string, content: PlannedFile['content']): PlannedFile['content'] {
  if (path.endsWith('config.ini')) return withTunnels(textOf(content))
  return path.endsWith('group.1.ini') ? withHistory(textOf(content)) : content
}

function newAuthorities({ settings: { name, isGuomi }, nowMs, organisationKey }: OrganisationPlan) {
  return {
    standard: newAuthority(name, 'secp256k1', nowMs, isGuomi ? undefined : organisationKey),
    guomi: isGuomi ? newAuthority(name, 'sm2', nowMs, organisationKey) : undefined,
  }
}

/**
 * Returns the files of a one-node chain with `keys` in place of the generated node key. Its certificate and node id
 * change too.
 */
function withNodeKey(
  { files, nodes }: ChainPlan,
  keys: EcKeyPair,
  authority: Authority,
  fromMs: number,
): readonly PlannedFile[] {
  const stem = keys.curve === 'sm2' ? 'conf/gmnode' : 'conf/node'
  const leaf = issueLeaf({ name: 'node0', role: 'node' }, keys, authority, { fromMs })
  const contentOf = ({ path, content }: PlannedFile): string => {
    if (path.endsWith(`${stem}.key`)) return keyTextOf(keys)
    if (path.endsWith(`${stem}.crt`)) return certificatesToPem(leaf, authority.certificate)
    return textOf(content).replaceAll(nodes[0]!.nodeId, toHex(keys.publicKey))
  }
  return files.map((file) => ({ path: file.path, mode: file.mode, content: contentOf(file) }))
}

function keyFile(path: string, own: OwnAuthority | undefined): readonly PlannedFile[] {
  return own?.keyPem === undefined ? [] : [secretFile(path, own.keyPem)]
}

export function textOf(content: PlannedFile['content']): string {
  return typeof content === 'string' ? content : fromUtf8Document(content)
}

export function newAuthority(
  name: string,
  curve: Curve,
  fromMs: number,
  keys: EcKeyPair = generateNodeKey(curve, systemRandom),
): OwnAuthority {
  return {
    authority: issueChainCa(name, keys, { fromMs }),
    keyPem: keyTextOf(keys),
  }
}
