import { certificatesToPem } from '@bcos-ts/crypto/certificate'
import { settingsText, type StorageType } from '@bcos-ts/node/internal'
import {
  anchorFile,
  channelTrustFiles,
  filePrefix,
  opensslFiles,
  serialText,
} from './authority-files.ts'
import type { ChannelAuthority, ChannelIdentity, Identity, Pki } from './pki.ts'
import type { NodePlace } from './places.ts'
import { dataFile, type PlannedFile, secretFile, within } from './planned-file.ts'
import { nodeScripts } from './scripts.ts'

/** RSA key and certificate of a node or SDK. */
export interface ChannelSet {
  readonly authority: ChannelAuthority
  readonly identity: ChannelIdentity
}

/** The two SM2 identities that national TLS needs: one for signing and one for encryption. */
export interface GuomiPair {
  readonly pki: Pki
  readonly signing: Identity
  readonly encryption: Identity
}

/** All keys and certificates of a node or an SDK. */
export interface Credentials {
  readonly pki: Pki
  readonly identity: Identity
  readonly guomi: GuomiPair | undefined
  readonly channel: ChannelSet | undefined
}

/** Content of a node folder other than its keys. */
export interface NodeContents {
  readonly storage: StorageType
  readonly hasCppMembers?: boolean
  readonly place: NodePlace
  readonly configIni: string
  /** Text of `group.N.genesis` by group. */
  readonly genesis: ReadonlyMap<number, string>
  /** The path of the launcher script, relative to the node's folder. `undefined` for a node in a container. */
  readonly launcher: string | undefined
}

/** The node's id: its SM2 public key on a chain with national cryptography, and otherwise its secp256k1 key. */
export function nodeIdOf({ identity, guomi }: Credentials): string {
  return (guomi?.signing ?? identity).nodeId
}

/**
 * The default name of a group's database on a server. It differs for each node and group, because they cannot share
 * one.
 */
export function databaseName(nodeId: string, groupId: number): string {
  return `node_${nodeId.slice(0, 8)}_group${groupId}`
}

/** All files of a node's folder (protocol/files §9). */
export function nodeFiles(
  contents: NodeContents,
  credentials: Credentials,
): readonly PlannedFile[] {
  const { configIni, genesis, launcher, storage } = contents
  // Name the database only for MongoDB, which needs no user name, so that such a chain starts without edits.
  const databaseOf = (groupId: number): string =>
    storage === 'mongodb' ? databaseName(nodeIdOf(credentials), groupId) : ''
  const groups = [...genesis].flatMap(([groupId, text]) => [
    dataFile(`group.${groupId}.genesis`, text),
    dataFile(
      `group.${groupId}.ini`,
      settingsText(storage, databaseOf(groupId), contents.hasCppMembers),
    ),
  ])
  return [
    dataFile('config.ini', configIni),
    ...nodeScripts(launcher),
    ...within('conf', [...nodeKeyFiles(credentials), ...groups]),
  ]
}

/**
 * Plans the keys and certificates in a node's `conf/`. With national cryptography, the secp256k1 files go into
 * `origin_cert`.
 */
export function nodeKeyFiles(credentials: Credentials): readonly PlannedFile[] {
  const { pki, identity, guomi, channel } = credentials
  const standard = [
    ...leafFiles(pki, identity, 'node'),
    dataFile('node.nodeid', `${identity.nodeId}\n`),
  ]
  const channelFiles = channel === undefined ? [] : rsaFiles(channel, 'node')
  return [
    ...(guomi === undefined ? standard : within('origin_cert', standard)),
    ...(guomi === undefined ? opensslFiles(pki) : guomiNodeFiles(guomi)),
    ...within('channel_cert', channelFiles),
  ]
}

function guomiNodeFiles(pair: GuomiPair): readonly PlannedFile[] {
  const { signing } = pair
  return [
    ...guomiFiles(pair, 'node'),
    dataFile('gmnode.nodeid', `${signing.nodeId}\n`),
    dataFile('gmnode.serial', serialText(signing.certificate.serialNumber)),
  ]
}

/** The name of the SDK folder of an agency that shares a host, and whose node is not the first there. */
export function furtherSdkFolder(agency: string): string {
  return `sdk-${agency}`
}

/** Plans the folder `sdk/`, with the keys and certificates for applications (protocol/channel §4). */
export function sdkFiles({ pki, identity, guomi, channel }: Credentials): readonly PlannedFile[] {
  const own =
    channel === undefined
      ? [...leafFiles(pki, identity, 'sdk'), dataFile('sdk.publickey', `${identity.nodeId}\n`)]
      : rsaFiles(channel, 'sdk')
  if (guomi === undefined) return own
  const guomiOwn = [
    ...guomiFiles(guomi, 'sdk'),
    dataFile('gmsdk.publickey', `${guomi.signing.nodeId}\n`),
  ]
  return [...own, ...within('gm', guomiOwn)]
}

function leafFiles(pki: Pki, identity: Identity, name: string): readonly PlannedFile[] {
  const prefix = filePrefix(pki)
  return [
    anchorFile(pki, `${prefix}ca.crt`),
    dataFile(`${prefix}${name}.crt`, identity.chainPem),
    secretFile(`${prefix}${name}.key`, identity.keyPem),
  ]
}

function guomiFiles(
  { pki, signing, encryption }: GuomiPair,
  name: 'node' | 'sdk',
): readonly PlannedFile[] {
  return [
    ...leafFiles(pki, signing, name),
    dataFile(`gmen${name}.crt`, certificatesToPem(encryption.certificate)),
    secretFile(`gmen${name}.key`, encryption.keyPem),
  ]
}

function rsaFiles(
  { authority, identity }: ChannelSet,
  name: 'node' | 'sdk',
): readonly PlannedFile[] {
  return [
    ...channelTrustFiles(authority, name),
    dataFile(`${name}.crt`, identity.certificatePem),
    secretFile(`${name}.key`, identity.keyPem),
  ]
}
