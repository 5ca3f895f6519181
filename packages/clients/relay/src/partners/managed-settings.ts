/**
 * The settings and keys of a member's managed relay, which runs whenever the member does. They are stored in the
 * member's folder.
 * @module
 */
import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { toHex, utf8 } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import { memberPath, readBytes, UsageError } from '@bcos-ts/shell/internal'
import type { RelayInit } from '../relay.ts'
import { ethereumChainsIn, readRelayFile, relayChainsIn } from '../settings/relay-file.ts'
import { type Member, writePrivate } from './member.ts'
import { Partner, partnerFile, partnerNames } from './partner.ts'

/**
 * Lists the settings files of the relay that runs together with a member: the member's copy of a `relay.json`, and one
 * file for each partner. Files that do not name at least two chains are left out.
 */
export async function managedRelayFiles(folder: string): Promise<readonly string[]> {
  const files: string[] = []
  const ofPartners = partnerNames(folder).map((name) => partnerFile(folder, name))
  for (const file of [memberPath(folder, 'relayChains'), ...ofPartners]) {
    // Keep an unreadable file in the list, so that the caller reports it.
    if (await hasTwoChains(file).catch(() => true)) files.push(file)
  }
  return files
}

async function hasTwoChains(file: string): Promise<boolean> {
  const { chains = [], ethereumChains = [] } = (await readRelayFile(file)) ?? {}
  return chains.length + ethereumChains.length > 1
}

/**
 * Opens the chains in each settings file of the relay that runs together with a member. A file that cannot be opened is
 * passed to `onProblem`, and does not stop the others.
 */
export async function openManagedRelays(
  member: Member,
  onProblem: (file: string, error: unknown) => void,
): Promise<readonly RelayInit[]> {
  const relays: RelayInit[] = []
  for (const file of await managedRelayFiles(member.folder)) {
    try {
      const name = partnerNames(member.folder).find(
        (one) => partnerFile(member.folder, one) === file,
      )
      if (name !== undefined) await Partner.followNode(member, name)
      relays.push({
        chains: await relayChainsIn(file),
        ethereumChains: await ethereumChainsIn(file),
      })
    } catch (error) {
      onProblem(file, error)
    }
  }
  return relays
}

/** Copies a `relay.json` with its keys and certificates into the folder of a member, and backs them up. */
export async function copyRelaySettings(member: Member, file: string): Promise<void> {
  const settings = await readRelayFile(file)
  if (settings === undefined) throw new UsageError('--file', `${file} does not exist`)
  const target = memberPath(member.folder, 'relayChains')
  const copy = async (path: string, ending: 'key' | 'crt'): Promise<string> =>
    relative(
      dirname(target),
      await saveKeyFile(member, await readBytes(resolve(dirname(file), path)), ending),
    )
  const copyAuthority = async ({ caFile }: { readonly caFile?: string | undefined }) =>
    caFile ? { caFile: await copy(caFile, 'crt') } : {}
  const chains = []
  for (const chain of settings.chains) {
    const relayAccount = await copy(chain.relayAccount ?? chain.account, 'key')
    // If the settings come from another member, the key file of their `account` is missing here. Use the relay's own key for
    // it instead.
    const hasAccount = existsSync(resolve(dirname(file), chain.account))
    const account = hasAccount ? await copy(chain.account, 'key') : relayAccount
    chains.push({ ...chain, ...(await copyAuthority(chain)), account, relayAccount })
  }
  const ethereumChains = []
  for (const chain of settings.ethereumChains ?? []) {
    const account = await copy(chain.account, 'key')
    ethereumChains.push({ ...chain, ...(await copyAuthority(chain)), account })
  }
  await writePrivate(target, `${JSON.stringify({ chains, ethereumChains }, null, 2)}\n`)
  await member.backUp()
}

/**
 * Saves a key or certificate in the member's folder, and resolves with its path. The file is named by the hash of its
 * content, so it never overwrites a different one.
 */
export async function saveKeyFile(
  { folder }: Member,
  content: string | Uint8Array,
  ending: 'key' | 'crt',
): Promise<string> {
  const digest = toHex(sha256(typeof content === 'string' ? utf8(content) : content))
  const file = join(memberPath(folder, 'relayKeys'), `${digest.slice(0, 16)}.${ending}`)
  await writePrivate(file, content)
  return file
}
