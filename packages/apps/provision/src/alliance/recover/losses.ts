/**
 * Finds out what an organisation has lost, from its folder, its backup and the other members. It changes nothing.
 * @module
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { endpointOf, RefusedError } from '@bcos-ts/alliance/internal'
import type { AgentMemory } from '@bcos-ts/alliance/internal/agent'
import { isBcosError, toHex } from '@bcos-ts/common'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { readNodeFiles } from '@bcos-ts/node'
import {
  clientOfRunning,
  findLostFiles,
  isNodeKey,
  type LostFile,
  newestTextIn,
  type OpenBackup,
  textIn,
  unlockWithBackup,
} from '@bcos-ts/recovery/internal'
import { MEMBER_FOLDER, memberPath, UsageError } from '@bcos-ts/shell/internal'
import { readSecretText } from '@bcos-ts/shell/internal/secrets'
import { urlOfNode } from '../../url-of-node.ts'
import type { OrganisationParts } from '../create/create-organisation.ts'
import { preparedNodeId } from '../keys/next-node.ts'
import { openCredentials } from '../keys/node-credentials.ts'
import { rootFileOf } from '../keys/root-key.ts'
import { type AllianceSettings, filesOf } from '../settings.ts'
import { askMembers, type MembersAnswer } from './ask-members.ts'
import { parseKnownMembers, readKnownMembers } from './known-members.ts'

/** The marker file of an unfinished recovery. It exists until the node has a key and its roles again. */
export const unfinishedFileOf = (folder: string): string => memberPath(folder, 'unfinishedRecovery')

export interface Losses {
  readonly settings: AllianceSettings
  /** The text of `config.ini`. */
  readonly config: string
  readonly root: { readonly keys: EcKeyPair; readonly text: string }
  readonly isMachineLost: boolean
  readonly files: readonly LostFile[]
  /** Whether the node's key file is lost, or outdated because the alliance log names a newer node. */
  readonly isNodeKeyLost: boolean
  readonly isFormerMember: boolean
  /** Whether an agent has ever saved the list of other members, even an empty one. */
  readonly knowsMembers: boolean
  /** The addresses of the members that were asked. */
  readonly asked: readonly string[]
  readonly members: MembersAnswer | undefined
}

interface Request {
  readonly folder: string
  readonly from?: string | undefined
}

/**
 * Compares the folder with the backup, and asks the other members. Throws `CLI_USAGE` if the folder belongs to another
 * organisation, and `ALLIANCE_REFUSED` if the node is running elsewhere.
 */
export async function findLosses(
  backup: OpenBackup,
  { folder, from }: Request,
  parts: OrganisationParts,
): Promise<Losses> {
  await unlockWithBackup(folder, backup)
  const files = findLostFiles(folder, backup)
  const present = async (path: string): Promise<string | undefined> =>
    files.some(({ entry }) => entry.path === path) || !existsSync(join(folder, path))
      ? textIn(backup, path)
      : readSecretText(join(folder, path))
  const needed = async (path: string): Promise<string> => {
    const text = await present(path)
    if (text !== undefined) return text
    throw new UsageError(
      path,
      'neither the folder nor the backup has an intact copy; use another backup, or "bcos-ts alliance recover" with the root key',
    )
  }
  const isGuomi = backup.keys.file.suite === 'guomi'
  await assertOwnFolder(folder, backup, rootFileOf('.', { isGuomi }, 'crt'), files)
  const settings: AllianceSettings = JSON.parse(await needed(MEMBER_FOLDER.settings.path))
  const memory: AgentMemory = JSON.parse((await present(MEMBER_FOLDER.memory.path)) ?? '{}')
  const text = await needed(rootFileOf('.', settings, 'key'))
  const root = { keys: openPrivateKey(text), text }
  const isFormerMember = memory.isMember === false
  const known = [
    readKnownMembers(folder),
    parseKnownMembers(await newestTextIn(backup, MEMBER_FOLDER.knownMembers.path)),
  ]
  const all = [...new Set(known.flatMap(({ addresses }) => addresses))]
  const asked = isFormerMember ? [] : from === undefined ? all : [from]
  const members = await askMembers(asked, root.keys, parts)
  const isMachineLost = !existsSync(filesOf(folder).node) && !existsSync(filesOf(folder).settings)
  if (!(await isRunningHere(folder))) await members?.assertOffline()
  if (isMachineLost && members === undefined) await assertAgentGone(settings, root.keys, parts)
  const isNodeKeyLost =
    files.some(({ entry }) => isNodeKey(entry.path) && entry.path.endsWith('.key')) ||
    (await isKeyUnusable(folder, settings, members))
  return {
    settings,
    config: await needed(MEMBER_FOLDER.config.path),
    root,
    isMachineLost,
    files,
    isNodeKeyLost,
    isFormerMember,
    knowsMembers: known.some(({ entries }) => entries > 0),
    asked,
    members,
  }
}

async function assertOwnFolder(
  folder: string,
  backup: OpenBackup,
  certificate: string,
  lost: readonly LostFile[],
): Promise<void> {
  const names = existsSync(folder)
    ? readdirSync(folder).filter((name) => !/^\.|^lost\+found$/.test(name))
    : []
  const isOther =
    names.length > 0 &&
    !backup.index.files.some(({ path }) => names.includes(path.split('/')[0] ?? '')) &&
    !names.includes(MEMBER_FOLDER.webConsole.path)
  const file = join(folder, certificate)
  const isIntact = existsSync(file) && !lost.some(({ entry }) => entry.path === certificate)
  const own = isIntact ? await textIn(backup, certificate) : undefined
  // A differing certificate may only be damaged. It means another organisation only if the root key differs too, or is
  // missing.
  const isKeyOther =
    !existsSync(file.replace(/crt$/, 'key')) ||
    lost.some(({ entry }) => entry.path === certificate.replace(/crt$/, 'key'))
  if (isOther || (own !== undefined && own !== readFileSync(file, 'utf8') && isKeyOther))
    throw new UsageError(
      folder,
      `this is not the folder of ${backup.keys.file.name} with this recovery file; name another one with --folder`,
    )
}

/**
 * Whether the node is running on this machine. Also checks its process id, because a node with damaged files can still
 * be running.
 */
async function isRunningHere(folder: string): Promise<boolean> {
  try {
    const files = readNodeFiles(filesOf(folder).config)
    if ((await clientOfRunning(files, urlOfNode(files))) !== undefined) return true
  } catch (error) {
    if (!isBcosError(error)) throw error
  }
  try {
    const pid = Number(readFileSync(join(filesOf(folder).node, 'node.pid'), 'utf8'))
    return pid > 0 && process.kill(pid, 0)
  } catch {
    return false
  }
}

/**
 * Throws if this organisation's agent still answers at its old address. If no other member is reachable, this is the
 * only way to detect that the old machine is still running.
 */
async function assertAgentGone(
  { host, ports }: AllianceSettings,
  keys: EcKeyPair,
  parts: OrganisationParts,
): Promise<void> {
  const address = endpointOf({ host, port: ports.reception })
  const answer = await askMembers([address], keys, parts).catch((error: unknown) => {
    // Treat a refusal as "gone", because another organisation may have this address by now.
    if (!isBcosError(error)) throw error
    return undefined
  })
  if (answer !== undefined)
    throw new RefusedError(
      `this organisation is online at ${address}, and a second node would vote with its key; stop it, and try again`,
    )
}

/** Whether the node key is damaged, or does not match the node id that the alliance log (or else the id file) names. */
async function isKeyUnusable(
  folder: string,
  settings: AllianceSettings,
  members: MembersAnswer | undefined,
): Promise<boolean> {
  const idFile = join(filesOf(folder).conf, settings.isGuomi ? 'gmnode.nodeid' : 'node.nodeid')
  try {
    const nodeId = toHex(openPrivateKey((await openCredentials(folder, settings)).key).publicKey)
    const wanted =
      members?.found.member.place.nodeId ??
      (existsSync(idFile) ? readFileSync(idFile, 'utf8').trim() : nodeId)
    return wanted !== nodeId && wanted !== preparedNodeId(folder, settings)
  } catch (error) {
    // Only a damaged key counts. Other failures concern files that will be restored, or the key manager.
    return isBcosError(error) && /^CRYPTO_(?!KEY_MODULE)|^NODE_KEY_ENCRYPTED$/.test(error.code)
  }
}
