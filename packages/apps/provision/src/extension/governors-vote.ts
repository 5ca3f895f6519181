/**
 * Collects the signatures with which the sealers of a group name its owner or its committee, and sends them (protocol/safe-rules).
 * @module
 */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { bareHex, fromHex, toHex } from '@bcos-ts/common/internal'
import { openPrivateKey } from '@bcos-ts/crypto/internal/pkcs11'
import { type NodeFolder, openNodeFolder } from '@bcos-ts/node/internal'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import {
  encodeGovernorsProposal,
  governorsDigest,
  type GovernorsProposal,
} from '@bcos-ts/protocol/internal/groups'
import { type Client, generateAccount } from '@bcos-ts/sdk'
import {
  askYesNo,
  isTty,
  ProbeFailedError,
  type Terminal,
  UsageError,
  writeJson,
} from '@bcos-ts/shell/internal'
import { addressOfNode, answeringFirst, type LocalGroup } from './chain-folder.ts'
import {
  areSameGovernors,
  describeGovernors,
  listOf,
  readGovernors,
  readManagers,
  readReplaced,
} from './governors.ts'
import { readGovernorsProposal, type SignedGovernors } from './proposal-file.ts'
import { hasLapsed, periodOf, withClient } from './propose.ts'
import { addressIn, callOfEnable, isAccepted, type VoteOptions } from './vote.ts'

const NODE_ID_SHOWN = 16

/** A proposal without its period. */
export type Succession = Pick<GovernorsProposal, 'governors' | 'without'>

/** The file in which the signatures for a group wait. */
export const proposalFileOf = ({ chain, client }: LocalGroup): string =>
  join(chain, `proposal-owner-${client.groupId}.json`)

/** Asks at a terminal. A script must agree with `--yes`. Throws `CLI_USAGE` unless the user agrees. */
export async function confirm(
  terminal: Terminal,
  { yes }: Pick<VoteOptions, 'yes'>,
  consequence: string,
): Promise<void> {
  if (yes === true) return
  if (isTty(terminal.input) && (await askYesNo(terminal, `${consequence}. Go on?`))) return
  throw new UsageError('--yes', `${consequence}. Add this option to agree`)
}

/** Says what these governors would change in the client's group. */
export async function consequenceOf(
  client: Client,
  { governors, without = [] }: Succession,
): Promise<string> {
  const present = (await readGovernors(client))?.weights.keys() ?? []
  const losers = [...new Set([...present, ...without])].filter(
    (account) => !governors.weights.has(account),
  )
  const loss = losers.length === 0 ? '' : `, and ${listOf(losers)} would lose all rights for good`
  return `group ${client.groupId} would get ${describeGovernors(governors)}${loss}`
}

/**
 * Signs with the nodes in the folder of a chain, and sends the signatures. While some are missing, it leaves a file for the other nodes, and
 * resolves with `false`. Throws `CLI_USAGE` and `CLI_PROBE_FAILED`.
 */
export async function nameGovernors(
  group: LocalGroup,
  succession: Succession,
  terminal: Terminal,
): Promise<boolean> {
  const [{ nodes, client }, { governors }] = [group, succession]
  const replaced = (await readReplaced(client)).filter((one) => governors.weights.has(one))
  if (replaced.length > 0)
    throw new ProbeFailedError(`group ${client.groupId} has replaced ${listOf(replaced)} for good`)
  const file = proposalFileOf(group)
  let signed = await pendingOrNew(file, client, succession)
  const members = await client.getGroupPeers()
  for (const node of nodes) {
    if (members.includes(toHex(openPrivateKey(node.files.node.key).publicKey)))
      signed = await withSignature(signed, node, client)
  }
  if (await send(client, signed, { terminal, isSent: true })) {
    rmSync(file, { force: true })
    return true
  }
  await save(file, signed)
  terminal.print(
    `Each of them runs: bcos-ts extension sign ${file} --node FOLDER. Send their copies with "bcos-ts extension apply COPY… --rpc URL", and repeat this command.`,
  )
  return false
}

async function pendingOrNew(
  file: string,
  client: Client,
  { governors, without = [] }: Succession,
): Promise<SignedGovernors> {
  const [group, genesis] = [client.groupId, bareHex(await client.getBlockHashByNumber(0))]
  const found = existsSync(file) ? await readGovernorsProposal([file]) : undefined
  if (found === undefined || (await hasLapsed(found.proposal, client))) {
    const proposal = { ...(await periodOf({}, client)), governors, without }
    return { group, genesis, proposal, signatures: [] }
  }
  // Other members have had the file, and these keys sign it without showing it.
  const isSame =
    areSameGovernors(found.proposal.governors, governors) &&
    new Set(found.proposal.without).isSubsetOf(new Set(without))
  if (isSame && found.group === group && found.genesis === genesis) return found
  throw new UsageError(
    file,
    `it proposes ${describeGovernors(found.proposal.governors)} for group ${found.group}. Nothing was signed. Delete it, and repeat this command`,
  )
}

const save = (file: string, signed: SignedGovernors): Promise<void> =>
  writeJson(file, { ...signed, proposal: encodeGovernorsProposal(signed.proposal) })

const hasRules2 = async (client: Client): Promise<boolean> =>
  (await client.getExtensions())['safe_rules_2']?.isOn === true

/** Adds the signature of a node. If the vote switches `safe_rules_2` on, the node must run and know that extension, or it would stop. */
async function withSignature(
  signed: SignedGovernors,
  node: NodeFolder,
  client: Client,
): Promise<SignedGovernors> {
  const keys = openPrivateKey(node.files.node.key)
  if (!(await hasRules2(client))) {
    await withClient(addressOfNode(node), signed.group, async (own) => {
      const isSame = (await own.node.getNodeInfo()).nodeId === toHex(keys.publicKey)
      if (isSame && (await own.getExtensions())['safe_rules_2'] !== undefined) return
      throw new ProbeFailedError(`the node in ${node.files.folder} must run this release`)
    })
  }
  const suite = await client.suite()
  const signature = suite.sign(governorsDigest(signed.genesis, signed.proposal, suite), keys)
  const signatures = [...signed.signatures, toHex(signature)]
  return { ...signed, signatures: [...(await byNode(client, { ...signed, signatures })).values()] }
}

/** The signature of each node of the group that has signed. Any other would make the transaction fail. */
async function byNode(client: Client, signed: SignedGovernors): Promise<Map<string, string>> {
  const [suite, nodes] = [await client.suite(), await client.getGroupPeers()]
  const digest = governorsDigest(signed.genesis, signed.proposal, suite)
  const found = new Map<string, string>()
  for (const text of signed.signatures) {
    const signature = fromHex(text)
    const key = suite.isWellFormed(signature) ? suite.recover(signature, digest) : undefined
    if (key !== undefined && nodes.includes(toHex(key))) found.set(toHex(key), text)
  }
  return found
}

/** Resolves with whether the signatures are sufficient. Otherwise it names the nodes that must still sign. */
async function send(
  client: Client,
  signed: SignedGovernors,
  { terminal, isSent }: { readonly terminal: Terminal; readonly isSent: boolean },
): Promise<boolean> {
  const suite = await client.suite()
  const signatures = await byNode(client, signed)
  const data = callOfEnable(
    encodeGovernorsProposal(signed.proposal),
    [...signatures.values()],
    suite,
  )
  const [anybody, to] = [generateAccount(suite), GROUP_MEMBERS_ADDRESS]
  const named = describeGovernors(signed.proposal.governors)
  if (!isAccepted(await client.call(anybody.address, to, data))) {
    const voters = await ((await hasRules2(client))
      ? client.getSealerList()
      : client.getGroupPeers())
    const missing = voters.filter((id) => !signatures.has(id))
    if (missing.length === 0) throw new ProbeFailedError(OUTDATED)
    const ids = missing.map((id) => `${id.slice(0, NODE_ID_SHOWN)}…`).join(', ')
    terminal.print(`Group ${signed.group} gets ${named} when these nodes have signed too: ${ids}`)
    return false
  }
  if (!isSent) {
    terminal.print('The signatures are complete. Send them with: bcos-ts extension apply')
    return true
  }
  const managers = await readManagers(client)
  if (!isAccepted(await client.send(anybody, { to, data })))
    throw new ProbeFailedError('the group has changed; try again')
  terminal.print(`Group ${signed.group} has ${named}.`)
  if (managers.size > 0)
    terminal.print(
      `These grants for its nodes and settings have ended: ${listOf(managers)}. For each account that you trust, type grantNodeManager or grantSysConfigManager again.`,
    )
  return true
}

const OUTDATED =
  'the group does not take this proposal, because its owner or committee has changed since; delete its file, and make a new one'

async function assertCurrent(signed: SignedGovernors, client: Client): Promise<void> {
  if (bareHex(await client.getBlockHashByNumber(0)) !== signed.genesis)
    throw new ProbeFailedError(
      `the proposal is for another chain than group ${signed.group} of this node`,
    )
  if (await hasLapsed(signed.proposal, client))
    throw new ProbeFailedError('the proposal has lapsed; make a new one')
}

/** Adds the signature of a node to the file, after its operator has agreed. For a stopped node, `rpc` names another. Throws `CLI_USAGE` and `CLI_PROBE_FAILED`. */
export async function signGovernors(
  file: string,
  options: VoteOptions,
  terminal: Terminal,
): Promise<void> {
  if (options.node === undefined) throw new UsageError('--node', 'only nodes sign for a new owner')
  const found = await readGovernorsProposal([file])
  const node = await openNodeFolder(join(options.node, 'config.ini'))
  const isRunning = (await answeringFirst([node], found.group)) !== undefined
  const address = isRunning ? addressOfNode(node) : await addressIn(options)
  await withClient(address, found.group, async (client) => {
    await assertCurrent(found, client)
    await confirm(terminal, options, await consequenceOf(client, found.proposal))
    const signed = await withSignature(found, node, client)
    await save(file, signed)
    await send(client, signed, { terminal, isSent: false })
  })
}

/** Joins the signatures in copies of a proposal, and sends them if `isSent`. Resolves with whether they are sufficient. */
export async function applyGovernors(
  files: readonly string[],
  options: VoteOptions & { readonly isSent: boolean },
  terminal: Terminal,
): Promise<boolean> {
  const signed = await readGovernorsProposal(files)
  return withClient(await addressIn(options), signed.group, async (client) => {
    await assertCurrent(signed, client)
    return send(client, signed, { terminal, isSent: options.isSent })
  })
}
