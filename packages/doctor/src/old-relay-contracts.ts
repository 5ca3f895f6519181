import { findOldContracts, relayErrorGuide } from '@bcos-ts/relay'
import { readRelayFile, type RelayChainSetting } from '@bcos-ts/relay/settings'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { failed, type Finding, ok, warning, wrong } from './finding.ts'

const TIMEOUT_MS = 5000

/** Checks the version of the contracts on each 2.x chain in the settings of a relay. It reads no keys. */
export async function checkRelayContracts(file: string): Promise<readonly Finding[]> {
  const check = 'settings of the relay'
  try {
    const settings = await readRelayFile(file)
    if (settings === undefined) {
      return [wrong(check, `there is no ${file}`, 'Name the file of `bcos-ts relay connect`.')]
    }
    return await Promise.all(settings.chains.filter(hasContracts).map(checkChain))
  } catch (error) {
    return [failed(check, error)]
  }
}

function hasContracts({ messenger = '' }: RelayChainSetting): boolean {
  return messenger !== ''
}

/** Another chain that is away is no fault of this node, so it is only a warning. */
async function checkChain({ name, url, group, messenger }: RelayChainSetting): Promise<Finding> {
  const check = `relay contracts on ${name}`
  const transport = httpTransport({ url, timeoutMs: TIMEOUT_MS })
  const client = new Client({ transport, groupId: group })
  try {
    const [old] = await findOldContracts([{ name, client, messenger }])
    if (old === undefined) return ok(check, 'no messenger of version 1 is in use')
    return warning(check, `${old.message} (${old.code})`, relayErrorGuide[old.code].remedy)
  } catch (error) {
    return { ...failed(check, error), state: 'warning' }
  } finally {
    await client.close()
  }
}
