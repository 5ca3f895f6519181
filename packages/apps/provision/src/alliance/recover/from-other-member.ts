/**
 * Recovers an organisation's node from only its root key and another member's copy of the alliance log.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { RefusedError } from '@bcos-ts/alliance/internal'
import { fromHex, toHex } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { ecSigner, parseCertificate } from '@bcos-ts/crypto/internal/certificate'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { backUpNewKey } from '@bcos-ts/recovery'
import { writeMemberFile } from '@bcos-ts/shell/internal'
import { writeNetworkFiles } from '../agent/network-files.ts'
import { type OrganisationParts, placeOnThisMachine } from '../create/create-organisation.ts'
import { newAuthority, planOrganisation } from '../create/plan-organisation.ts'
import { writeMember } from '../encrypt/write-member.ts'
import { decryptNodeKey } from '../keys/key-copy.ts'
import { nameNextKey, prepareNodeKeys, restoreNodeKey, usePreparedKeys } from '../keys/next-node.ts'
import { openTokenKeys } from '../keys/token-keys.ts'
import { type AllianceSettings, filesOf, readSettings } from '../settings.ts'
import { connectorOf, type Membership, ORIGIN } from './ask-members.ts'
import { holdLostVotes, releaseVotes } from './held-votes.ts'

interface Request {
  readonly folder: string
  readonly root: { readonly keys: EcKeyPair; readonly text: string }
  /** The `HOST:PORT` of another member's reception port, where its agent accepts candidates. */
  readonly from: string
  /** If the folder must be created: the PKCS#11 address of the new node key in an HSM. */
  readonly nodeKey?: string | undefined
  /** If the folder must be created: the key manager with which it is encrypted. */
  readonly keyManager?: string | undefined
  readonly host?: string | undefined
  readonly ports?: string | undefined
  /** Node keys from a backup. They are the fallback if the alliance log has no encrypted copy of the node key. */
  readonly knownKeys?: readonly EcKeyPair[]
  /** True if the folder exists, but on another machine than the alliance log names. */
  readonly isMoved?: boolean
}

/**
 * Gives the organisation a working node key, and recreates its folder if that is lost too. Normally the node gets a new
 * key, and the result is `undefined`. If a stopped group cannot continue without the old key, restores that key and
 * resolves with it.
 */
export async function recoverFromMember(
  request: Request,
  parts: OrganisationParts,
): Promise<EcKeyPair | undefined> {
  const { folder, root } = request
  parts.onProgress('reading the log of the other member')
  const recovery = (await connectorOf(root.keys, parts))(request.from)
  try {
    const found = await recovery.read()
    const old = keyForStoppedGroups(found, request)
    if (old !== undefined) await recovery.assertOffline()
    const isNew = !existsSync(folder)
    if (isNew) await createFolder(request, found, parts)
    const settings = readSettings(folder)
    if (old === undefined) {
      parts.onProgress('announcing a new node')
      const { host, ports } = settings
      const nodeId = prepareNodeKeys(folder, settings)
      await backUpNewKey(folder, parts.clock)
      await recovery.replaceNode({
        nodeId,
        host: isNew || request.isMoved === true ? host : found.member.place.host,
        port: ports.p2p,
        reception: ports.reception,
      })
      usePreparedKeys(folder, settings)
      releaseVotes(folder)
    } else {
      restoreNodeKey(folder, old)
      holdLostVotes(folder, found)
    }
    const genesis = join(filesOf(folder).conf, 'group.1.genesis')
    if (!existsSync(genesis)) replaceFile(genesis, found.genesis)
    const { network, memory } = await recovery.read()
    writeNetworkFiles(folder, network, settings)
    writeMemberFile(folder, 'memory', `${JSON.stringify(memory)}\n`)
    return old
  } finally {
    recovery.close()
  }
}

/**
 * Returns the lost node key if a stopped group needs it, and throws if there is no copy. Returns `undefined` if every
 * group can replace the node without it.
 */
function keyForStoppedGroups(
  { stopped, keyCopy, member }: Membership,
  { root, knownKeys = [] }: Request,
): EcKeyPair | undefined {
  if (stopped.length === 0) return undefined
  const old =
    decryptNodeKey(keyCopy ?? '', root.keys) ??
    knownKeys.find(({ publicKey }) => toHex(publicKey) === member.place.nodeId)
  if (old !== undefined) return old
  throw new RefusedError(
    `${stopped.join(', ')} cannot make a block without the lost key, and the log has no copy of it; restore the key, or its token, from a backup`,
  )
}

async function createFolder(
  request: Request,
  { member, genesis, memory }: Membership,
  { command, clock }: OrganisationParts,
): Promise<void> {
  const { folder, root } = request
  const [name, nowMs, isGuomi] = [member.name, clock.nowMs(), root.keys.curve === 'sm2']
  const settings: AllianceSettings = {
    name,
    ...(await placeOnThisMachine(request)),
    isGuomi,
    origin: ORIGIN,
  }
  // Check the key's address first, so that a wrong one leaves no folder behind.
  openTokenKeys(request, settings)
  const certificate = parseCertificate(fromHex(member.authority))
  const own = { authority: { certificate, signer: ecSigner(root.keys) }, keyPem: root.text }
  const authorities = isGuomi
    ? { standard: newAuthority(name, 'secp256k1', nowMs), guomi: own }
    : { standard: own, guomi: undefined }
  const files = await planOrganisation({ settings, command, nowMs }, authorities)
  await writeMember(files, folder, { isGuomi, keyManager: request.keyManager })
  replaceFile(join(filesOf(folder).conf, 'group.1.genesis'), genesis)
  if (request.nodeKey !== undefined) nameNextKey(folder, request.nodeKey)
  writeMemberFile(folder, 'memory', `${JSON.stringify(memory)}\n`)
}
