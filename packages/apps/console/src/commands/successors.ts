/**
 * Commands for the owner of an account, and for the successor of a retired one.
 * @module
 */
import { acceptOwner, accountOfSuccessor, ownershipOf } from '@bcos-ts/sdk'
import { endAllowances, takeOverTokens } from '@bcos-ts/sdk/internal'
import type { ConsoleCommand } from '../command.ts'
import { ConsoleStateError } from '../errors.ts'
import { resultOutput } from '../native.ts'
import { fields, json, message } from '../output.ts'
import type { Session } from '../session.ts'
import { ACCOUNT, ACCOUNT_EXAMPLE } from './shared.ts'

const RETIRED = { ...ACCOUNT, help: 'address of the retired account' }

/** Throws `CONSOLE_STATE` in a group whose accounts have no owners. */
async function ownership({ client, groupId }: Session, account: string) {
  const found = await ownershipOf(client, account)
  if (found !== undefined) return found
  throw new ConsoleStateError(
    `group ${groupId}`,
    'it is not closed, or lacks the extension ownership; see bcos-ts extension --help',
  )
}

/** Throws `CONSOLE_STATE` unless the signing account is the last successor of the retired one. */
export async function assertSuccessor(session: Session, retired: string): Promise<void> {
  const signer = `0x${(await session.signer()).address}`
  let last = await ownership(session, retired)
  while (last.successor !== undefined && last.successor !== signer)
    last = await ownership(session, last.successor)
  if (last.successor === signer) return
  const { isRetired, successor } = await ownership(session, retired)
  const reason = isRetired ? 'it has no successor' : 'it is not retired'
  throw new ConsoleStateError(
    retired,
    successor === undefined
      ? `${reason}; its owner runs bcos-ts account replace`
      : `its successor is ${successor}; sign with that account, with loadAccount`,
  )
}

export const SUCCESSOR_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'getAccountOwner',
    theme: 'accounts',
    summary: 'show the member that owns an account, whether it is retired, and its successor',
    parameters: [ACCOUNT],
    example: `getAccountOwner ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => {
      const { owner, isRetired, successor } = await ownership(session, args.get('account'))
      return fields([
        ['owner', owner ?? 'none'],
        ['retired', isRetired],
        ['successor', successor ?? 'none'],
      ])
    },
  },
  {
    name: 'setAccountOwner',
    theme: 'accounts',
    summary: 'let a member own your account, so that it can get the assets back without your key',
    parameters: [{ name: 'member', kind: 'member', help: 'name or own account of the member' }],
    details:
      "This cannot be undone, and the member can then take all assets of the account. A console beside an organisation's folder does it at the first transaction.",
    example: `setAccountOwner ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => {
      const user = await session.user()
      await ownership(session, user.account.address)
      return resultOutput('setAccountOwner', await acceptOwner(user, args.get('member')))
    },
  },
  {
    name: 'actFor',
    theme: 'accounts',
    summary: 'send the following commands in the name of a retired account, as its successor',
    parameters: [RETIRED],
    details: 'loadAccount ends it.',
    example: `actFor ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => {
      const retired = args.get('account')
      await assertSuccessor(session, retired)
      session.actFor(retired)
      return message(`Acting for ${retired}.`, { address: retired })
    },
  },
  {
    name: 'takeOverAssets',
    theme: 'accounts',
    summary: 'move the coin, tokens and NFTs of a retired account to its successor',
    parameters: [
      RETIRED,
      {
        name: 'tokens',
        kind: 'address',
        help: 'the only tokens to move (default: all)',
        isOptional: true,
        isRest: true,
      },
    ],
    details:
      'It moves what the index of the node lists, ends the allowances of the old key, and can be repeated. For a hidden asset use takeOverHidden, and for a claim in a contract use actFor.',
    example: `takeOverAssets ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => {
      const retired = args.get('account')
      await assertSuccessor(session, retired)
      const signer = await session.signer()
      const user = { client: session.client, account: accountOfSuccessor(signer, retired) }
      const moves = await session.whileShowing('moving assets', async (show) => {
        const tokens = args.rest.map(({ text }) => text)
        const init = {
          to: signer.address,
          tokens,
          confirm: (text: string) => session.confirm(text, false),
          show,
        }
        return [...(await takeOverTokens(user, init)), ...(await endAllowances(user, init))]
      })
      const failed = moves.filter(({ problem }) => problem !== undefined)
      if (moves.length === 0) return message('the index lists no coin, token or NFT to move', [])
      if (failed.length === 0) return json(moves)
      const reasons = failed.map(({ token, problem }) => `${token}: ${problem}`).join('; ')
      throw new ConsoleStateError(
        retired,
        `${moves.length - failed.length} of ${moves.length} assets have moved. These have not: ${reasons}`,
      )
    },
  },
]
