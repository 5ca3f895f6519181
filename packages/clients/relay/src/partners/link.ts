/**
 * Opens a channel between two alliances. Each member deploys its own end, and checks the other one by reading the chain of its partner.
 * Both take the same steps, and no account writes to both chains.
 * @module
 */
import { bareHex, bytesToBigInt, equalBytes, messageOf, toHex } from '@bcos-ts/common/internal'
import { acceptOwner, Client, httpTransport, type TransactionReceipt } from '@bcos-ts/sdk'
import { createAccountFile, memberPath, UsageError } from '@bcos-ts/shell/internal'
import { compiledContract } from '../artifacts.ts'
import type { RelayChain } from '../chain-port.ts'
import { checkConsensus, checkSuites, messengerOf } from '../connect.ts'
import {
  connectEnd,
  creationOf,
  deployLightClient,
  doneStepOf,
  messengerCallOf,
  openEnd,
  type TakeStep,
  trustArguments,
  trustIn,
  type TrustOptions,
} from '../end-steps.ts'
import { PartnerDiffersError, PartnerStoppedError } from '../errors.ts'
import { systemRightsOf } from '../rights.ts'
import { relayAccountOf, type RelayChainSetting } from '../settings/relay-file.ts'
import { encodeInvitation, type PartnerInvitation, reachableUrl } from './invitation.ts'
import { saveKeyFile } from './managed-settings.ts'
import { announce, Notices } from './notices.ts'
import { type ChannelPair, type Partner, type WaitOptions, waitFor } from './partner.ts'
import { once } from './steps.ts'

/**
 * The requests per second allowed to a partner's access token. Its relay normally needs a few, and this many to catch
 * up.
 */
const PARTNER_RATE = 200
const WORD = 32

/** The options of `relay link` for the member's own end. Omitted options keep their values from an earlier run. */
export interface OwnEnd {
  /** Chooses the group if `group` is absent. Called only for a new partner. */
  readonly defaultGroup: () => Promise<number>
  readonly group?: number | undefined
  /** The URL at which the partner reaches this member's node. `ca` is the node's certificate authority, as PEM. */
  readonly url?: string | undefined
  readonly ca?: string | undefined
}

/**
 * The first step of opening a channel to a partner in another alliance: creates this member's keys for that partner,
 * and deploys the contracts `Messenger` and `Courier`. Resolves with the invitation to send to the partner. Throws
 * `CLI_USAGE` for missing or conflicting options.
 */
export async function prepareEnd(partner: Partner, end: OwnEnd): Promise<string> {
  const { member, name, state } = partner
  if (name === member.name)
    throw new UsageError(name, 'this is your own name; give the partner another one')
  const url = end.url ?? state.ownLine?.url
  if (url === undefined)
    throw new UsageError('--url', `name the address at which ${name} reaches your node`)
  const own = await ownChainOf(partner, end)
  const here = await partner.here()
  await checkConsensus(here)
  if (state.channels === undefined) await registerAccounts(partner, here, own)
  const messenger = await once(partner, 'messenger', () => {
    // Once invitations are exchanged, never deploy a second messenger contract, even if our chain has lost the first: the
    // partner accepts only the one that our invitation names.
    if (state.line === undefined) return creationOf(here, 'Messenger')
    throw new PartnerStoppedError(
      name,
      'your chain has lost its end. Link again under another name',
    )
  })
  const courier = await once(partner, 'courier', () => creationOf(here, 'Courier'))
  const rights = {
    purpose: `partner-${name}`,
    methods: 'read',
    group: own.group,
    rate: PARTNER_RATE,
  }
  const ownLine = {
    url,
    token: member.accessToken(rights, state.ownLine?.token),
    ca:
      end.ca ??
      (end.url === undefined || url === state.ownLine?.url ? state.ownLine?.ca : undefined),
    group: own.group,
    account: here.account.address,
    deployment: messenger.hash,
  }
  const chain = { ...own, messenger: messenger.address, courier: courier.address }
  await partner.save({ ownLine, chains: [chain, ...state.chains.slice(1)] })
  await member.backUp()
  return encodeInvitation(ownLine)
}

async function ownChainOf(partner: Partner, end: OwnEnd): Promise<RelayChainSetting> {
  const { member, name } = partner
  const [known, ...others] = partner.state.chains
  const group = end.group ?? known?.group ?? (await end.defaultGroup())
  if (known !== undefined && known.group !== group)
    throw new UsageError(
      '--group',
      `${name} belongs to group ${known.group}; for another channel, give the partner another name`,
    )
  const request = { purpose: `relay-${name}`, methods: 'read,send', group }
  const url = `${member.nodeUrl}?token=${member.accessToken(request, known?.url.split('?token=')[1])}`
  const client = new Client({ transport: httpTransport({ url }), groupId: group })
  const accounts = known ?? {
    account: await createAccount(partner, client),
    relayAccount: await createAccount(partner, client),
  }
  const chain = { name: member.name, ...accounts, url, group }
  await partner.save({ chains: [chain, ...others] })
  await member.backUp()
  return chain
}

async function createAccount(partner: Partner, client: Client): Promise<string> {
  const { file } = await createAccountFile({
    folder: memberPath(partner.member.folder, 'relayKeys'),
    suite: (await client.suite()).name,
    format: 'pem',
    askPassword: () => Promise.resolve(''),
  })
  return partner.pathOf(file)
}

async function registerAccounts(
  { member, file }: Partner,
  here: RelayChain,
  own: RelayChainSetting,
): Promise<void> {
  for (const account of [here.account, await relayAccountOf(own, file)]) {
    const { owner } = await member.register(account.address, own.group)
    if (owner !== undefined) await acceptOwner({ client: here.client, account }, owner)
    // In a group with a committee, registering an account gives it permissions, as the first account now shows. Stop before
    // registering the relay's account: it must have no permissions, and can write there without registration.
    if ((await systemRightsOf(here)).length > 0) return
  }
}

/**
 * Checks a partner's invitation against the partner's chain, and saves it. The user must already have compared its
 * verification phrase with the partner. A later invitation may change only how the partner's node is reached. Throws
 * `RELAY_PARTNER_DIFFERS` if it names another account or messenger contract, or if that contract is not this release's.
 */
export async function acceptInvitation(
  partner: Partner,
  invitation: PartnerInvitation,
): Promise<void> {
  const { name, state } = partner
  const { account, deployment, group, ca } = invitation
  if (account === state.ownLine?.account)
    throw new UsageError(name, 'this is your own line; paste that of the partner')
  if (
    state.line !== undefined &&
    (state.line.account !== account || state.line.deployment !== deployment)
  )
    throw new PartnerDiffersError(name, 'this line belongs to another channel than its first one')
  const url = `${reachableUrl(invitation.url, 'the line of the partner')}?token=${invitation.token}`
  const client = new Client({ transport: httpTransport({ url, ca }), groupId: group })
  const receipt = await client.getTransactionReceipt(deployment).catch((error: unknown) => {
    if (!messageOf(error).includes('--ca-file')) throw error
    throw new PartnerDiffersError(
      name,
      'no known authority has signed the certificate of its node; let it repeat its "relay link" with --ca-file, and paste the new line',
    )
  })
  const { code } = await compiledContract('Messenger', (await client.suite()).name)
  if (receipt?.status !== 0 || bareHex(receipt.from) !== account || !isCreation(receipt, code))
    throw new PartnerDiffersError(name, 'its messenger is not that of this release')
  const chain = {
    name,
    url,
    ...(ca && { caFile: partner.pathOf(await saveKeyFile(partner.member, ca, 'crt')) }),
    group,
    // This account never signs. Read-only calls need it only to select the chain's cryptographic suite.
    account: state.chains[1]?.account ?? (await createAccount(partner, client)),
    messenger: bareHex(receipt.contractAddress),
    isReadOnly: true,
  }
  await partner.save({ line: invitation, chains: [...state.chains.slice(0, 1), chain] })
  await partner.member.backUp()
}

/**
 * Revokes the access token with which the partner reads our node, and forgets the partner's node. Keys, contracts and
 * tokens stay, so linking again resumes the same channel. Throws `CLI_USAGE` for an unknown partner.
 */
export async function endLink(partner: Partner): Promise<void> {
  const { chains, ownLine } = partner.state
  if (chains.length === 0) throw new UsageError(partner.name, 'there is no such partner')
  if (ownLine !== undefined) partner.member.revoke(ownLine.token)
  await partner.save({ chains: chains.slice(0, 1) })
  await partner.member.backUp()
}

/** The hash of the sources, which the compiler appends to the code. It never runs, and changes with each comment. */
const SOURCE_HASH = /a264697066735822[\da-f]{68}(?=64736f6c6343)/g

const withoutSourceHash = (code: Uint8Array): string => toHex(code).replaceAll(SOURCE_HASH, '-')

/** Whether a transaction is a deployment whose input (bytecode and constructor arguments) equals `data`, apart from comments. */
export function isCreation(
  { to, input }: Pick<TransactionReceipt, 'to' | 'input'>,
  data: Uint8Array,
): boolean {
  return !/[^0]/.test(bareHex(to)) && withoutSourceHash(input) === withoutSourceHash(data)
}

/**
 * Opens this member's end of the channel, waits for the partner to open the matching end, and connects to it. Resolves
 * with whether both ends were connected before the timeout. Throws `RELAY_PARTNER_DIFFERS` if the partner's end does
 * not match ours.
 */
export async function connectEnds(
  partner: Partner,
  trust: TrustOptions,
  waiting: WaitOptions,
): Promise<boolean> {
  const { steps, channels } = partner.state
  if ('open' in steps && !('trust' in steps) && trustArguments(trust) !== undefined)
    throw new UsageError(
      '--trust-level and --trust-days',
      'your end exists already; change them with "bcos-ts relay replace-client"',
    )
  if (channels !== undefined) return true
  const opened = await openPair(partner, trust, waiting)
  if (typeof opened === 'string') return false
  await partner.save({ channels: opened })
  await partner.member.backUp()
  return true
}

/** The step that the partner has not yet taken on its new end of the channel. */
type PartnerTask = 'open' | 'connect'

/**
 * Opens and connects this member's end of a new channel: the first one, or a replacement during a repair. Resolves with
 * the numbers of both ends, or with the step that the partner did not take before the timeout.
 */
export async function openPair(
  partner: Partner,
  trust: TrustOptions,
  waiting: WaitOptions,
): Promise<ChannelPair | PartnerTask> {
  const [, earlier = -1] = partner.state.channels ?? []
  const [here, there] = [await partner.here(), await partner.there()]
  await checkSuites(here, there)
  await checkConsensus(there)
  const take: TakeStep = (step, contentOf) => once(partner, stepOf(partner, step), contentOf)
  const client = await deployLightClient(here, () => trustIn(there), trust, take)
  const [own] = partner.state.chains
  const relays = own === undefined ? [] : [(await relayAccountOf(own, partner.file)).address]
  const opened = await openEnd(
    here,
    { client: client.address, remote: there.messenger, relays },
    take,
  )
  await announce(here, client)
  await announce(here, opened)
  const notices = new Notices(there, partner.state.line?.account ?? '')
  const what = `the end of ${partner.name}`
  const remote = await waitFor(waiting, what, async () =>
    findEnd(here, there, await notices.list(), earlier),
  )
  if (remote === undefined) return 'open'
  const pair = [opened.result, remote] as const
  await connectEnd(here, pair, take)
  const connectedTo = await waitFor(waiting, `${what} to connect`, async () => {
    const [, , number, isConnected] = await messengerOf(there).call('channelOf', remote)
    return isConnected ? Number(number) : undefined
  })
  if (connectedTo === undefined) return 'connect'
  if (connectedTo !== opened.result)
    throw new PartnerDiffersError(partner.name, 'its end leads to another channel')
  return pair
}

/**
 * Returns the key under which a step of setting up a channel is recorded in the partner's file. When a repair opens a
 * replacement channel, the key includes the old channel's number, so that its steps are not mistaken for those already
 * done.
 */
export function stepOf({ state: { channels } }: Partner, name: string): string {
  return channels === undefined ? name : `${name} after ${channels[0]}`
}

/**
 * Finds a new end that the partner has announced, with a number above `earlier`, and returns its number. Throws
 * `RELAY_PARTNER_DIFFERS` unless that end leads to our messenger, and its light client started from a block of our
 * chain.
 */
async function findEnd(
  here: RelayChain,
  there: RelayChain,
  notices: readonly TransactionReceipt[],
  earlier: number,
): Promise<number | undefined> {
  const selector = messengerCallOf(there, 'open', [here.messenger, here.messenger]).data.subarray(
    0,
    4,
  )
  const opening = notices.find(
    (one) =>
      bareHex(one.to) === there.messenger &&
      equalBytes(one.input.subarray(0, 4), selector) &&
      doneStepOf(one).result > earlier,
  )
  if (opening === undefined) return undefined
  const channel = doneStepOf(opening).result
  const [client, remote] = await messengerOf(there).call('channelOf', channel)
  if (bareHex(remote) !== here.messenger)
    throw new PartnerDiffersError(
      there.name,
      'its end leads to another messenger, so it has got the line of another channel',
    )
  const creation = notices.find(
    ({ contractAddress }) => bareHex(contractAddress) === bareHex(client),
  )
  if (creation === undefined || !(await startsWithBlockOf(here, there, creation)))
    throw new PartnerDiffersError(
      there.name,
      'its light client is not that of this release, or does not follow your chain',
    )
  return channel
}

async function startsWithBlockOf(
  here: RelayChain,
  there: RelayChain,
  creation: TransactionReceipt,
): Promise<boolean> {
  const { code } = await compiledContract('LightClient', there.account.suite.name)
  const height = Number(bytesToBigInt(creation.input.subarray(code.length, code.length + WORD)))
  if (height > (await here.client.getBlockNumber())) return false
  return isCreation(
    creation,
    (await creationOf(there, 'LightClient', await trustIn(here, height))).data,
  )
}
