/**
 * The transactions that create one end of a channel. `relay connect` sends them for both ends at once. With `relay link`, each
 * partner sends its own, and records them so that it can continue.
 * @module
 */
import { bareHex, bytesToBigInt, concatBytes } from '@bcos-ts/common'
import { trustedBlock, type TrustLevel } from '@bcos-ts/light-client'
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

/** How much a light client trusts the sealers that it knows. */
export interface TrustOptions {
  /**
   * How many of them must sign a header that lists other sealers.
   * @default 'third'
   */
  readonly trustLevel?: TrustLevel | undefined
  /**
   * The light client expires when its newest header is older. A relay sends one each day.
   * @default 30
   */
  readonly trustDays?: number | undefined
}

/** A committed transaction. */
export interface DoneStep {
  readonly hash: string
  readonly block: number
  /** Of the contract that it has created, 40 digits. */
  readonly address: string
  /** The number that it has returned, such as that of a channel or a message. */
  readonly result: number
}

/** Commits a transaction, unless it has done this step before. */
export type TakeStep = (
  step: string,
  contentOf: () => OutgoingTransaction | Promise<OutgoingTransaction>,
) => Promise<DoneStep>

type Sender = Pick<RelayChain, 'client' | 'account'>

/** Remembers nothing. */
export function directly({ client, account }: Sender): TakeStep {
  return async (_, contentOf) => doneStepOf(await client.send(account, await contentOf()))
}

/** Deploys a `LightClient` with the arguments of {@link trustIn}. */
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

/** Opens an end that leads to the messenger `remote`, and names its relays. The result of the step is the number of the end. */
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

/** Arguments for a `LightClient` that starts with a block of a chain, by default the newest. Throws `RELAY_NOT_REPAIRABLE`. */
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

/** Arguments for `configure` of a `LightClient`; `undefined` for its defaults. */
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

/** The transaction that deploys a contract of this package. */
export async function creationOf(
  { account }: Pick<RelayChain, 'account'>,
  name: string,
  args: readonly AbiValue[] = [],
): Promise<OutgoingTransaction> {
  const { abi, code } = await compiledContract(name, account.suite.name)
  const types = abi.find(({ type }) => type === 'constructor')?.inputs?.map(({ type }) => type)
  return { data: concatBytes(code, encodeAbi(types ?? [], args)) }
}

/** The transaction that calls a function. */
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
