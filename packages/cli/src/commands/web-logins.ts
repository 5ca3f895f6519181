/**
 * Checks that the logins of a web console protect something, before `bcos-ts web` starts it.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readNodeFolder } from '@bcos-ts/node/internal'
import type { ConsoleSettings } from '@bcos-ts/provision/internal/autostart'
import { filesOf, FOLDER_DEFAULT } from '@bcos-ts/provision/internal/organisation'
import { isLoopback } from '@bcos-ts/secure-link/internal'
import { shownUrl, UsageError } from '@bcos-ts/shell/internal'
import { hasWebUsers } from '@bcos-ts/web/internal'
import { organisationOf } from '../organisation-of.ts'

export interface LoginOptions extends ConsoleSettings {
  readonly url?: string
  readonly new?: boolean
  readonly openNode?: boolean
  readonly plainHttp?: boolean
}

export async function assertHasUsers(file: string | undefined): Promise<void> {
  if (file !== undefined && !(await hasWebUsers(file)))
    throw new UsageError('--users', `${file} has no users; add one with --add-user`)
}

/**
 * Throws `CLI_USAGE` if others on the network could read the passwords and tokens of the console, or if its users could go around their
 * roles at the node's port. A console that runs with the organisation is checked only when `--keep` sets it up: nobody watches its later
 * starts, and back ends rely on them.
 */
export function assertLoginsHold(folder: string | undefined, options: LoginOptions): void {
  const { host, trustedProxy = [], plainHttp, users, oidc, openNode } = options
  const isLocal = host === 'localhost' || isLoopback(host)
  if (!isLocal && trustedProxy.length === 0 && plainHttp !== true)
    throw new UsageError(
      '--host',
      'everybody on the network could read passwords and tokens. Put a web server with HTTPS in front, and name it with --trusted-proxy. Otherwise add --plain-http',
    )
  if ((users ?? oidc) === undefined || openNode === true) return
  const remedy = remedyForOpenNode(folder, options)
  if (remedy !== undefined)
    throw new UsageError(
      users === undefined ? '--oidc' : '--users',
      `the node serves clients without a login, so users could go around their roles at its JSON-RPC port. ${remedy}. If no user can reach that port, add --open-node`,
    )
}

/** Returns how to make the node ask for a login, or `undefined` if its operator has set the rights of clients without one. */
function remedyForOpenNode(
  folder: string | undefined,
  { url, tokenFile, new: isNew }: LoginOptions,
): string | undefined {
  if (url !== undefined) {
    const { username, searchParams } = new URL(addressOf('--url', url))
    const hasLogin = tokenFile !== undefined || username !== '' || searchParams.has('token')
    return hasLogin ? undefined : 'Let it require a token, and name one with --token-file'
  }
  const place = folder ?? (isNew === true ? FOLDER_DEFAULT : '.')
  const member = organisationOf(place)
  const file = member === undefined ? join(place, 'config.ini') : filesOf(member).config
  if (!existsSync(file)) return 'Create the organisation without users first'
  if (readNodeFolder(file).config.rpc.access !== undefined) return undefined
  return member === undefined
    ? `Set anonymous_methods=none in [rpc] of ${file}, and restart the node`
    : `Run "bcos-ts close-ports ${member}", and restart the node`
}

export function addressOf(option: string, url: string): string {
  if (/^https?:\/\//.test(url) && URL.canParse(url)) return url
  throw new UsageError(option, `${shownUrl(url)} is not an address such as http://127.0.0.1:8545`)
}
