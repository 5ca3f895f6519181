/**
 * The command with which a successor gets the hidden money of a retired account.
 * @module
 */
import { equalBytes, fromHex } from '@bcos-ts/common'
import { publicViewingKey } from '@bcos-ts/privacy'
import { takeOverHidden } from '@bcos-ts/privacy/internal'
import { accountOfSuccessor } from '@bcos-ts/sdk'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { fields, type Output } from '../output.ts'
import type { Session } from '../session.ts'
import { ASSET, contract, KEY_FILE, THEME, viewingKeyIn, acceptedAuditor } from './hidden-shared.ts'
import { ACCOUNT, ACCOUNT_EXAMPLE } from './shared.ts'
import { assertSuccessor } from './successors.ts'

async function takeOver(session: Session, args: Arguments): Promise<Output> {
  const [asset, retired] = [args.get('asset'), args.get('account')]
  await assertSuccessor(session, retired)
  const auditor = await acceptedAuditor(session, asset)
  const signer = await session.signer()
  const [own, inherited] = [
    await contract(session, signer),
    await contract(session, accountOfSuccessor(signer, retired)),
  ]
  const oldKey = await viewingKeyIn(session, args.get('viewingKeyFile'))
  const newFile = args.optional('newKeyFile')
  const newKey = newFile === undefined ? oldKey : await viewingKeyIn(session, newFile)
  if (equalBytes(publicViewingKey(newKey), publicViewingKey(oldKey)))
    session.say(
      'The viewing key stays the same. If somebody else may have it too, they read the new account: run replaceViewingKey.',
    )
  const { moved, locked } = await takeOverHidden(
    asset,
    {
      contract: inherited,
      viewingKey: oldKey,
      auditor: auditor === undefined ? undefined : fromHex(auditor),
    },
    { contract: own, viewingKey: newKey },
  )
  const rest = `${locked} in open offers; repeat the command when they have expired`
  return fields([
    ['moved', String(moved)],
    ...(locked === undefined ? [] : [['left', rest] as const]),
  ])
}

export const TAKE_OVER_HIDDEN: ConsoleCommand = {
  name: 'takeOverHidden',
  theme: THEME,
  summary: 'move the hidden money of a retired account to its successor',
  parameters: [
    ASSET,
    { ...ACCOUNT, help: 'address of the retired account' },
    { ...KEY_FILE, help: 'file with its viewing key' },
    {
      name: 'newKeyFile',
      kind: 'file',
      help: 'file with your viewing key, if it is another one',
      isOptional: true,
    },
  ],
  details:
    'It opens your account if necessary, and can be repeated. If the old viewing key is lost, first run actFor and requestHiddenRecovery.',
  example: `takeOverHidden cny ${ACCOUNT_EXAMPLE} old.pem new.pem`,
  run: (session, args) => session.whileShowing('moving the balance', () => takeOver(session, args)),
}
