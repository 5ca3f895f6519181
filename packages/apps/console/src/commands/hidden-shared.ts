/**
 * Parameters, keys and clients of the commands for hidden assets.
 * @module
 */
import { bareHex, fromHex, isBcosError, isHex, to0x } from '@bcos-ts/common/internal'
import {
  type BlockRange,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAudit,
  HiddenWallet,
  type RecordMemory,
  requiredHiddenAuditors,
} from '@bcos-ts/privacy'
import { checkAuditor } from '@bcos-ts/privacy/internal'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { GROUP_MEMBERS_ADDRESS, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import {
  Governance,
  generateAccount,
  NativeContract,
  type NativeResult,
  type SigningAccount,
} from '@bcos-ts/sdk'
import { keyOfFile, openAccountFile, writeNew } from '@bcos-ts/shell/internal'
import { readingsOfUser } from '@bcos-ts/shell/internal/sealed'
import type { Arguments } from '../arguments.ts'
import { ConsoleStateError } from '../errors.ts'
import { fields, type Output } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'

export type Listing = Required<HiddenAudit> & { readonly memory: RecordMemory }

export const ASSET: Parameter = { name: 'asset', kind: 'asset', help: 'name of the asset' }
export const NEW_ASSET: Parameter = { ...ASSET, kind: 'name' }
export const AMOUNT: Parameter = { name: 'amount', kind: 'amount', help: 'number of units' }
export const KEY_FILE: Parameter = {
  name: 'viewingKeyFile',
  kind: 'file',
  help: 'file with your viewing key, from newViewingKey',
}
export const BLOCKS: readonly Parameter[] = [
  { name: 'fromBlock', kind: 'number', help: 'first block', isOptional: true },
  { name: 'toBlock', kind: 'number', help: 'last block', isOptional: true },
]
export const THEME = 'hidden assets'

const ANY_FUNCTION = new Uint8Array(4)

/** {@link contract}, for a decision of the group. */
export async function governedContract(session: Session): Promise<NativeContract> {
  return contract(session, (await session.administrator()).account)
}

/** Throws `CONSOLE_STATE` for a group without hidden assets. */
export async function contract(session: Session, reader?: SigningAccount): Promise<NativeContract> {
  const { client } = session
  const account = reader ?? (await session.user()).account
  const answer = await client.call(ZERO_ADDRESS, HIDDEN_ASSET_ADDRESS, ANY_FUNCTION)
  if (answer.status === 0) return new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)
  throw new ConsoleStateError(
    `group ${session.groupId}`,
    'its genesis does not contain hidden_transfers=true in the section [extensions]; a running group votes on it with "bcos-ts extension"',
  )
}

export async function viewingKeyIn(session: Session, file: string): Promise<Uint8Array> {
  const opened = await openAccountFile(file, { curve: 'secp256k1' })
  const { secretKey } = await keyOfFile(opened, () => session.askPassword(file))
  return secretKey
}

export async function wallet(
  session: Session,
  args: Arguments,
  file: string = args.get('viewingKeyFile'),
  asset: string = args.get('asset'),
): Promise<HiddenWallet<NativeResult>> {
  return walletWith(session, asset, await viewingKeyIn(session, file))
}

export async function walletWith(
  session: Session,
  asset: string,
  viewingKey: Uint8Array,
): Promise<HiddenWallet<NativeResult>> {
  const [own, reader] = [await contract(session), await readOnly(session)]
  // A frozen account can make no call, but must still read and prove its payments.
  return new HiddenWallet({
    contract: Object.assign(own, { read: reader.read.bind(reader) }),
    asset,
    viewingKey,
  })
}

/** The wallet for a command that reveals an amount to the auditor. */
export async function payingWallet(
  ...given: Parameters<typeof wallet>
): Promise<HiddenWallet<NativeResult>> {
  const [session, args, , asset = args.get('asset')] = given
  const found = await wallet(...given)
  const auditor = await acceptedAuditor(session, asset)
  if (auditor !== undefined) found.acceptAuditor(fromHex(auditor))
  return found
}

/** Resolves with the key of the auditor. Throws `CONSOLE_STATE` after a change that the user has not accepted. */
export async function acceptedAuditor(
  session: Session,
  asset: string,
): Promise<string | undefined> {
  const { auditor, notice } = await checkAuditor(await readOnly(session), asset)
  if (notice === undefined || session.acceptedAuditors.has(notice)) return auditor
  throw new ConsoleStateError(
    asset,
    `${notice}. Nothing was sent. Ask its auditor whether this is its key, and then run: acceptHiddenAuditor ${asset} ${auditor}`,
  )
}

/** For a command that shows no hidden amount to the auditor. */
export async function warnOfAuditor(session: Session, asset: string): Promise<void> {
  const { notice } = await checkAuditor(await readOnly(session), asset)
  if (notice !== undefined) session.say(`Warning about ${asset}: ${notice}.`)
}

/** The auditor of a new asset for which none is named: the one that the group requires, if any. */
export async function defaultAuditor(session: Session): Promise<Uint8Array | undefined> {
  const [required] = (await requiredHiddenAuditors(await readOnly(session))) ?? []
  if (required !== undefined)
    session.say(`The asset gets the auditor that the group requires: ${to0x(required)}`)
  return required
}

/** Tells the creator of an asset what an open group without a committee lacks. */
export async function warnOfNoCommittee(session: Session, isBacked: boolean): Promise<void> {
  const reader = await readOnly(session)
  const { status, output } = await session.client.call(
    reader.account.address,
    GROUP_MEMBERS_ADDRESS,
    selectorOf(GroupSignature.describe, reader.account.suite),
  )
  if (
    (status === 0 && output.length > 0) ||
    (await session.client.getOwner()) !== undefined ||
    (await new Governance(reader).listCommitteeMembers()).length > 0
  )
    return
  const isGuarded = isBacked && (await requiredHiddenAuditors(reader)) !== undefined
  session.say(
    isGuarded
      ? 'Warning: this group has no committee, which should be founded before its first vault. With a vault, only the node key of a sealer can do that: loadAccount NODE/conf/node.key; grantCommitteeMember ACCOUNT'
      : 'Warning: this group has no committee, so anybody can found one, freeze accounts and vote on auditors. Found it first: grantCommitteeMember ACCOUNT',
  )
}

export async function blocksOf(
  { client }: Session,
  args: Arguments,
): Promise<Required<BlockRange>> {
  const toBlock = args.optionalNumber('toBlock', await client.getBlockNumber())
  return { fromBlock: args.optionalNumber('fromBlock', 0), toBlock }
}

/** The asset, the key and the blocks of a command that lists records, and what that key has decrypted before. */
export async function listingOf(session: Session, args: Arguments): Promise<Listing> {
  const { client } = session
  const viewingKey = await viewingKeyIn(session, args.get('viewingKeyFile'))
  const readings = readingsOfUser((await client.suite()).name, client.groupId, viewingKey)
  const memory: RecordMemory = async (block, records) => {
    const hash = await client.getBlockHashByNumber(block).catch((error: unknown) => {
      // A node can have the records of a block that it no longer has.
      if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
      throw error
    })
    if (hash === undefined) return undefined
    // No hash proves the answer to a call, so the records of one node must not stand for those of another.
    const name = `records ${session.connection.endpoint} ${hash} ${records}`
    return { text: readings.find(block, name), keep: (text) => readings.keep(block, name, text) }
  }
  return { asset: args.get('asset'), viewingKey, memory, ...(await blocksOf(session, args)) }
}

/** An auditor needs no account of their own. The account is new each time, so that nobody can have frozen it. */
export async function readOnly(session: Session): Promise<NativeContract> {
  return contract(session, generateAccount(await session.suite()))
}

/** The message does not repeat the text, which may be a private key. */
export function publicKeyIn(args: Arguments, name: string): Uint8Array {
  if (isHex(bareHex(args.get(name)), 33)) return fromHex(args.get(name))
  throw new ConsoleStateError(
    name,
    'a public viewing key has 0x and 66 hexadecimal digits, as newViewingKey prints it',
  )
}

export const OUTPUT: Parameter = { name: 'file', kind: 'file', help: 'the new file' }

export const fileOf = (command: string): Parameter => ({
  ...OUTPUT,
  help: `the file of ${command}`,
})

export async function save(
  args: Arguments,
  text: string,
  next: string,
  more: readonly (readonly [string, string])[] = [],
): Promise<Output> {
  await writeNew(args.get('file'), `${text}\n`, 0o600)
  return fields([['file', args.get('file')], ...more, ['next', next]])
}
