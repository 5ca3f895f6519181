/**
 * Parameters, keys and clients of the commands for hidden assets.
 * @module
 */
import { bareHex, fromHex, isHex } from '@bcos-ts/common'
import { type BlockRange, HIDDEN_ASSET_ADDRESS, HiddenWallet } from '@bcos-ts/privacy'
import { ZERO_ADDRESS } from '@bcos-ts/protocol'
import {
  generateAccount,
  NativeContract,
  type NativeResult,
  type SigningAccount,
} from '@bcos-ts/sdk'
import { keyOfFile, openAccountFile } from '@bcos-ts/shell'
import type { Arguments } from '../arguments.ts'
import { ConsoleStateError } from '../errors.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'

export const ASSET: Parameter = { name: 'asset', kind: 'name', help: 'name of the asset' }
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
  const viewingKey = await viewingKeyIn(session, file)
  return new HiddenWallet({
    contract: await contract(session),
    asset,
    viewingKey,
  })
}

export async function blocksOf(
  { client }: Session,
  args: Arguments,
): Promise<Required<BlockRange>> {
  const toBlock = args.optionalNumber('toBlock', await client.getBlockNumber())
  return { fromBlock: args.optionalNumber('fromBlock', 0), toBlock }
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
