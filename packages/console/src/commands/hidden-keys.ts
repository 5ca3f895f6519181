/**
 * Commands that replace viewing keys, and that prove the amount of a payment.
 * @module
 */
import { existsSync } from 'node:fs'
import { bareHex, fromHex, isHex, parseJsonText, to0x } from '@bcos-ts/common'
import {
  allowHiddenAuditor,
  answerHiddenRecovery,
  createAuditorChange,
  createViewingKey,
  HiddenWallet,
  publicViewingKey,
  replaceHiddenAuditor,
  verifyHiddenDisclosure,
} from '@bcos-ts/privacy'
import { ResultCode } from '@bcos-ts/protocol'
import { createEvidence, verifyEvidence } from '@bcos-ts/sdk'
import { OutputExistsError, readText, writeNew } from '@bcos-ts/shell'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { ConsoleStateError } from '../errors.ts'
import { resultOutput, voteOutput } from '../native.ts'
import { fields, type Output } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import {
  AMOUNT,
  ASSET,
  contract,
  KEY_FILE,
  publicKeyIn,
  readOnly,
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
const OUTPUT: Parameter = { name: 'file', kind: 'file', help: 'the new file' }
const KEY_EXAMPLE = `0x02${'4be1'.repeat(16)}`

const fileOf = (command: string): Parameter => ({ ...OUTPUT, help: `the file of ${command}` })

async function save(args: Arguments, text: string, next: string): Promise<Output> {
  await writeNew(args.get('file'), `${text}\n`, 0o600)
  return fields([
    ['file', args.get('file')],
    ['next', next],
  ])
}

/** Mail programs break long lines. */
async function bytesIn(args: Arguments, command: string): Promise<Uint8Array> {
  const digits = bareHex((await readText(args.get('file'))).replaceAll(/\s/g, ''))
  if (digits !== '' && isHex(digits)) return fromHex(digits)
  throw new ConsoleStateError(args.get('file'), `it is not a file of ${command}`)
}

async function disclose(session: Session, args: Arguments): Promise<Output> {
  if (existsSync(args.get('file'))) throw new OutputExistsError(args.get('file'))
  const { disclosure, result } = await (await wallet(session, args)).disclose(args.number('record'))
  const { client, account } = await session.user()
  const evidence = await createEvidence(client, result.receipt.transactionHash, {
    makeBlockWith: account,
  })
  // Blocks of Raft have no signatures that lead from the genesis to them.
  const anchor =
    evidence.block.signatures.length > 0 ? evidence.anchors.hashes[0] : evidence.summary.blockHash
  const text = JSON.stringify({ disclosure, evidence }, undefined, 2)
  return save(args, text, `verifyHiddenPayment ${args.get('file')} ${anchor}`)
}

async function verify(_: Session, args: Arguments): Promise<Output> {
  const file: object = Object(parseJsonText(await readText(args.get('file'))))
  if (!('evidence' in file && 'disclosure' in file))
    throw new ConsoleStateError(args.get('file'), 'it is not a file of discloseHiddenPayment')
  const proven = verifyEvidence(file.evidence, { blockHash: args.get('blockHash') })
  const { asset, amount, from, to, blockNumber, memo, offer } = verifyHiddenDisclosure(
    file.disclosure,
    proven,
  )
  // Anybody can create an asset whose name looks like another one.
  const name = asset.replaceAll(
    /[^\w.\u4000-\u9FFF-]/gu,
    (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`,
  )
  return fields([
    ['proven amount', String(amount)],
    ['asset', name],
    ['from', from],
    ['to', to],
    ['block', blockNumber],
    ...(BigInt(memo) === 0n ? [] : [['memo', memo] as const]),
    ...(offer === undefined ? [] : [['offer', offer] as const]),
  ])
}

export const HIDDEN_KEY_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'replaceViewingKey',
    theme: THEME,
    summary: 'move your balance and pending payments to a new viewing key',
    parameters: [ASSET, KEY_FILE, NEW_KEY_FILE],
    details:
      'Your own offers must be taken or released first. Offers to you become void. If the command is interrupted, the account is paused until you run it again.',
    example: 'replaceViewingKey cny viewing.pem new.pem',
    run: async (session, args) => {
      const newKey = await viewingKeyIn(session, args.get('newKeyFile'))
      return resultOutput(
        'replaceViewingKey',
        await (await wallet(session, args)).replaceKey(newKey),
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
      const change = await createAuditorChange(await readOnly(session), {
        asset: args.get('asset'),
        viewingKey: await viewingKeyIn(session, args.get('newKeyFile')),
        oldKey: old === undefined ? undefined : await viewingKeyIn(session, old),
      })
      const first = old === undefined ? 'the group runs allowHiddenAuditor, and then ' : ''
      return save(
        args,
        to0x(change),
        `${first}the creator of the asset runs replaceHiddenAuditor with this file`,
      )
    },
  },
  {
    name: 'allowHiddenAuditor',
    theme: THEME,
    summary: "for the group, agree to an auditor's new key",
    parameters: [ASSET, NEW_KEY],
    details: 'Needs the right to change the system configuration. In a closed group it is a vote.',
    example: `allowHiddenAuditor cny ${KEY_EXAMPLE}`,
    run: async (session, args) => {
      const key = publicKeyIn(args, 'newKey')
      const result = await allowHiddenAuditor(await contract(session), args.get('asset'), key)
      const code = result.code === ResultCode.voteCounted ? 0 : result.code
      return voteOutput('allowHiddenAuditor', { ...result, code })
    },
  },
  {
    name: 'replaceHiddenAuditor',
    theme: THEME,
    summary: "give an asset its auditor's new key",
    parameters: [ASSET, fileOf('createAuditorChange')],
    details:
      'Needs two of three: the creator of the asset runs it, the file was made with the old key, the group has run allowHiddenAuditor. All open offers become void.',
    example: 'replaceHiddenAuditor cny change.txt',
    run: async (session, args) => {
      const change = await bytesIn(args, 'createAuditorChange')
      return resultOutput(
        'replaceHiddenAuditor',
        await replaceHiddenAuditor(await contract(session), args.get('asset'), change),
      )
    },
  },
  {
    name: 'discloseHiddenPayment',
    theme: THEME,
    summary: 'write evidence of one payment with its amount, which reveals no other',
    parameters: [
      ASSET,
      { name: 'record', kind: 'number', help: 'its number in listHiddenPayments' },
      KEY_FILE,
      OUTPUT,
    ],
    example: 'discloseHiddenPayment cny 1 viewing.pem payment.json',
    run: disclose,
  },
  {
    name: 'verifyHiddenPayment',
    theme: THEME,
    summary: 'verify such evidence, without a node',
    parameters: [
      fileOf('discloseHiddenPayment'),
      {
        name: 'blockHash',
        kind: 'hash',
        help: 'hash of block 0, from another source than the file',
      },
    ],
    example: `verifyHiddenPayment payment.json 0x${'9d41'.repeat(16)}`,
    run: verify,
  },
]
