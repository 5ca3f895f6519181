/**
 * The transactions that create one end of a channel. `relay connect` sends them for both ends. With `relay link`, each
 * partner sends those of its own end, and records them so that an interrupted command can resume.
 * @module
 */
import { bareHex, bytesToBigInt, concatBytes } from '@bcos-ts/common/internal'
import { trustedBlock, type TrustLevel } from '@bcos-ts/light-client/internal'
import type { Address } from '@bcos-ts/protocol'
import { type AbiItem, type AbiValue, encodeAbi, encodeCall } from '@bcos-ts/protocol/abi'
import { chainHeaderOf, type OutgoingTransaction, type TransactionReceipt } from '@bcos-ts/sdk'
import { CONTROL_ABI, MESSENGER_ABI, TRUST_ABI } from './abi.ts'
import { compiledContract } from './artifacts.ts'
import type { RelayChain } from './chain-port.ts'
import { encodeSealers } from './encode.ts'
import { NotRepairableError } from './errors.ts'
import { isOldMessenger } from './old-contracts.ts'
import { hasJustReplacedSealers } from './sealer-changes.ts'
import { functionOf } from './target-port.ts'

const TRUST_DAYS_DEFAULT = 30
const DAY_MS = 86_400_000
const WORD = 32

/** Options for how readily a light client accepts a change of sealers, and how long it stays valid without new headers. */
export interface TrustOptions {
  /**
   * How many of the known sealers must sign a header that lists other sealers: more than a third, or a quorum.
   * @default 'third'
   */
  readonly trustLevel?: TrustLevel | undefined
  /**
   * The light client expires when its newest header is older than this many days. A relay sends a header each day.
   * @default 30
   */
  readonly trustDays?: number | undefined
}

/** The outcome of a committed transaction that is one step of a longer command, such as setting up a channel. */
export interface DoneStep {
  readonly hash: string
  readonly block: number
  /** The address of the contract that the transaction created, as 40 hexadecimal digits. Zeros for a call. */
  readonly address: string
  /** The number that the call returned, such as that of a new channel or message. 0 for a deployment. */
  readonly result: number
}

/**
 * Runs one step of setting up a channel: sends the transaction that `contentOf` builds, and waits for its commit. An
 * implementation may remember the name `step`, and return the earlier outcome instead of sending again.
 */
export type TakeStep = (
  step: string,
  contentOf: () => OutgoingTransaction | Promise<OutgoingTransaction>,
) => Promise<DoneStep>

type Sender = Pick<RelayChain, 'client' | 'account'>

/** A {@link TakeStep} that always sends the transaction, and keeps no record of earlier steps. */
export function directly({ client, account }: Sender): TakeStep {
  return async (_, contentOf) => doneStepOf(await client.send(account, await contentOf()))
}

/**
 * Deploys a `LightClient` contract, and configures its trust unless that is the default. `startOf` supplies the block
 * to start from.
 */
export async function deployLightClient(
  here: Sender,
  startOf: () => ReturnType<typeof trustIn>,
  trust: TrustOptions,
  take: TakeStep,
): Promise<DoneStep> {
  const client = await take('light client', async () =>
    creationOf(here, 'LightClient', await startOf()),
  )
  const args = trustArguments(trust)
  if (args !== undefined)
    await take('trust', () => callOf(here, { ...client, abi: TRUST_ABI }, 'configure', args))
  return client
}

/**
 * Opens a channel end that leads to the messenger contract `remote`, and sets its trusted relays. `result` of the
 * returned step is the new channel's number.
 */
export async function openEnd(
  here: RelayChain,
  {
    client,
    remote,
    relays,
  }: Readonly<Record<'client' | 'remote', Address> & { relays: readonly Address[] }>,
  take: TakeStep,
): Promise<DoneStep> {
  const opened = await take('open', () => messengerCallOf(here, 'open', [client, remote]))
  if (relays.length > 0 && !(await isOldMessenger(here.client, here.messenger)))
    await take('relays', () => messengerCallOf(here, 'setRelays', [opened.result, relays]))
  return opened
}

export function connectEnd(
  here: RelayChain,
  channels: readonly [own: number, remote: number],
  take: TakeStep,
): Promise<DoneStep> {
  return take('connect', () => messengerCallOf(here, 'connect', channels))
}

/**
 * Returns the constructor arguments of a `LightClient` that follows the chain `there` from block `height`, by default
 * the newest. Throws `RELAY_NOT_REPAIRABLE` if the newest block has just replaced all sealers, because the client would
 * refuse the next block.
 */
export async function trustIn(
  there: RelayChain,
  height?: number,
): Promise<readonly [number, Uint8Array, Uint8Array, boolean]> {
  const number = height ?? (await there.client.getBlockNumber())
  if (height === undefined && (await hasJustReplacedSealers(there.client)))
    throw new NotRepairableError(
      `to ${there.name}`,
      'its newest block has replaced its sealers, so a light client would refuse the next one. Send any transaction there, and repeat this',
    )
  const header = chainHeaderOf(await there.client.getBlockHeaderByNumber(number))
  const suite = await there.client.suite()
  const { hash, sealers } = trustedBlock(header, suite)
  return [number, hash, encodeSealers(sealers), suite.name === 'guomi']
}

/** Returns the arguments for `LightClient.configure`, or `undefined` if the options equal the contract's defaults. */
export function trustArguments(options: TrustOptions): readonly [boolean, number] | undefined {
  const { trustLevel = 'third', trustDays = TRUST_DAYS_DEFAULT } = options
  if (trustLevel === 'third' && trustDays === TRUST_DAYS_DEFAULT) return undefined
  return [trustLevel === 'quorum', Math.round(trustDays * DAY_MS)]
}

export function messengerCallOf(
  here: RelayChain,
  name: string,
  args: readonly AbiValue[],
): OutgoingTransaction {
  const messenger = { address: here.messenger, abi: [...MESSENGER_ABI, ...CONTROL_ABI] }
  return callOf(here, messenger, name, args)
}

export function doneStepOf(receipt: TransactionReceipt): DoneStep {
  const address = bareHex(receipt.contractAddress)
  const isCreation = /[^0]/.test(address)
  return {
    hash: receipt.transactionHash,
    block: receipt.blockNumber,
    address,
    result: isCreation ? 0 : Number(bytesToBigInt(receipt.output.subarray(0, WORD))),
  }
}

/** Builds the transaction that deploys one of this package's contracts. */
export async function creationOf(
  { account }: Pick<RelayChain, 'account'>,
  name: string,
  args: readonly AbiValue[] = [],
): Promise<OutgoingTransaction> {
  const { abi, code } = await compiledContract(name, account.suite.name)
  const types = abi.find(({ type }) => type === 'constructor')?.inputs?.map(({ type }) => type)
  return { data: concatBytes(code, encodeAbi(types ?? [], args)) }
}

/** Builds the transaction that calls the function `name` of `contract`. */
export function callOf(
  { account }: Pick<RelayChain, 'account'>,
  contract: { readonly address: string; readonly abi: readonly AbiItem[] },
  name: string,
  args: readonly AbiValue[],
): OutgoingTransaction {
  return {
    to: contract.address,
    data: encodeCall(functionOf(contract.abi, name), args, account.suite),
  }
}
