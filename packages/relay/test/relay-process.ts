/** Relays messages until it is killed. */
import { fromHex } from '@bcos-ts/common'
import { Relay } from '@bcos-ts/relay'
import { accountOf, Client, httpTransport } from '@bcos-ts/sdk'

interface ChainSetting {
  readonly name: string
  readonly url: string
  readonly messenger: string
  readonly courier: string
  readonly key: string
}

const settings: readonly ChainSetting[] = JSON.parse(process.argv[2] ?? '[]')
const chains = await Promise.all(
  settings.map(async ({ url, name, messenger, courier, key }) => {
    const client = new Client({ transport: httpTransport({ url }) })
    const account = accountOf(fromHex(key), await client.suite())
    return { name, messenger, courier, client, account }
  }),
)
await new Relay({ chains, pollMs: 50 }).run(new AbortController().signal)
