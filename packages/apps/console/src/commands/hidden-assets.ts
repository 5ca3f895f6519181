/**
 * Commands for assets with hidden balances and payments.
 * @module
 */
import { fromHex, to0x } from '@bcos-ts/common'
import { generateAccountKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import {
  createHiddenAsset,
  hiddenAssetVersion,
  issueHiddenAsset,
  publicViewingKey,
  upgradeHiddenAsset,
  upgradeHiddenGroup,
} from '@bcos-ts/privacy/internal'
import { writeNew } from '@bcos-ts/shell/internal'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { resultOutput } from '../native.ts'
import { fields, type Output } from '../output.ts'
import type { Session } from '../session.ts'
import { HIDDEN_DISCLOSURE_COMMANDS } from './hidden-disclosures.ts'
import { HIDDEN_KEY_COMMANDS } from './hidden-keys.ts'
import { auditOutput, historyOutput, oldRulesWarning } from './hidden-records.ts'
import { HIDDEN_SETTLEMENT_COMMANDS } from './hidden-settlement.ts'
import {
  AMOUNT,
  ASSET,
  BLOCKS,
  contract,
  governedContract,
  defaultAuditor,
  KEY_FILE,
  NEW_ASSET,
  payingWallet,
  listingOf,
  readOnly,
  THEME,
  wallet,
  walletWith,
  warnOfAuditor,
  warnOfNoCommittee,
} from './hidden-shared.ts'
import { TAKE_OVER_HIDDEN } from './hidden-take-over.ts'
import { ACCOUNT, ACCOUNT_EXAMPLE } from './shared.ts'

const NEEDS = 'Only groups with the extension hidden_transfers have hidden assets.'

const PAUSED = 'finish the change of the viewing key, or run cancelViewingKeyChange'

const ALL_NODES =
  'Update all nodes of the group first: a node of an older release would compute other results.'

async function audit(session: Session, args: Arguments): Promise<Output> {
  const listing = await listingOf(session, args)
  const reader = await readOnly(session)
  return session.whileShowing('reading the records', () => auditOutput(reader, listing))
}

export const HIDDEN_ASSET_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'newViewingKey',
    theme: THEME,
    summary: 'create a key that reads an account or, for an auditor, an asset',
    parameters: [{ ...KEY_FILE, help: 'the new file' }],
    details:
      'Who has the file can read the amounts, but not spend. Without it, the balance is lost, unless requestHiddenRecovery can recover it.',
    example: 'newViewingKey viewing.pem',
    run: async (session, args) => {
      const key = generateAccountKey('secp256k1')
      const file = args.get('viewingKeyFile')
      await writeNew(file, privateKeyToPem(key), 0o600)
      await session.keepKey(file)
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
      NEW_ASSET,
      {
        name: 'auditorKey',
        kind: 'name',
        help: 'public viewing key of an auditor, who can read all payments (default: the required one)',
        isOptional: true,
      },
    ],
    details: NEEDS,
    example: 'createHiddenAsset gold',
    run: async (session, args) => {
      const auditor = args.optional('auditorKey')
      const key = auditor === undefined ? await defaultAuditor(session) : fromHex(auditor)
      const created = await createHiddenAsset(await contract(session), args.get('asset'), key)
      if (key !== undefined) await warnOfNoCommittee(session, false)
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
      const { available, pending, locked, isPaused } = await (await wallet(session, args)).balance()
      const asset = args.get('asset')
      const { version } = await hiddenAssetVersion(await readOnly(session), asset)
      await warnOfAuditor(session, asset)
      return fields([
        ['available', available.toString()],
        ['pending', pending.toString()],
        ...(locked === undefined ? [] : [['locked', locked.toString()] as const]),
        ...(isPaused === true ? [['paused', PAUSED] as const] : []),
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
      const payer = await payingWallet(session, args)
      const paid = await payer.pay(args.get('account'), BigInt(args.get('amount')))
      return resultOutput('payHidden', paid)
    },
  },
  {
    name: 'withdrawHidden',
    theme: THEME,
    summary:
      'take units out of the asset, for its token if it has one; everyone can see the amount',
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
      const { asset, viewingKey, ...range } = await listingOf(session, args)
      return historyOutput(await (await walletWith(session, asset, viewingKey)).history(range))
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
      resultOutput('upgradeHiddenGroup', await upgradeHiddenGroup(await governedContract(session))),
  },
  ...HIDDEN_SETTLEMENT_COMMANDS,
  ...HIDDEN_KEY_COMMANDS,
  ...HIDDEN_DISCLOSURE_COMMANDS,
  TAKE_OVER_HIDDEN,
]
