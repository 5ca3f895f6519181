/**
 * Commands that replace viewing keys, and that decide on auditors.
 * @module
 */
import { bareHex, fromHex, isHex, to0x } from '@bcos-ts/common/internal'
import {
  allowHiddenAuditor,
  answerHiddenRecovery,
  createAuditorChange,
  createViewingKey,
  HiddenWallet,
  publicViewingKey,
  requireHiddenAuditor,
} from '@bcos-ts/privacy'
import { checkAuditor } from '@bcos-ts/privacy/internal'
import { readText } from '@bcos-ts/shell'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { ConsoleStateError } from '../errors.ts'
import { resultOutput, voteOutput } from '../native.ts'
import { fields } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import { sendAuditorChange } from './hidden-creator.ts'
import {
  AMOUNT,
  ASSET,
  contract,
  governedContract,
  fileOf,
  KEY_FILE,
  OUTPUT,
  payingWallet,
  publicKeyIn,
  readOnly,
  save,
  THEME,
  viewingKeyIn,
  wallet,
} from './hidden-shared.ts'
import { ACCOUNT, ACCOUNT_EXAMPLE } from './shared.ts'

const NEW_KEY_FILE: Parameter = {
  name: 'newKeyFile',
  kind: 'file',
  help: 'file with the new viewing key, from newViewingKey',
}
const NEW_KEY: Parameter = { name: 'newKey', kind: 'name', help: 'the new public viewing key' }
const KEY_EXAMPLE = `0x02${'4be1'.repeat(16)}`

/** Mail programs break long lines. */
async function bytesIn(args: Arguments, command: string): Promise<Uint8Array> {
  const digits = bareHex((await readText(args.get('file'))).replaceAll(/\s/g, ''))
  if (digits !== '' && isHex(digits)) return fromHex(digits)
  throw new ConsoleStateError(args.get('file'), `it is not a file of ${command}`)
}

export const HIDDEN_KEY_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'replaceViewingKey',
    theme: THEME,
    summary: 'move your balance and pending payments to a new viewing key',
    parameters: [ASSET, KEY_FILE, NEW_KEY_FILE],
    details:
      'Your own offers, and your swaps for a price in this asset, must be taken or released first. Offers to you become void. If the command is interrupted, the account is paused until you run it again.',
    example: 'replaceViewingKey cny viewing.pem new.pem',
    run: async (session, args) => {
      const newKey = await viewingKeyIn(session, args.get('newKeyFile'))
      return resultOutput(
        'replaceViewingKey',
        await (await payingWallet(session, args)).replaceKey(newKey),
      )
    },
  },
  {
    name: 'requestHiddenRecovery',
    theme: THEME,
    summary: 'after the loss of your viewing key, pause the account and announce a new key',
    parameters: [ASSET, NEW_KEY_FILE],
    details: 'Then tell the auditor the account and the new public key.',
    example: 'requestHiddenRecovery cny new.pem',
    run: async (session, args) => {
      const viewingKey = await viewingKeyIn(session, args.get('newKeyFile'))
      const init = { contract: await contract(session), asset: args.get('asset'), viewingKey }
      const result = await session.whileShowing('adding up the records, 100 in each block', () =>
        new HiddenWallet(init).requestRecovery(),
      )
      return resultOutput('requestHiddenRecovery', result, {
        account: `0x${init.contract.account.address}`,
        newKey: to0x(publicViewingKey(viewingKey)),
      })
    },
  },
  {
    name: 'answerHiddenRecovery',
    theme: THEME,
    summary: 'as the auditor, encrypt the balance of an account for its new key; sends nothing',
    parameters: [
      ASSET,
      ACCOUNT,
      NEW_KEY,
      { ...KEY_FILE, help: "file with the auditor's viewing key" },
      OUTPUT,
      { ...AMOUNT, help: 'the balance, only if the command asks for it', isOptional: true },
    ],
    details:
      "Get the new key from the owner in person: a thief of the account's key can ask for recovery too.",
    example: `answerHiddenRecovery cny ${ACCOUNT_EXAMPLE} ${KEY_EXAMPLE} auditor.pem answer.txt`,
    run: async (session, args) => {
      const request = {
        asset: args.get('asset'),
        owner: args.get('account'),
        newKey: publicKeyIn(args, 'newKey'),
        viewingKey: await viewingKeyIn(session, args.get('viewingKeyFile')),
        from: BigInt(args.optional('amount') ?? 0),
      }
      const answer = await session.whileShowing('reading the balance', async () =>
        answerHiddenRecovery(await readOnly(session), request),
      )
      return save(args, to0x(answer), 'the owner runs recoverHidden with this file')
    },
  },
  {
    name: 'recoverHidden',
    theme: THEME,
    summary: "give your account its new viewing key, with the auditor's answer",
    parameters: [ASSET, NEW_KEY_FILE, fileOf('answerHiddenRecovery')],
    example: 'recoverHidden cny new.pem answer.txt',
    run: async (session, args) => {
      const own = await wallet(session, args, args.get('newKeyFile'))
      return resultOutput(
        'recoverHidden',
        await own.recover(await bytesIn(args, 'answerHiddenRecovery')),
      )
    },
  },
  {
    name: 'cancelViewingKeyChange',
    theme: THEME,
    summary: 'end the pause of your account, and keep the old viewing key',
    parameters: [ASSET],
    example: 'cancelViewingKeyChange cny',
    run: async (session, args) => {
      const init = {
        contract: await contract(session),
        asset: args.get('asset'),
        viewingKey: createViewingKey(),
      }
      return resultOutput('cancelViewingKeyChange', await new HiddenWallet(init).cancelKeyChange())
    },
  },
  {
    name: 'createAuditorChange',
    theme: THEME,
    summary: 'as the auditor, agree to a new key; sends nothing',
    parameters: [
      ASSET,
      NEW_KEY_FILE,
      OUTPUT,
      {
        name: 'oldKeyFile',
        kind: 'file',
        help: 'file with the present key, unless it is lost',
        isOptional: true,
      },
    ],
    example: 'createAuditorChange cny new.pem change.txt auditor.pem',
    run: async (session, args) => {
      const old = args.optional('oldKeyFile')
      const viewingKey = await viewingKeyIn(session, args.get('newKeyFile'))
      const change = await createAuditorChange(await readOnly(session), {
        asset: args.get('asset'),
        viewingKey,
        oldKey: old === undefined ? undefined : await viewingKeyIn(session, old),
      })
      const first =
        old === undefined
          ? 'the group runs allowHiddenAuditor or requireHiddenAuditor, and then '
          : ''
      return save(
        args,
        to0x(change),
        `${first}the creator of the asset runs replaceHiddenAuditor with this file`,
        [['newKey', to0x(publicViewingKey(viewingKey))]],
      )
    },
  },
  {
    name: 'allowHiddenAuditor',
    theme: THEME,
    summary: "for the group, agree to an auditor's new key",
    parameters: [ASSET, NEW_KEY],
    details: 'A vote of the committee, or of the sealers of a closed group.',
    example: `allowHiddenAuditor cny ${KEY_EXAMPLE}`,
    run: async (session, args) => {
      const key = publicKeyIn(args, 'newKey')
      const result = await allowHiddenAuditor(
        await governedContract(session),
        args.get('asset'),
        key,
      )
      return voteOutput('allowHiddenAuditor', result)
    },
  },
  {
    name: 'replaceHiddenAuditor',
    theme: THEME,
    summary: "give an asset its auditor's new key",
    parameters: [ASSET, fileOf('createAuditorChange')],
    details:
      'Needs two of three: the creator of the asset runs it, the file was made with the old key, the group has run allowHiddenAuditor. Without the old key, all open offers become void.',
    example: 'replaceHiddenAuditor cny change.txt',
    run: async (session, args) => {
      const change = await bytesIn(args, 'createAuditorChange')
      return resultOutput(
        'replaceHiddenAuditor',
        await sendAuditorChange(session, args.get('asset'), change),
      )
    },
  },
  {
    name: 'acceptHiddenAuditor',
    theme: THEME,
    summary: 'pay again in an asset whose auditor was replaced without its old key',
    parameters: [ASSET, { ...NEW_KEY, help: 'the public key that the new auditor has told you' }],
    example: `acceptHiddenAuditor cny ${KEY_EXAMPLE}`,
    run: async (session, args) => {
      const [asset, key] = [args.get('asset'), to0x(publicKeyIn(args, 'newKey'))]
      const { auditor = 'unknown', notice } = await checkAuditor(await readOnly(session), asset)
      if (auditor !== key)
        throw new ConsoleStateError(asset, `its auditor is ${auditor}, and not ${key}`)
      if (notice !== undefined) session.acceptedAuditors.add(notice)
      return fields([['accepted auditor', key]])
    },
  },
  {
    name: 'requireHiddenAuditor',
    theme: THEME,
    summary: "vote that every asset must have the regulator's key as its auditor",
    parameters: [
      { name: 'auditorKey', kind: 'name', help: 'its public viewing key, or none' },
      {
        name: 'only',
        kind: 'name',
        help: 'the word only, if assets may not keep a key that was required before',
        isOptional: true,
      },
    ],
    details:
      'A vote of the committee, or of the sealers of a closed group. An asset with another auditor can then only be withdrawn, until replaceHiddenAuditor gives it this key.',
    example: `requireHiddenAuditor ${KEY_EXAMPLE}`,
    run: async (session, args) => {
      const only = args.optional('only')
      if (only !== undefined && only !== 'only')
        throw new ConsoleStateError(only, 'only the word only can follow the key')
      const key =
        args.get('auditorKey') === 'none' ? new Uint8Array() : publicKeyIn(args, 'auditorKey')
      const options = { endsEarlierKeys: only !== undefined }
      return voteOutput(
        'requireHiddenAuditor',
        await requireHiddenAuditor(await governedContract(session), key, options),
      )
    },
  },
]
