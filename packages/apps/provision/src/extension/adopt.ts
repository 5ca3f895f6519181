/**
 * Gives the groups of an existing chain the protections that a new chain has (guides/who-may-write).
 * @module
 */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { OWNER_FILE } from '@bcos-ts/chain-builder/internal'
import { bareHex, toHex } from '@bcos-ts/common/internal'
import { openPrivateKey } from '@bcos-ts/crypto/internal/pkcs11'
import type { ExtensionName } from '@bcos-ts/protocol/internal'
import { missingExtensions, ownerAsGovernors } from '@bcos-ts/protocol/internal/groups'
import { type Terminal, UsageError } from '@bcos-ts/shell/internal'
import { addressOfNode, forEachGroup, type LocalGroup } from './chain-folder.ts'
import { confirm, consequenceOf, nameGovernors, type Succession } from './governors-vote.ts'
import { describeGovernors, readGovernors, readReplaced } from './governors.ts'
import { readExtensions } from './group-extensions.ts'
import { openTablesOf } from './open-tables.ts'
import { readProposal } from './proposal-file.ts'
import { assertPossible, proposalOf, writeProposal } from './propose.ts'
import { accountOfKeyFile } from './replace-owner.ts'
import { applyProposal, signProposal, type VoteOptions } from './vote.ts'

/** The options of `bcos-ts extension adopt`, as typed. */
export interface AdoptOptions extends Pick<VoteOptions, 'passwordFile' | 'encoding' | 'yes'> {
  /** Key files of members of the committee. */
  readonly account?: readonly string[]
}

interface Adoption extends LocalGroup {
  readonly options: AdoptOptions
  readonly terminal: Terminal
}

/**
 * Signs with the running nodes in the folder of a chain, and gives each open group without governors those of the first one. Resolves
 * with `false` if signatures of others or owners of tables are missing. A repeated call goes on. Throws `CLI_USAGE` and `CLI_PROBE_FAILED`.
 */
export async function adoptProtections(
  chain: string,
  options: AdoptOptions,
  terminal: Terminal,
): Promise<boolean> {
  // Only the first open group is a model for the others. Another party may govern a later one.
  let hasSeenOpenGroup = false
  let model: Succession | undefined
  return forEachGroup(chain, terminal, async (group) => {
    const adoption = { ...group, options, terminal }
    const { names } = await readExtensions(
      group.nodes[0]!.group(group.client.groupId),
      group.client,
    )
    const isClosed = names.has('closed_group')
    const isModel = !isClosed && !hasSeenOpenGroup
    hasSeenOpenGroup ||= !isClosed
    const hasRules = await switchAllOn(adoption)
    const isGoverned = hasRules && (isClosed || (await setGovernors(adoption, model)))
    const governors = isModel ? await readGovernors(group.client) : undefined
    model ??= governors && { governors, without: await readReplaced(group.client) }
    return isGoverned && reportTables(adoption)
  })
}

/** Resolves with `true` once the group lacks no extension, and with `false` while signatures are missing. */
async function switchAllOn(adoption: Adoption): Promise<boolean> {
  const { nodes, client } = adoption
  for (;;) {
    const { names } = await readExtensions(nodes[0]!.group(client.groupId), client)
    // A vote switches the extensions that it includes on too, so the list is read again.
    const [name] = missingExtensions(names)
    if (name === undefined) return true
    if (!(await switchOn(name, adoption))) return false
  }
}

/** The chain has not recorded who has created its older tables, and a guess could lock their writers out. */
async function reportTables({ nodes, client, terminal }: Adoption): Promise<boolean> {
  const { groupId } = client
  const open = await openTablesOf(client, {
    group: nodes[0]!.group(groupId),
    files: nodes[0]!.files,
  })
  if (open?.length === 0) {
    terminal.print(`Group ${groupId} has all protections of a new group.`)
    return true
  }
  terminal.print(
    open === undefined
      ? `Group ${groupId} has the safe rules, but its older tables cannot be listed, so every account may still write them. Repeat this command when "bcos-ts backup" works for ${nodes[0]!.files.folder}. For each table, type in the console: assignTable TABLE OWNER`
      : `Every account still writes these older tables of group ${groupId}: ${open.join(', ')}. For each, type in the console: assignTable TABLE OWNER`,
  )
  terminal.print('OWNER is the contract that writes the table, or else its account.')
  return false
}

async function switchOn(name: ExtensionName, adoption: Adoption): Promise<boolean> {
  const { chain, nodes, client, options, terminal } = adoption
  const group = client.groupId
  const file = join(chain, `proposal-${name}-${group}.json`)
  const { url: rpc, getToken } = addressOfNode(nodes[0]!)
  await assertPossible(client, { name })
  if (!existsSync(file)) {
    const proposal = await proposalOf(name, { rpc, output: file, group: String(group) }, client)
    const genesis = bareHex(await client.getBlockHashByNumber(0))
    await writeProposal(file, { group, genesis, proposal, signatures: [] })
  }
  // Other members have had the file, and these keys sign it without showing it.
  const found = await readProposal([file])
  if (found.proposal.name !== name || found.group !== group) {
    throw new UsageError(
      file,
      `it proposes ${found.proposal.name} for group ${found.group}, not ${name} for group ${group}. Nothing was signed. Delete it, and repeat this command`,
    )
  }
  const quiet = { ...options, rpc, getToken, isQuiet: true, account: undefined }
  const members = await client.getGroupPeers()
  for (const { files } of nodes) {
    if (members.includes(toHex(openPrivateKey(files.node.key).publicKey)))
      await signProposal(file, { ...quiet, node: files.folder }, terminal).catch(
        (error: unknown) => {
          terminal.say(`The node in ${files.folder} cannot sign.`)
          throw error
        },
      )
  }
  for (const account of options.account ?? [])
    await signProposal(file, { ...quiet, account }, terminal)
  const sender = options.account?.[0]
  const isOn = await applyProposal([file], { ...quiet, account: sender, isSent: true }, terminal)
  if (isOn) rmSync(file)
  else
    terminal.print(
      `Repeat this command with --account KEY for each member of the committee whose key you have, and after the others sign ${file}`,
    )
  return isOn
}

/** A group keeps its governors, unless the first group has replaced one of them. Without a model, a group takes the key in the folder. */
async function setGovernors(adoption: Adoption, model: Succession | undefined): Promise<boolean> {
  const { chain, client, options, terminal } = adoption
  const present = await readGovernors(client)
  if (present !== undefined && model?.without?.some((one) => present.weights.has(one)) !== true) {
    terminal.print(
      `Group ${client.groupId} has ${describeGovernors(present)}. If a key is lost or stolen: bcos-ts extension replace-owner ${chain}`,
    )
    return true
  }
  if (model !== undefined) {
    if (present !== undefined) await confirm(terminal, options, await consequenceOf(client, model))
    return nameGovernors(adoption, model, terminal)
  }
  const file = join(chain, OWNER_FILE)
  const owner = await accountOfKeyFile(file, client, { ...options, terminal })
  const isNamed = await nameGovernors(adoption, { governors: ownerAsGovernors(owner) }, terminal)
  terminal.print(`The key of the owner is ${file}: keep a backup.`)
  return isNamed
}
