/**
 * Gives an organisation a node again, from its root key and the log of another member.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { RefusedError } from '@bcos-ts/alliance'
import { fromHex, toHex } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { ecSigner, parseCertificate } from '@bcos-ts/crypto/certificate'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { backUpNewKey } from '@bcos-ts/recovery'
import { writeMemberFile } from '@bcos-ts/shell/internal'
import { writeChain } from '../../build-chain/write-chain.ts'
import { writeNetworkFiles } from '../agent/network-files.ts'
import { type OrganisationParts, placeOnThisMachine } from '../create/create-organisation.ts'
import { newAuthority, planOrganisation } from '../create/plan-organisation.ts'
import { decryptNodeKey } from '../keys/key-copy.ts'
import { nameNextKey, prepareNodeKeys, restoreNodeKey, usePreparedKeys } from '../keys/next-node.ts'
import { openTokenKeys } from '../keys/token-keys.ts'
import { type AllianceSettings, filesOf, readSettings } from '../settings.ts'
import { connectorOf, type Membership, ORIGIN } from './ask-members.ts'
import { holdLostVotes, releaseVotes } from './held-votes.ts'

interface Request {
  readonly folder: string
  readonly root: { readonly keys: EcKeyPair; readonly text: string }
  /** `HOST:PORT` at which another member accepts candidates. */
  readonly from: string
  /** For a new folder: the address of its key in a token. */
  readonly nodeKey?: string | undefined
  readonly host?: string | undefined
  readonly ports?: string | undefined
  /** Keys from a backup. One of them serves if the log has no copy of the key of the node. */
  readonly knownKeys?: readonly EcKeyPair[]
  /** The folder exists, but on another machine than the log says. */
  readonly isMoved?: boolean
}

/** Creates the folder if it is lost too. Resolves with the old key if a stopped group needs it; otherwise the node has a new one. */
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

/** Returns `undefined` if every group can replace the node without its old key. */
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
  // A wrong address must leave no folder behind.
  openTokenKeys(request, settings)
  const certificate = parseCertificate(fromHex(member.authority))
  const own = { authority: { certificate, signer: ecSigner(root.keys) }, keyPem: root.text }
  const authorities = isGuomi
    ? { standard: newAuthority(name, 'secp256k1', nowMs), guomi: own }
    : { standard: own, guomi: undefined }
  await writeChain(
    { files: await planOrganisation({ settings, command, nowMs }, authorities) },
    folder,
  )
  replaceFile(join(filesOf(folder).conf, 'group.1.genesis'), genesis)
  if (request.nodeKey !== undefined) nameNextKey(folder, request.nodeKey)
  writeMemberFile(folder, 'memory', `${JSON.stringify(memory)}\n`)
}
