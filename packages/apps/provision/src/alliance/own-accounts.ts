/**
 * Registers the console's account automatically when an organisation's operator runs the console beside its folder.
 * @module
 */
import { existsSync, readdirSync } from 'node:fs'
import { bareHex, isBcosError, messageOf } from '@bcos-ts/common/internal'
import { connectAgent } from './connect-agent.ts'
import { localAddresses } from './own-address.ts'
import { filesOf, isOrganisation, readSettings } from './settings.ts'

interface Signer {
  readonly address: string
  readonly groupId: number
  /** `HOST:PORT` of the node. */
  readonly endpoint: string
}

/**
 * Gives the signer's account the right to write, if its node belongs to an organisation in the current folder or in
 * `given`. This needs the agent's token, which only the agent's user can read. A failure is only reported, because
 * another member may have registered the account. Resolves with the organisation's id if the account should accept it
 * as its owner.
 */
export async function registerOwnAccount(
  signer: Signer,
  say: (line: string) => void,
  given?: string,
): Promise<{ readonly owner?: string }> {
  try {
    const folder = organisationAt(signer.endpoint, given)
    if (folder === undefined) return {}
    if (readSettings(folder).furtherNodeOf !== undefined) {
      await checkOnAdditionalNode(folder, signer, say)
      return {}
    }
    const request = { accounts: [signer.address], groups: [signer.groupId], isNewOnly: true }
    const control = connectAgent(folder)
    for (const { account, group } of await control.register({
      ...request,
      right: 'write',
    })) {
      say(`registered the account 0x${account} in ${group}`)
    }
    const address = `0x${bareHex(signer.address)}`
    const owner = (await control.directory()).organisations.find(({ accounts }) =>
      accounts.some(
        (one) => one.address === address && (one.group ?? signer.groupId) === signer.groupId,
      ),
    )
    if (owner?.isSelf === false)
      say(`the transactions of this account are attributed to ${owner.name}, which had it first`)
    const asked = control.ownerToAccept({ account: signer.address, group: signer.groupId })
    return await asked.catch((error: unknown) => {
      // A refusal is not shown, because the account is registered and can write without an owner.
      if (!isBcosError(error, 'ALLIANCE_REFUSED'))
        say(`the account has no owner yet: ${messageOf(error)}`)
      return {}
    })
  } catch (error) {
    if (!isBcosError(error)) throw error
    say(`the account is not registered now: ${messageOf(error)}`)
    return {}
  }
}

/**
 * Finds the organisation whose node listens at `endpoint` on this machine, and whose agent has started. Looks at
 * `given` and at the folders in the current folder.
 */
export function organisationAt(endpoint: string, given = '.'): string | undefined {
  const [, host = '', port] = /^\[?(.*?)\]?:(\d+)$/.exec(endpoint) ?? []
  const isLocal =
    /^(?:localhost|::1|127(?:\.\d+){3})$/.test(host) || localAddresses().includes(host)
  if (!isLocal) return undefined
  return [given, ...entriesHere()].find((folder) => {
    if (!existsSync(filesOf(folder).control)) return false
    const { ports } = readSettings(folder)
    return [ports.rpc, ports.channel].includes(Number(port))
  })
}

/**
 * Finds the organisation, in or directly below the current folder, whose node listens at `url`. Prefers one whose agent
 * is running. Only `127.0.0.1` and `localhost` match, because callers send the node's access token to this URL.
 */
export function organisationAtUrl(
  url: string,
  kind: 'rpc' | 'channel' = 'rpc',
): string | undefined {
  const { hostname = '', port = '' } = URL.canParse(url) ? new URL(url) : {}
  if (hostname !== '127.0.0.1' && hostname !== 'localhost') return undefined
  const found = ['.', ...entriesHere()].filter((folder) => portOf(folder, kind) === Number(port))
  return found.find((folder) => existsSync(filesOf(folder).control)) ?? found[0]
}

function portOf(folder: string, kind: 'rpc' | 'channel'): number | undefined {
  try {
    return isOrganisation(folder) ? readSettings(folder).ports[kind] : undefined
  } catch (error) {
    // Skip an unreadable folder: another user's organisation must not stop a command that does not name it.
    if (!isBcosError(error)) throw error
    return undefined
  }
}

/**
 * An additional node cannot register accounts. If no member has registered this one, tells the user to do so on the
 * first node.
 */
async function checkOnAdditionalNode(
  folder: string,
  { address, groupId }: Signer,
  say: (line: string) => void,
): Promise<void> {
  const { organisations } = await connectAgent(folder).directory()
  const account = `0x${bareHex(address)}`
  const isKnown = organisations.some(({ accounts }) =>
    accounts.some((one) => one.address === account && (one.group ?? groupId) === groupId),
  )
  if (isKnown) return
  say(
    `only the first node registers accounts; run there: bcos-ts account register ${account} --groups ${groupId}`,
  )
}

export function entriesHere(): readonly string[] {
  try {
    return readdirSync('.')
  } catch {
    // If the current folder cannot be listed, treat it as holding no organisation.
    return []
  }
}
