/**
 * Signs the proposal of an extension, shows whose signatures are missing, and sends it (protocol/extensions).
 * @module
 */
import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { ownerFileOf } from '@bcos-ts/chain-builder/internal'
import { bareHex, concatBytes, fromHex, toHex } from '@bcos-ts/common/internal'
import { type CryptoSuite, type Signer, signWith } from '@bcos-ts/crypto/internal'
import { curveOf, type EcKeyPair } from '@bcos-ts/crypto/internal/key-file'
import { isPkcs11Uri, openPrivateKey } from '@bcos-ts/crypto/internal/pkcs11'
import { type NodeFolder, openNodeFolder } from '@bcos-ts/node/internal'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import {
  ENABLE_EXTENSION,
  encodeExtensionProposal,
  extensionDigest,
  type ExtensionProposal,
  GROUP_MEMBERS_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import { accountOfSigner, type Client, generateAccount } from '@bcos-ts/sdk'
import type { NodeAddress } from '@bcos-ts/sdk/internal'
import {
  type AccessFiles,
  addressOf,
  existingPassword,
  keyOfFile,
  localTokenOf,
  memberPath,
  openAccountFile,
  openTokenKey,
  ProbeFailedError,
  readAccess,
  shownUrl,
  tableOf,
  type Terminal,
  UsageError,
  writeJson,
} from '@bcos-ts/shell/internal'
import { urlOfNode } from '../url-of-node.ts'
import { assertOwnChainId, chainIdsOf, recordSigned, runningChainIds } from './chain-ids.ts'
import { readGovernors } from './governors.ts'
import { proposalJson, readProposal, type SignedProposal } from './proposal-file.ts'
import { assertPossible, hasLapsed, withClient } from './propose.ts'

const NODE_ID_SHOWN = 16

/** The options of `bcos-ts extension sign`, `status` and `apply`, as typed. */
export interface VoteOptions extends AccessFiles {
  readonly rpc: string
  /** The folder of a running node whose key signs the proposal. */
  readonly node?: string
  /** Replaces the token of `tokenFile`. */
  readonly getToken?: NodeAddress['getToken']
  /** Whether `signProposal` leaves out the table of the signatures. */
  readonly isQuiet?: boolean
  /** The key file or PKCS#11 address of the account that signs. */
  readonly account?: string | undefined
  readonly passwordFile?: string
  readonly encoding?: string
  /** Agrees without a question that a group gets other governors. */
  readonly yes?: boolean
}

/** A node or a committee member that can sign a proposal, with its signature if present. */
interface Voter {
  /** The node id, or the address of the committee member's account. */
  readonly id: string
  readonly role: string
  readonly signature: string | undefined
}

/** Adds the signature of a node or of an account to the file. Throws `CLI_USAGE`, `CLI_PROBE_FAILED` and errors of files. */
export async function signProposal(
  file: string,
  options: VoteOptions,
  terminal: Terminal,
): Promise<void> {
  if ((options.node === undefined) === (options.account === undefined)) {
    throw new UsageError('--node or --account', 'give one of the two')
  }
  const signed = await readProposal([file])
  const node = options.node === undefined ? undefined : await openNodeKey(options.node, signed)
  const address = node ?? (await addressIn(options))
  await withGroup(address, signed, async (client, suite) => {
    if (options.node !== undefined) await assertAgentCanGoOn(options.node, signed, client)
    const digest = extensionDigest(signed.genesis, signed.proposal, suite)
    const signature = await withSigner(
      node?.keys ?? options,
      { suite, terminal },
      async (signer) => {
        // Check that the node which answered is the one whose key signs. Only its own answer shows that it supports the
        // extension.
        if (node && (await client.node.getNodeInfo()).nodeId !== toHex(signer.publicKey)) {
          throw new ProbeFailedError(
            `another node answers at ${node.url}; start that of the folder`,
          )
        }
        if (node && signed.proposal.name === 'ethereum')
          await takeChainId(node.folder, signed, client)
        return toHex(await signWith(signer, digest, suite))
      },
    )
    const found = await votersOf(client, {
      ...signed,
      signatures: [...signed.signatures, signature],
    })
    if (!found.some((voter) => voter.signature === signature)) {
      throw new ProbeFailedError(
        'the key belongs neither to a node of the group nor to its committee',
      )
    }
    const voters =
      options.node === undefined
        ? found
        : await withOwner(options.node, found, { digest, suite, terminal })
    await writeJson(file, proposalJson({ ...signed, signatures: signaturesOf(voters) }))
    if (options.isQuiet !== true) printVoters(terminal, signed, voters)
  })
}

/** Adds the signature of the owner, if the node lies in the folder of a chain with that key, and the key has no password. */
async function withOwner(
  node: string,
  voters: readonly Voter[],
  { digest, suite, terminal }: { digest: Uint8Array; suite: CryptoSuite; terminal: Terminal },
): Promise<readonly Voter[]> {
  const file = ownerFileOf(join(node, '../..'))
  const opened = file === undefined ? undefined : await openAccountFile(file)
  if (opened === undefined || opened.isEncrypted) return voters
  const key = await keyOfFile(opened, async () => '')
  const owner = voters.find(({ id }) => id === bareHex(addressOf(key)))
  if (owner === undefined || owner.signature !== undefined) return voters
  terminal.say(`the owner signs too, with ${file}`)
  return voters.with(voters.indexOf(owner), { ...owner, signature: toHex(suite.sign(digest, key)) })
}

/** In an open group of an alliance, agents change the roles with accounts that `safe_rules` would refuse. */
async function assertAgentCanGoOn(node: string, { proposal }: SignedProposal, client: Client) {
  const isOfMember = existsSync(memberPath(dirname(resolve(node)), 'settings'))
  if (proposal.name !== 'safe_rules' || !isOfMember) return
  const known = await client.getExtensions()
  if (known['closed_group']?.isOn === true) return
  throw new ProbeFailedError('close this group of the alliance first: bcos-ts group close --help')
}

export async function addressIn({ rpc, getToken, ...files }: VoteOptions): Promise<NodeAddress> {
  return { url: rpc, ...(await readAccess(files)), ...(getToken && { getToken }) }
}

/**
 * Checks that no other group in the node's folder has the proposed chain id, and reserves it. Every node must sign the
 * proposal, so this covers all groups that share a node with this one.
 */
async function takeChainId(
  node: NodeFolder,
  signed: SignedProposal,
  client: Client,
): Promise<void> {
  const others = node.registry.ids().filter((id) => id !== signed.group)
  assertOwnChainId(
    signed,
    await chainIdsOf(
      others.map((id) => node.group(id)),
      client,
    ),
  )
  recordSigned(node.group(signed.group), signed)
}

/**
 * Prints who has signed. If the signatures are sufficient and `isSent` is true, sends them to enable the extension.
 * Resolves with whether they are sufficient.
 */
export async function applyProposal(
  files: readonly string[],
  options: VoteOptions & { readonly isSent: boolean },
  terminal: Terminal,
): Promise<boolean> {
  const signed = await readProposal(files)
  const { name, firstBlock } = signed.proposal
  const address = await addressIn(options)
  return withGroup(address, signed, async (client, suite) => {
    const voters = await votersOf(client, signed)
    printVoters(terminal, signed, voters)
    const data = enableData(signed.proposal, signaturesOf(voters), suite)
    const anybody = generateAccount(suite)
    if (!isAccepted(await client.call(anybody.address, GROUP_MEMBERS_ADDRESS, data))) {
      const isEarly = (await client.getBlockNumber()) + 1 < firstBlock
      terminal.print(isEarly ? `The group has not reached block ${firstBlock}.` : MISSING)
      return false
    }
    if (!options.isSent) {
      terminal.print('The signatures are complete. Send them with: bcos-ts extension apply')
      return true
    }
    const transaction = { to: GROUP_MEMBERS_ADDRESS, data }
    const receipt = await (options.account === undefined
      ? client.send(anybody, transaction)
      : withSigner(options, { suite, terminal }, (signer) =>
          client.send(accountOfSigner(signer, suite), transaction),
        ))
    if (!isAccepted(receipt)) throw new ProbeFailedError('the group has changed; try again')
    terminal.print(`Group ${signed.group} has ${name} from block ${receipt.blockNumber + 1} on.`)
    return true
  })
}

/** Encodes the call of `GroupMembers` that enables an extension. */
export function enableData(
  proposal: ExtensionProposal,
  signatures: readonly string[],
  suite: CryptoSuite,
): Uint8Array {
  return callOfEnable(encodeExtensionProposal(proposal), signatures, suite)
}

/** Encodes the call of `GroupMembers` for the text of any proposal. */
export function callOfEnable(
  text: string,
  signatures: readonly string[],
  suite: CryptoSuite,
): Uint8Array {
  const values = [text, fromHex(signatures.join(''))]
  return concatBytes(selectorOf(ENABLE_EXTENSION, suite), encodeAbi(['string', 'bytes'], values))
}

/** Makes the checks of `extension sign --node` for `ethereum`, and records the chain id as taken. Throws `CLI_PROBE_FAILED`. */
export async function reserveChainId(
  folder: string,
  signed: SignedProposal,
  client: Client,
): Promise<void> {
  await takeChainId(await openFitNode(folder, signed), signed, client)
}

const OLD_RELAY =
  'With ethereum, accounts can run code. A relay can then create bridged tokens through a Messenger before version 3. If this group carries one, replace it first: bcos-ts doctor --relay FILE'

const MISSING =
  'Every node must sign, and members of the committee with more than its threshold: bcos-ts extension sign. For lost keys, see: bcos-ts extension replace-owner --help'

export const isAccepted = ({ status, output }: { status: number; output: Uint8Array }): boolean =>
  status === 0 && output.length === 0

const signaturesOf = (voters: readonly Voter[]): readonly string[] => [
  ...new Set(voters.flatMap(({ signature }) => signature ?? [])),
]

/**
 * Runs `use` with a client for the proposal's group, after checking that the node is on the right chain, and that the
 * proposal is still possible and has not expired.
 */
function withGroup<T>(
  address: NodeAddress,
  { group, genesis, proposal }: SignedProposal,
  use: (client: Client, suite: CryptoSuite) => Promise<T>,
): Promise<T> {
  return withClient(address, group, async (client) => {
    if (bareHex(await client.getBlockHashByNumber(0)) !== genesis) {
      throw new ProbeFailedError(
        `the proposal is for another chain than group ${group} at ${shownUrl(address.url)}`,
      )
    }
    await assertPossible(client, proposal)
    if (proposal.name === 'ethereum')
      assertOwnChainId({ group, proposal }, await runningChainIds(client))
    if (await hasLapsed(proposal, client))
      throw new ProbeFailedError('the proposal has lapsed; delete its file, and make a new one')
    return use(client, await client.suite())
  })
}

/**
 * Lists the group's nodes and committee members, each with its signature if there is one. Signatures of anybody else
 * are dropped, because they would make the transaction fail.
 */
async function votersOf(client: Client, signed: SignedProposal): Promise<readonly Voter[]> {
  const suite = await client.suite()
  const digest = extensionDigest(signed.genesis, signed.proposal, suite)
  const byId = new Map<string, string>()
  for (const text of signed.signatures) {
    const signature = fromHex(text)
    const key = suite.isWellFormed(signature) ? suite.recover(signature, digest) : undefined
    if (key !== undefined) byId.set(toHex(key), text).set(toHex(suite.address(key)), text)
  }
  const voter = (id: string, role: string): Voter => ({ id, role, signature: byId.get(id) })
  const sealers = await client.getSealerList()
  const nodes = await client.getGroupPeers()
  const committee = await committeeOf(client, suite)
  return [
    ...nodes.map((id) => voter(id, sealers.includes(id) ? 'sealer' : 'observer')),
    ...committee.map(([id, weight]) => voter(id, `committee, weight ${weight}`)),
  ]
}

/** Lists the committee members with their weights, or without any the owner. Empty for a closed group, where the committee has no power. */
async function committeeOf(client: Client, suite: CryptoSuite): Promise<[string, number][]> {
  const account = generateAccount(suite)
  const describe = selectorOf(GroupSignature.describe, suite)
  if ((await client.call(account.address, GROUP_MEMBERS_ADDRESS, describe)).status === 0) return []
  return [...((await readGovernors(client))?.weights ?? [])]
}

function printVoters(terminal: Terminal, signed: SignedProposal, voters: readonly Voter[]): void {
  terminal.print(`Group ${signed.group}: ${encodeExtensionProposal(signed.proposal)}`)
  const rows = voters.map(({ id, role, signature }) => [
    role.startsWith('committee') ? `0x${id}` : `${id.slice(0, NODE_ID_SHOWN)}…`,
    role,
    signature === undefined ? 'missing' : 'signed',
  ])
  terminal.print(tableOf(terminal, ['node or account', 'role', 'signature'], rows))
  if (signed.proposal.name === 'ethereum') terminal.print(OLD_RELAY)
}

async function openFitNode(folder: string, { proposal }: SignedProposal): Promise<NodeFolder> {
  const node = await openNodeFolder(join(folder, 'config.ini'))
  const { parts, suite } = node
  const machine = parts?.virtualMachine?.({ hash: suite.hash })
  if (proposal.name === 'ethereum' && machine !== undefined && machine.ofEthereum === undefined) {
    throw new ProbeFailedError(
      `the node would stop: its virtual machine "${machine.name}" has no method ofEthereum`,
    )
  }
  return node
}

async function openNodeKey(
  folder: string,
  signed: SignedProposal,
): Promise<NodeAddress & { keys: EcKeyPair; folder: NodeFolder }> {
  const node = await openFitNode(folder, signed)
  const { files } = node
  return {
    url: urlOfNode(files),
    getToken: localTokenOf(files.folder),
    keys: openPrivateKey(files.node.key),
    folder: node,
  }
}

/** Opens a key, or the account that the options name, for the time of `use`. */
export async function withSigner<T>(
  source: EcKeyPair | Pick<VoteOptions, 'account' | 'passwordFile' | 'encoding'>,
  { suite, terminal }: { readonly suite: CryptoSuite; readonly terminal: Terminal },
  use: (signer: Signer) => Promise<T>,
): Promise<T> {
  if ('secretKey' in source) {
    if (source.curve !== curveOf(suite.name)) {
      throw new UsageError('--account', `its key is not one of a ${suite.name} chain`)
    }
    return use({ publicKey: source.publicKey, sign: async (hash) => suite.sign(hash, source) })
  }
  const { account = '' } = source
  const ask = (): Promise<string> => existingPassword(terminal, account.split('?')[0]!, source)
  if (!isPkcs11Uri(account)) {
    return withSigner(
      await keyOfFile(await openAccountFile(account), ask),
      { suite, terminal },
      use,
    )
  }
  const token = await openTokenKey(account, ask)
  try {
    return await use(token)
  } finally {
    await token.close()
  }
}
