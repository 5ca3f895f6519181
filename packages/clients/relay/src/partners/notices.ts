/**
 * Lets a member point a partner, who can only read its chain, to certain transactions. The member announces each one as
 * a version of the name `relay-ACCOUNT` in the name service (CNS).
 * Anybody can add a version to that name. So an announcement holds only a transaction hash, and counts only if the
 * member's account signed that transaction.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { type Client, Cns, generateAccount, type TransactionReceipt } from '@bcos-ts/sdk'
import { withRefusalAsCode } from '@bcos-ts/sdk/internal'
import { UsageError } from '@bcos-ts/shell/internal'
import { ChainPort, type RelayChain } from '../chain-port.ts'
import type { DoneStep } from '../end-steps.ts'
import { readChannels } from '../routes.ts'
import { readRelayFile } from '../settings/relay-file.ts'
import { managedRelayFiles } from './managed-settings.ts'

const nameOf = (account: string): string => `relay-${account}`

/**
 * Announces a committed transaction in the name service, unless it is listed already. Throws `CLI_USAGE` if the group
 * does not let this account register names.
 */
export async function announce(chain: RelayChain, { hash, address }: DoneStep): Promise<void> {
  const cns = new Cns(chain)
  const name = nameOf(chain.account.address)
  const isListed = async (): Promise<boolean> =>
    (await cns.selectByNameAndVersion(name, hash)).length > 0
  if (await isListed()) return
  const { message } = await withRefusalAsCode(
    cns.registerCns({ name, version: hash, address, abi: '[]' }),
  )
  if (!(await isListed()))
    throw new UsageError(
      'the name service',
      `0x${chain.account.address} cannot register names: ${message}. Let the group allow that, and repeat the command`,
    )
}

/**
 * Whether the client's group has a channel to another chain. It does if the member's relay settings name a messenger
 * contract with a channel there, or if one of `accounts` has published a setup transaction for a partner in the name
 * service.
 */
export async function hasChannel(
  client: Client,
  folder: string,
  accounts: readonly string[],
): Promise<boolean> {
  const user = { client, account: generateAccount(await client.suite()) }
  for (const file of await managedRelayFiles(folder)) {
    for (const { name, group, messenger, isReadOnly } of (await readRelayFile(file))?.chains ??
      []) {
      if (messenger === undefined || isReadOnly === true || group !== client.groupId) continue
      const port = new ChainPort({ ...user, name, messenger, courier: ZERO_ADDRESS })
      if (((await readChannels(port)).ends?.length ?? 0) > 0) return true
    }
  }
  for (const account of accounts)
    if ((await new Cns(user).selectByName(nameOf(bareHex(account)))).length > 0) return true
  return false
}

/**
 * Reads the transactions that an account has announced in the name service. Only successful ones that it signed count.
 */
export class Notices {
  readonly #chain: RelayChain
  readonly #account: string
  readonly #receipts = new Map<string, TransactionReceipt | undefined>()

  constructor(chain: RelayChain, account: string) {
    this.#chain = chain
    this.#account = account
  }

  async list(): Promise<readonly TransactionReceipt[]> {
    for (const { version } of await new Cns(this.#chain).selectByName(nameOf(this.#account))) {
      if (this.#receipts.has(version) || !/^0x[0-9a-f]{64}$/.test(version)) continue
      this.#receipts.set(version, await this.#chain.client.getTransactionReceipt(version))
    }
    return [...this.#receipts.values()].flatMap((receipt) =>
      receipt?.status === 0 && bareHex(receipt.from) === this.#account ? receipt : [],
    )
  }
}
