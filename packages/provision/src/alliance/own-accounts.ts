/**
 * Registers the account of a console that the operator of an organisation runs beside its folder.
 * @module
 */
import { existsSync, readdirSync } from 'node:fs'
import { bareHex, isBcosError, messageOf } from '@bcos-ts/common'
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
 * Lets an account write, if its node belongs to an organisation in the current folder or in `given`. Needs the token of the agent, which
 * only its user can read. A failure is only reported, because the account may have its right from another member.
 * Resolves with the id of the organisation, if the account should accept it as its owner.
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
      await checkOnFurtherNode(folder, signer, say)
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
      // An agent of an earlier release refuses this request.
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

/** The current folder, or one in it, if its node listens at this address. */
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
 * The current folder, or one in it, if exactly this address is that of its node. One whose agent runs comes first. Only such
 * an address may get the token of the node.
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
    // The folder of another user must not stop a command that does not name it.
    if (!isBcosError(error)) throw error
    return undefined
  }
}

/** A further node cannot register, so it only speaks of an account that no member has registered. */
async function checkOnFurtherNode(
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
    // A folder that cannot be listed shows no organisation.
    return []
  }
}
