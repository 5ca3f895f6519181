/**
 * Commands that prove the amount of one hidden payment, and that verify such a proof.
 * @module
 */
import { existsSync } from 'node:fs'
import { isBcosError, parseJsonText } from '@bcos-ts/common/internal'
import {
  auditHiddenAsset,
  discloseAuditedPayment,
  type DisclosedPayment,
  verifyHiddenDisclosure,
} from '@bcos-ts/privacy'
import {
  createEvidence,
  inspectEvidence,
  type NativeResult,
  type SigningAccount,
  verifyEvidence,
} from '@bcos-ts/sdk/internal'
import { OutputExistsError, readText } from '@bcos-ts/shell/internal'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { ConsoleStateError } from '../errors.ts'
import { fields, type Output } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import { historyOutput } from './hidden-records.ts'
import {
  ASSET,
  BLOCKS,
  fileOf,
  KEY_FILE,
  OUTPUT,
  listingOf,
  readOnly,
  save,
  THEME,
  viewingKeyIn,
  wallet,
} from './hidden-shared.ts'
import { ACCOUNT, ACCOUNT_EXAMPLE } from './shared.ts'

const AUDITOR_FILE: Parameter = { ...KEY_FILE, help: "file with the auditor's viewing key" }

/** If no later block makes the evidence final yet, the account causes one, provided that it may write. */
async function saveEvidence(
  session: Session,
  args: Arguments,
  { disclosure, result }: DisclosedPayment<NativeResult>,
  account?: SigningAccount,
): Promise<Output> {
  const { client } = session
  const hash = result.receipt.transactionHash
  const evidence = await createEvidence(client, hash, { makeBlockWith: account }).catch(
    (error: unknown) => {
      if (account === undefined || !isBcosError(error)) throw error
      return createEvidence(client, hash)
    },
  )
  // Only its own hash proves a block of Raft, which has no signatures, and a block without a successor.
  const isSigned =
    evidence.block.signatures.length > 0 && inspectEvidence(evidence).isFinal === true
  const anchor = isSigned ? evidence.anchors.hashes[0] : evidence.summary.blockHash
  const text = JSON.stringify({ disclosure, evidence }, undefined, 2)
  return save(args, text, `verifyHiddenPayment ${args.get('file')} ${anchor}`)
}

async function disclose(session: Session, args: Arguments): Promise<Output> {
  if (existsSync(args.get('file'))) throw new OutputExistsError(args.get('file'))
  const disclosed = await (await wallet(session, args)).disclose(args.number('record'))
  return saveEvidence(session, args, disclosed, await session.account())
}

async function discloseAudited(session: Session, args: Arguments): Promise<Output> {
  const disclosed = await discloseAuditedPayment(await readOnly(session), {
    asset: args.get('asset'),
    owner: args.get('account'),
    index: args.number('record'),
    viewingKey: await viewingKeyIn(session, args.get('viewingKeyFile')),
  })
  return saveEvidence(session, args, disclosed)
}

async function verify(_: Session, args: Arguments): Promise<Output> {
  const file: object = Object(parseJsonText(await readText(args.get('file'))))
  if (!('evidence' in file && 'disclosure' in file))
    throw new ConsoleStateError(args.get('file'), 'it is not a file of discloseHiddenPayment')
  const proven = verifyEvidence(file.evidence, { blockHash: args.get('blockHash') })
  const { asset, amount, from, to, blockNumber, memo, offer, limit, reference } =
    verifyHiddenDisclosure(file.disclosure, proven, { allowsLimit: true })
  // Anybody can create an asset whose name looks like another one.
  const name = asset.replaceAll(
    /[^\w.\u4000-\u9FFF-]/gu,
    (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`,
  )
  return fields([
    [limit === undefined ? 'proven amount' : 'amount, NOT FULLY PROVEN', String(amount)],
    ['asset', name],
    ['from', from],
    ['to', to],
    ['block', blockNumber],
    ...(BigInt(memo) === 0n ? [] : [['memo', memo] as const]),
    ...(reference === undefined ? [] : [['reference', JSON.stringify(reference)] as const]),
    ...(offer === undefined ? [] : [['offer', offer] as const]),
    ...(limit === undefined ? [] : [['limit', limit] as const]),
  ])
}

export const HIDDEN_DISCLOSURE_COMMANDS: readonly ConsoleCommand[] = [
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
    details:
      'It also works for an account that is frozen, or whose member has left. For a retired account, run actFor first.',
    example: 'discloseHiddenPayment cny 1 viewing.pem payment.json',
    run: disclose,
  },
  {
    name: 'listAuditedPayments',
    theme: THEME,
    summary: "as the auditor, list all payments with their numbers in the payer's records",
    parameters: [ASSET, AUDITOR_FILE, ...BLOCKS],
    example: 'listAuditedPayments cny auditor.pem',
    run: async (session, args) => {
      const audit = await listingOf(session, args)
      const records = await auditHiddenAsset(await readOnly(session), audit)
      return historyOutput(records.filter(({ kind }) => kind === 'payment'))
    },
  },
  {
    name: 'discloseAuditedPayment',
    theme: THEME,
    summary: 'as the auditor, write such evidence of any payment; sends nothing',
    parameters: [
      ASSET,
      { ...ACCOUNT, help: 'address of the payer' },
      { name: 'record', kind: 'number', help: 'its number in listAuditedPayments' },
      AUDITOR_FILE,
      OUTPUT,
    ],
    example: `discloseAuditedPayment cny ${ACCOUNT_EXAMPLE} 1 auditor.pem payment.json`,
    run: discloseAudited,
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
