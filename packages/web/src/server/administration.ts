/**
 * Routes with which administrators manage users and API tokens, and read the log.
 * @module
 */
import { UsageError } from '@bcos-ts/shell/internal'
import type { ActionLog } from './action-log.ts'
import type { Caller, DeclaredRoute, Route } from './caller.ts'
import { sendJson } from './exchange.ts'
import { answerInput } from './input.ts'
import { checkedPassword, type PasswordFile } from './password-file.ts'
import { roleOf, type SecretSource, WEB_ROLES } from './roles.ts'
import type { Tokens } from './tokens.ts'

export function administrationRoutes(
  log: ActionLog,
  passwords: PasswordFile | undefined,
  tokens: Tokens | undefined,
): readonly DeclaredRoute[] {
  return [
    [
      'GET /api/actions',
      'administrator',
      async (exchange) => {
        const before = exchange.url.searchParams.get('before') ?? ''
        const page = await log.read(/^\d{1,15}$/.test(before) ? Number(before) : undefined)
        sendJson(exchange, 200, page)
      },
    ],
    [
      'GET /api/users',
      'administrator',
      async (exchange) => sendJson(exchange, 200, (await passwords?.users()) ?? []),
    ],
    ['POST /api/users', 'administrator', changeUser(passwords)],
    [
      'GET /api/tokens',
      'administrator',
      async (exchange) => sendJson(exchange, 200, (await tokens?.list()) ?? []),
    ],
    ['POST /api/tokens', 'administrator', changeToken(tokens)],
  ]
}

/** The link of the command stands for the owner of the files. */
const sourceOf = ({ user }: Caller): SecretSource => (user?.name === '' ? 'owner' : 'user')

/** `change` is `add`, `renew` or `remove`. The first two answer with the token. */
function changeToken(tokens: Tokens | undefined): Route {
  return (exchange, caller) =>
    answerInput(exchange, async (input) => {
      if (tokens === undefined) throw new UsageError('tokens', 'start the console with --data')
      const [change, name] = [input.oneOf('change', ['add', 'renew', 'remove']), input.text('name')]
      const isKnown = (await tokens.list()).some((one) => one.name === name)
      if (isKnown === (change === 'add'))
        throw new UsageError(name, isKnown ? 'this token exists already' : 'there is no such token')
      if (change === 'remove') {
        await caller.act('removeToken', { name }, () => tokens.remove(name))
        return sendJson(exchange, 200, {})
      }
      const role = input.has('role') ? input.text('role') : undefined
      const token = await caller.act(`${change}Token`, { name, role }, () =>
        tokens.add(name, role, sourceOf(caller)),
      )
      return sendJson(exchange, 200, { token })
    })
}

/** `change` is `add`, `role`, `password` or `remove`. */
function changeUser(passwords: PasswordFile | undefined): Route {
  return (exchange, caller) =>
    answerInput(exchange, async (input) => {
      if (passwords === undefined) throw new UsageError('users', 'start the console with --users')
      const [change, name] = [input.text('change'), input.text('name')]
      const isKnown = (await passwords.users()).some((one) => one.name === name)
      if (isKnown === (change === 'add')) {
        throw new UsageError(name, isKnown ? 'this user exists already' : 'there is no such user')
      }
      if (change === 'remove')
        await caller.act('removeUser', { name }, () => passwords.remove(name))
      else {
        const role = change === 'password' ? undefined : checkedRole(input.text('role'))
        const password = change === 'role' ? undefined : checkedPassword(input.text('password'))
        const action = isKnown ? (role === undefined ? 'setPassword' : 'setRole') : 'addUser'
        await caller.act(action, { name, role }, () =>
          passwords.set({
            name,
            role,
            password,
            by: caller.user?.credential,
            source: sourceOf(caller),
          }),
        )
      }
      sendJson(exchange, 200, {})
    })
}

function checkedRole(text: string): (typeof WEB_ROLES)[number] {
  const role = roleOf(text)
  if (role === undefined) throw new UsageError('role', `choose one of ${WEB_ROLES.join(', ')}`)
  return role
}
