/**
 * Commands for assets with hidden balances and payments.
 * @module
 */
import { fromHex, to0x } from '@bcos-ts/common'
import { generateAccountKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import {
  type BlockRange,
  createHiddenAsset,
  HIDDEN_ASSET_ADDRESS,
  hiddenAssetVersion,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
  upgradeHiddenAsset,
  upgradeHiddenGroup,
} from '@bcos-ts/privacy'
import { accountOf, NativeContract, type NativeResult, type SigningAccount } from '@bcos-ts/sdk'
import { keyOfFile, openAccountFile, writeNew } from '@bcos-ts/shell'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { ConsoleStateError } from '../errors.ts'
import { resultOutput } from '../native.ts'
import { fields, type Output } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import { auditOutput, oldRulesWarning, recordsOutput } from './hidden-records.ts'
import { ACCOUNT, ACCOUNT_EXAMPLE } from './shared.ts'

const ASSET: Parameter = { name: 'asset', kind: 'name', help: 'name of the asset' }
const AMOUNT: Parameter = { name: 'amount', kind: 'amount', help: 'number of units' }
const KEY_FILE: Parameter = {
  name: 'viewingKeyFile',
  kind: 'file',
  help: 'file with your viewing key, from newViewingKey',
}
const BLOCKS: readonly Parameter[] = [
  { name: 'fromBlock', kind: 'number', help: 'first block', isOptional: true },
  { name: 'toBlock', kind: 'number', help: 'last block', isOptional: true },
]
const THEME = 'hidden assets'
const NEEDS = 'Only groups with the extension hidden_transfers have hidden assets.'

const ALL_NODES =
  'Update all nodes of the group first: a node of an older release would compute other results.'

const ANY_FUNCTION = new Uint8Array(4)
/** An auditor only reads, and needs no account of their own. */
const ANY_KEY = new Uint8Array(32).fill(1)

/** Throws `CONSOLE_STATE` for a group without hidden assets. */
async function contract(session: Session, reader?: SigningAccount): Promise<NativeContract> {
  const { client } = session
  const account = reader ?? (await session.user()).account
  const answer = await client.call(account.address, HIDDEN_ASSET_ADDRESS, ANY_FUNCTION)
  if (answer.status === 0) return new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)
  throw new ConsoleStateError(
    `group ${session.groupId}`,
    'its genesis does not contain hidden_transfers=true in the section [extensions]; a running group votes on it with "bcos-ts extension"',
  )
}

async function viewingKeyIn(session: Session, file: string): Promise<Uint8Array> {
  const opened = await openAccountFile(file, { curve: 'secp256k1' })
  const { secretKey } = await keyOfFile(opened, () => session.askPassword(file))
  return secretKey
}

async function wallet(session: Session, args: Arguments): Promise<HiddenWallet<NativeResult>> {
  const viewingKey = await viewingKeyIn(session, args.get('viewingKeyFile'))
  return new HiddenWallet({
    contract: await contract(session),
    asset: args.get('asset'),
    viewingKey,
  })
}

async function blocksOf({ client }: Session, args: Arguments): Promise<Required<BlockRange>> {
  const toBlock = args.optionalNumber('toBlock', await client.getBlockNumber())
  return { fromBlock: args.optionalNumber('fromBlock', 0), toBlock }
}

async function audit(session: Session, args: Arguments): Promise<Output> {
  const viewingKey = await viewingKeyIn(session, args.get('viewingKeyFile'))
  const range = await blocksOf(session, args)
  const reader = await contract(session, accountOf(ANY_KEY, await session.suite()))
  return auditOutput(reader, { asset: args.get('asset'), viewingKey, ...range })
}

export const HIDDEN_ASSET_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'newViewingKey',
    theme: THEME,
    summary: 'create a key that reads an account or, for an auditor, an asset',
    parameters: [{ ...KEY_FILE, help: 'the new file' }],
    details:
      'Who has the file can read the amounts, but not spend. Without it, the balance is lost.',
    example: 'newViewingKey viewing.pem',
    run: async (_session, args) => {
      const key = generateAccountKey('secp256k1')
      const file = args.get('viewingKeyFile')
      await writeNew(file, privateKeyToPem(key), 0o600)
      return fields([
        ['file', file],
        ['public viewing key', to0x(publicViewingKey(key.secretKey))],
      ])
    },
  },
  {
    name: 'createHiddenAsset',
    theme: THEME,
    summary: 'create an asset with hidden balances and payments, and become its issuer',
    parameters: [
      ASSET,
      {
        name: 'auditorKey',
        kind: 'name',
        help: 'public viewing key of an auditor, who can read all payments',
        isOptional: true,
      },
    ],
    details: NEEDS,
    example: 'createHiddenAsset gold',
    run: async (session, args) => {
      const auditor = args.optional('auditorKey')
      const key = auditor === undefined ? undefined : fromHex(auditor)
      const created = await createHiddenAsset(await contract(session), args.get('asset'), key)
      return resultOutput('createHiddenAsset', created)
    },
  },
  {
    name: 'openHiddenAccount',
    theme: THEME,
    summary: 'register a viewing key, so that the account can receive payments',
    parameters: [ASSET, KEY_FILE],
    example: 'openHiddenAccount gold viewing.pem',
    run: async (session, args) => {
      const opened = await (await wallet(session, args)).open()
      const { account } = await session.user()
      return resultOutput('openHiddenAccount', opened, { account: `0x${account.address}` })
    },
  },
  {
    name: 'issueHiddenAsset',
    theme: THEME,
    summary: 'give new units to an account; everyone can see the amount',
    parameters: [ASSET, ACCOUNT, AMOUNT],
    example: `issueHiddenAsset gold ${ACCOUNT_EXAMPLE} 1000`,
    run: async (session, args) => {
      const order = { to: args.get('account'), amount: BigInt(args.get('amount')) }
      const issued = await issueHiddenAsset(await contract(session), args.get('asset'), order)
      return resultOutput('issueHiddenAsset', issued)
    },
  },
  {
    name: 'getHiddenBalance',
    theme: THEME,
    summary: 'show the balance of your account, and the payments to collect',
    parameters: [ASSET, KEY_FILE],
    example: 'getHiddenBalance gold viewing.pem',
    run: async (session, args) => {
      const { available, pending } = await (await wallet(session, args)).balance()
      const asset = args.get('asset')
      const { version } = await hiddenAssetVersion(await contract(session), asset)
      return fields([
        ['available', available.toString()],
        ['pending', pending.toString()],
        ...(version === 1 ? [['warning', oldRulesWarning(asset)] as const] : []),
      ])
    },
  },
  {
    name: 'collectHidden',
    theme: THEME,
    summary: 'make received payments available',
    parameters: [ASSET, KEY_FILE],
    example: 'collectHidden gold viewing.pem',
    run: async (session, args) =>
      resultOutput('collectHidden', await (await wallet(session, args)).collect()),
  },
  {
    name: 'payHidden',
    theme: THEME,
    summary: 'pay an account; only you, the receiver and the auditor can read the amount',
    parameters: [ASSET, ACCOUNT, AMOUNT, KEY_FILE],
    example: `payHidden gold ${ACCOUNT_EXAMPLE} 250 viewing.pem`,
    run: async (session, args) => {
      const payer = await wallet(session, args)
      const paid = await payer.pay(args.get('account'), BigInt(args.get('amount')))
      return resultOutput('payHidden', paid)
    },
  },
  {
    name: 'withdrawHidden',
    theme: THEME,
    summary: 'take units out of the asset; everyone can see the amount',
    parameters: [ASSET, AMOUNT, KEY_FILE],
    example: 'withdrawHidden gold 100 viewing.pem',
    run: async (session, args) => {
      const withdrawn = await (await wallet(session, args)).withdraw(BigInt(args.get('amount')))
      return resultOutput('withdrawHidden', withdrawn)
    },
  },
  {
    name: 'auditHidden',
    theme: THEME,
    summary: 'list all payments of an asset with the key of its auditor',
    parameters: [ASSET, { ...KEY_FILE, help: "file with the auditor's viewing key" }, ...BLOCKS],
    example: 'auditHidden gold auditor.pem',
    run: audit,
  },
  {
    name: 'listHiddenPayments',
    theme: THEME,
    summary: 'list the payments, issues and withdrawals of your account',
    parameters: [ASSET, KEY_FILE, ...BLOCKS],
    example: 'listHiddenPayments gold viewing.pem',
    run: async (session, args) => {
      const range = await blocksOf(session, args)
      return recordsOutput(await (await wallet(session, args)).history(range))
    },
  },
  {
    name: 'restoreHiddenBalance',
    theme: THEME,
    summary: 'make a balance readable again, from its available amount in your books',
    parameters: [ASSET, AMOUNT, KEY_FILE],
    example: 'restoreHiddenBalance gold 5000000000000 viewing.pem',
    run: async (session, args) => {
      const restored = await (await wallet(session, args)).restore(BigInt(args.get('amount')))
      return resultOutput('restoreHiddenBalance', restored)
    },
  },
  {
    name: 'upgradeHiddenAsset',
    theme: THEME,
    summary: 'as its issuer, move an asset to version 2 of the rules',
    parameters: [ASSET],
    details: ALL_NODES,
    example: 'upgradeHiddenAsset gold',
    run: async (session, args) => {
      const upgraded = await upgradeHiddenAsset(await contract(session), args.get('asset'))
      return resultOutput('upgradeHiddenAsset', upgraded)
    },
  },
  {
    name: 'upgradeHiddenGroup',
    theme: THEME,
    summary: 'move all present and future assets of the group to version 2 of the rules',
    parameters: [],
    details: `Needs the right to change the system configuration. ${ALL_NODES}`,
    example: 'upgradeHiddenGroup',
    run: async (session) =>
      resultOutput('upgradeHiddenGroup', await upgradeHiddenGroup(await contract(session))),
  },
]
