import type { Address } from '@bcos-ts/protocol'
import { accountFromPem, type SigningAccount } from '../account.ts'
import { Client } from '../client/client.ts'
import { httpTransport } from '../transports/http.ts'

interface ChainContracts {
  /** The name of the chain in messages and addresses, which the operator chooses. */
  readonly name: string
  /** Contracts of a relay, 40 digits; missing before `bcos-ts relay connect` has deployed them. */
  readonly messenger?: Address | undefined
  readonly courier?: Address | undefined
  /** The contracts `RemoteAccount` on this chain, by the names of the chains that they call. */
  readonly remoteAccounts?: Readonly<Record<string, Address>> | undefined
}

/** A chain in a settings file. */
export interface ChainSetting extends ChainContracts {
  /** Address of JSON-RPC. */
  readonly url: string
  /** File with the certificate authority of the node, from the folder of the settings. */
  readonly caFile?: string | undefined
  readonly group: number
  /** Key file of the account that sends transactions, from the folder of the settings. */
  readonly account: string
}

/** Content of the file `relay.json` that `bcos-ts relay connect` writes. */
export interface ChainSettings {
  readonly chains: readonly ChainSetting[]
}

/** A chain with a name and an account. */
export interface NamedChain extends ChainContracts {
  readonly client: Client
  readonly account: SigningAccount
}

/** Whether a value has the form of the settings file. */
export function isChainSettings(value: unknown): value is ChainSettings {
  if (!isObject(value)) return false
  const { chains } = value
  return Array.isArray(chains) && chains.every(isSetting)
}

/** Clients and accounts for the chains of a settings file. `readKey` returns the text of a key or certificate file (PEM). */
export function openChains(
  { chains }: ChainSettings,
  readKey: (file: string) => string | Promise<string>,
): Promise<readonly NamedChain[]> {
  return Promise.all(
    chains.map(async ({ url, caFile, group, account, ...rest }) => ({
      ...rest,
      client: new Client({
        transport: httpTransport({ url, ca: caFile && (await readKey(caFile)) }),
        groupId: group,
      }),
      account: accountFromPem(await readKey(account)),
    })),
  )
}

function isSetting(value: unknown): boolean {
  if (!isObject(value)) return false
  const { name, url, group, account, messenger = '', courier = '', remoteAccounts = {} } = value
  if (!isObject(remoteAccounts) || !Number.isSafeInteger(group)) return false
  const texts = [
    name,
    url,
    value['caFile'] ?? '',
    account,
    messenger,
    courier,
    ...Object.values(remoteAccounts),
  ]
  return texts.every((text) => typeof text === 'string')
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null
}
