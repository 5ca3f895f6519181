/**
 * Gives the groups of an existing chain the protections that a new chain has (guides/who-may-write).
 * @module
 */
import { existsSync, globSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { newOwner, OWNER_FILE } from '@bcos-ts/chain-builder/internal'
import { bareHex, systemRandom, toHex } from '@bcos-ts/common/internal'
import { openPrivateKey } from '@bcos-ts/crypto/internal/pkcs11'
import { type NodeFolder, openNodeFolder } from '@bcos-ts/node/internal'
import type { ExtensionName } from '@bcos-ts/protocol/internal'
import { missingExtensions } from '@bcos-ts/protocol/internal/groups'
import { accountOf, type Client, Governance } from '@bcos-ts/sdk'
import {
  addressOf,
  keyOfFile,
  localTokenOf,
  existingPassword,
  openAccountFile,
  type Terminal,
  UsageError,
  writeNew,
} from '@bcos-ts/shell/internal'
import { urlOfNode } from '../url-of-node.ts'
import { readExtensions } from './group-extensions.ts'
import { openTablesOf } from './open-tables.ts'
import { readProposal } from './proposal-file.ts'
import { assertPossible, proposalOf, withClient, writeProposal } from './propose.ts'
import { applyProposal, signProposal, type VoteOptions } from './vote.ts'

/** The options of `bcos-ts extension adopt`, as typed. */
export interface AdoptOptions extends Pick<VoteOptions, 'passwordFile' | 'encoding'> {
  /** Key files of members of the committee. */
  readonly account?: readonly string[]
}

interface Adoption {
  readonly chain: string
  /** The nodes of the group that lie in the folder of the chain. */
  readonly nodes: readonly NodeFolder[]
  readonly client: Client
  readonly options: AdoptOptions
  readonly terminal: Terminal
}

/**
 * Signs with the running nodes in the folder of a chain, and gives each open group without a committee an owner. Resolves
 * with `false` if signatures of others or owners of tables are missing. A repeated call goes on. Throws `CLI_USAGE` and `CLI_PROBE_FAILED`.
 */
export async function adoptProtections(
  chain: string,
  options: AdoptOptions,
  terminal: Terminal,
): Promise<boolean> {
  const files = globSync(['config.ini', '*/config.ini', '*/*/config.ini'], {
    cwd: chain,
  }).toSorted()
  if (files.length === 0) throw new UsageError(chain, 'this folder contains no node')
  const all = await Promise.all(files.map((file) => openNodeFolder(join(chain, file))))
  let isDone = true
  for (const groupId of new Set(all.flatMap(({ registry }) => registry.ids()))) {
    const nodes = all.filter(({ registry }) => registry.ids().includes(groupId))
    const isAdopted = await withClient(addressOfNode(nodes[0]!), groupId, (client) =>
      adoptInGroup({ chain, nodes, client, options, terminal }),
    )
    isDone &&= isAdopted
  }
  return isDone
}

const addressOfNode = ({ files }: NodeFolder) => ({
  url: urlOfNode(files),
  getToken: localTokenOf(files.folder),
})

async function adoptInGroup(adoption: Adoption): Promise<boolean> {
  const { nodes, client } = adoption
  for (;;) {
    const { names } = await readExtensions(nodes[0]!.group(client.groupId), client)
    // A vote switches the extensions that it includes on too, so the list is read again.
    const [name] = missingExtensions(names)
    if (name === undefined) {
      if (!names.has('closed_group')) await foundCommittee(adoption)
      return reportTables(adoption)
    }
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
      await signProposal(file, { ...quiet, node: files.folder }, terminal)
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

/** With `safe_rules`, only the node key of a sealer can found the committee, so no stranger comes first. */
async function foundCommittee({
  chain,
  nodes,
  client,
  options,
  terminal,
}: Adoption): Promise<void> {
  if ((await client.getOwner()) !== undefined) return
  const suite = await client.suite()
  const sealers = await client.getSealerList()
  const keys = nodes.map(({ files }) => openPrivateKey(files.node.key))
  const sealer = keys.find(({ publicKey }) => sealers.includes(toHex(publicKey))) ?? keys[0]!
  const governance = new Governance({ client, account: accountOf(sealer.secretKey, suite) })
  const committee = (await governance.listCommitteeMembers()).map(({ address }) => address)
  if (committee.length > 0)
    return terminal.print(`The committee of group ${client.groupId} is ${committee.join(', ')}.`)
  const file = join(chain, OWNER_FILE)
  if (!existsSync(file)) {
    const [key] = newOwner({ isGuomi: suite.name === 'guomi', random: systemRandom }).files
    await writeNew(file, key!.content, key!.mode)
  }
  const ask = () => existingPassword(terminal, file, options)
  const owner = addressOf(await keyOfFile(await openAccountFile(file), ask))
  await governance.grantCommitteeMember(owner)
  terminal.print(
    `The committee of group ${client.groupId} is ${owner}. Its key is ${file}: keep a backup.`,
  )
}
