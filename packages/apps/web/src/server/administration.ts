/**
 * Routes with which administrators manage users and API tokens, and read the log.
 * @module
 */
import { UsageError } from '@bcos-ts/shell/internal'
import type { ActionLog } from './action-log.ts'
import { type Caller, type DeclaredRoute, inputRoute, jsonRoute, type Route } from './caller.ts'
import { checkedPassword, type PasswordFile } from './password-file.ts'
import { roleOf, type SecretSource, WEB_ROLES } from './roles.ts'
import type { Tokens } from './tokens.ts'

export function administrationRoutes(
  log: ActionLog,
  passwords: PasswordFile | undefined,
  tokens: Tokens | undefined,
): readonly DeclaredRoute[] {
  const readLog = jsonRoute((query) => {
    const before = query.get('before') ?? ''
    return log.read(/^\d{1,15}$/.test(before) ? Number(before) : undefined)
  })
  return [
    ['GET /api/actions', 'administrator', readLog],
    ['GET /api/users', 'administrator', jsonRoute(() => passwords?.users() ?? [])],
    ['POST /api/users', 'administrator', changeUser(passwords)],
    ['GET /api/tokens', 'administrator', jsonRoute(() => tokens?.list() ?? [])],
    ['POST /api/tokens', 'administrator', changeToken(tokens)],
  ]
}

/** Who sets a secret: a user, or the owner of the files, for whom the login link of the command stands. */
const sourceOf = ({ user }: Caller): SecretSource => (user?.name === '' ? 'owner' : 'user')

/** The route that changes an API token. `change` is `add`, `renew` or `remove`. The first two answer with the token. */
function changeToken(tokens: Tokens | undefined): Route {
  return inputRoute(async (input, caller) => {
    if (tokens === undefined) throw new UsageError('tokens', 'start the console with --data')
    const [change, name] = [input.oneOf('change', ['add', 'renew', 'remove']), input.text('name')]
    const isKnown = (await tokens.list()).some((one) => one.name === name)
    if (isKnown === (change === 'add'))
      throw new UsageError(name, isKnown ? 'this token exists already' : 'there is no such token')
    if (change === 'remove') return caller.act('removeToken', { name }, () => tokens.remove(name))
    const { role } = input.givenTexts('role')
    const token = await caller.act(`${change}Token`, { name, role }, () =>
      tokens.add(name, role, sourceOf(caller)),
    )
    return { token }
  })
}

/** The route that changes a user. `change` is `add`, `role`, `password` or `remove`. */
function changeUser(passwords: PasswordFile | undefined): Route {
  return inputRoute(
    async (input, caller) => {
      if (passwords === undefined) throw new UsageError('users', 'start the console with --users')
      const [change, name] = [input.text('change'), input.text('name')]
      const isKnown = (await passwords.users()).some((one) => one.name === name)
      if (isKnown === (change === 'add')) {
        throw new UsageError(name, isKnown ? 'this user exists already' : 'there is no such user')
      }
      if (change === 'remove')
        return caller.act('removeUser', { name }, () => passwords.remove(name))
      const role = change === 'password' ? undefined : checkedRole(input.text('role'))
      const password = change === 'role' ? undefined : checkedPassword(input.text('password'))
      const action = isKnown ? (role === undefined ? 'setPassword' : 'setRole') : 'addUser'
      const setter = { by: caller.user?.credential, source: sourceOf(caller) }
      return caller.act(action, { name, role }, () =>
        passwords.set({ name, role, password, ...setter }),
      )
    },
    ({ code, details }) => ({ code, details }),
  )
}

function checkedRole(text: string): (typeof WEB_ROLES)[number] {
  const role = roleOf(text)
  if (role === undefined) throw new UsageError('role', `choose one of ${WEB_ROLES.join(', ')}`)
  return role
}
