/**
 * Replaces those who govern the open groups of a chain, with the keys of all sealers (guides/who-may-write).
 * @module
 */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { newOwner, OWNER_FILE } from '@bcos-ts/chain-builder/internal'
import { bareHex, isBcosError, isHex, systemRandom } from '@bcos-ts/common/internal'
import { moveFile } from '@bcos-ts/common/internal/files'
import type { Address } from '@bcos-ts/protocol/internal'
import { type Governors, ownerAsGovernors } from '@bcos-ts/protocol/internal/groups'
import type { Client } from '@bcos-ts/sdk'
import {
  addressOf,
  existingPassword,
  keyOfFile,
  openAccountFile,
  ProbeFailedError,
  type Terminal,
  UnreadableFileError,
  UsageError,
  writeNew,
} from '@bcos-ts/shell/internal'
import { forEachGroup, type LocalGroup } from './chain-folder.ts'
import { confirm, consequenceOf, nameGovernors, proposalFileOf } from './governors-vote.ts'
import { areSameGovernors, describeGovernors, readGovernors, readReplaced } from './governors.ts'
import type { VoteOptions } from './vote.ts'

/** The new key until all groups have it. A repeated command goes on with it. */
const NEW_FILE = 'owner.new.pem'
const ADDRESS_BYTES = 20
const MAJORITY_PERCENT = 50

/** The options of `bcos-ts extension replace-owner`, as typed. */
export interface ReplaceOptions extends Pick<VoteOptions, 'yes'> {
  /** The account of the new owner, or those of a new committee. @default a new key */
  readonly owner?: readonly string[]
}

/** The account of a key file, which is created if it does not exist. */
export async function accountOfKeyFile(
  file: string,
  client: Client,
  {
    terminal,
    ...options
  }: { readonly terminal: Terminal } & Pick<VoteOptions, 'passwordFile' | 'encoding'>,
): Promise<Address> {
  if (!existsSync(file)) {
    const isGuomi = (await client.suite()).name === 'guomi'
    const [key] = newOwner({ isGuomi, random: systemRandom }).files
    await writeNew(file, key!.content, key!.mode)
  }
  const ask = () => existingPassword(terminal, file, options)
  const opened = await openAccountFile(file).catch((error: unknown) => {
    if (!isBcosError(error, 'CRYPTO_INVALID_PEM')) throw error
    throw new UnreadableFileError(
      file,
      'it is no key. Restore it, or move it away to get a new one',
      error,
    )
  })
  return bareHex(addressOf(await keyOfFile(opened, ask)))
}

interface Replacement {
  readonly governors: Governors
  /** Those who govern the first open group, or have governed it. */
  readonly former: ReadonlySet<Address>
}

/**
 * Gives the first open group a new owner, and so each group that has no governors, or one of the former ones. Resolves with `false` if
 * signatures of others are missing. A repeated call goes on. Throws `CLI_USAGE` and `CLI_PROBE_FAILED`.
 */
export async function replaceOwner(
  chain: string,
  options: ReplaceOptions,
  terminal: Terminal,
): Promise<boolean> {
  const named = options.owner && governorsNamed(options.owner)
  const newFile = join(chain, NEW_FILE)
  let replacement: Replacement | undefined
  const isDone = await forEachGroup(chain, terminal, async (group) => {
    const { client } = group
    if (!(await hasOwnerRules(client, terminal))) return true
    const present = await readGovernors(client)
    replacement ??= {
      governors: named ?? ownerAsGovernors(await accountOfKeyFile(newFile, client, { terminal })),
      former: new Set([...(present?.weights.keys() ?? []), ...(await readReplaced(client))]),
    }
    return replaceIn(group, { ...replacement, present }, options, terminal)
  })
  if (replacement === undefined)
    throw new ProbeFailedError('no group of this chain can have an owner')
  if (named !== undefined) return isDone
  if (isDone) takeNewKey(chain, terminal)
  else terminal.print(`Until all groups have the new owner, its key is ${newFile}.`)
  return isDone
}

function governorsNamed(texts: readonly string[]): Governors {
  const accounts = texts.map((text) => bareHex(text.trim()).toLowerCase())
  const wrong = accounts.findIndex((one) => !isHex(one, ADDRESS_BYTES) || /^0+$/.test(one))
  if (wrong >= 0)
    throw new UsageError(
      '--owner',
      `"${texts[wrong]}" is not an account: 40 hexadecimal digits that are not all 0`,
    )
  const weights = new Map(accounts.map((account) => [account, 1]))
  return { weights, threshold: weights.size > 1 ? MAJORITY_PERCENT : undefined }
}

async function hasOwnerRules(client: Client, terminal: Terminal): Promise<boolean> {
  const known = await client.getExtensions()
  const obstacle =
    known['closed_group']?.isOn === true
      ? 'it is closed, so its sealers vote'
      : known['safe_rules']?.isOn !== true &&
        'it has the rules of 2.x. See: bcos-ts extension adopt'
  if (obstacle !== false) terminal.print(`Group ${client.groupId} has no owner: ${obstacle}.`)
  return obstacle === false
}

async function replaceIn(
  group: LocalGroup,
  { governors, former, present }: Replacement & { readonly present: Governors | undefined },
  options: ReplaceOptions,
  terminal: Terminal,
): Promise<boolean> {
  const { client } = group
  const accounts = [...(present?.weights.keys() ?? [])]
  const isKept =
    present !== undefined &&
    (areSameGovernors(present, governors) || !accounts.some((account) => former.has(account)))
  if (isKept) {
    terminal.print(`Group ${client.groupId} keeps ${describeGovernors(present)}.`)
    rmSync(proposalFileOf(group), { force: true })
    return true
  }
  const succession = {
    governors,
    without: [...former].filter((one) => !governors.weights.has(one)),
  }
  if (present?.threshold !== undefined)
    await confirm(terminal, options, await consequenceOf(client, succession))
  return nameGovernors(group, succession, terminal)
}

/** The former key is kept, because its account may own contracts or money. */
function takeNewKey(chain: string, terminal: Terminal): void {
  const file = join(chain, OWNER_FILE)
  if (existsSync(file)) {
    let count = 1
    while (existsSync(join(chain, `owner.replaced-${count}.pem`))) count++
    moveFile(file, join(chain, `owner.replaced-${count}.pem`))
  }
  moveFile(join(chain, NEW_FILE), file)
  terminal.print(`The key of the new owner is ${file}: keep a backup.`)
}
