import { dirname, resolve } from 'node:path'
import { type Clock, systemClock } from '@bcos-ts/common'
import {
  type DeployedMessenger,
  findUnsafeContracts,
  type MessengerOnEthereum,
  type RelayError,
  relayErrorGuide,
} from '@bcos-ts/relay/internal'
import { findProblemsAndPauses } from '@bcos-ts/relay/internal/partners'
import { readRelayFile, type RelayChainSetting } from '@bcos-ts/relay/internal/settings'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { readAuthority } from '@bcos-ts/shell/internal'
import { failed, type Finding, ok, warning, wrong } from './finding.ts'

const TIMEOUT_MS = 5000
const WARNINGS: ReadonlySet<string> = new Set([
  'RELAY_CHAIN_AWAY',
  'RELAY_CLIENT_EXPIRES',
  'RELAY_END_PAUSED',
  'RELAY_END_ALONE',
])

/** A chain that only receives. */
type EthereumSetting = Readonly<Record<'name' | 'url' | 'messenger', string>> &
  Pick<RelayChainSetting, 'caFile'>

type Chain = DeployedMessenger | MessengerOnEthereum

/**
 * Checks the version of the contracts on each chain in the settings of a relay, and the health of their channels.
 * It reads no keys.
 */
export async function checkRelayContracts(
  file: string,
  clock: Clock = systemClock,
): Promise<readonly Finding[]> {
  const check = 'settings of the relay'
  const chains: Chain[] = []
  try {
    const settings = await readRelayFile(file)
    if (settings === undefined) {
      return [wrong(check, `there is no ${file}`, 'Name the file of `bcos-ts relay connect`.')]
    }
    for (const one of [...settings.chains, ...(settings.ethereumChains ?? [])]) {
      if ((one.messenger ?? '') !== '') chains.push(await openChain(one, file))
    }
    const [versions, problems] = await Promise.all([
      Promise.all(chains.map(checkVersion)),
      findProblemsAndPauses(chains, clock),
    ])
    return [...versions.flat(), ...problems.map((one) => findingOf(one, settings.chains))]
  } catch (error) {
    return [failed(check, error)]
  } finally {
    for (const one of chains) await ('client' in one ? one.client : one.transport).close()
  }
}

async function openChain(chain: RelayChainSetting | EthereumSetting, file: string): Promise<Chain> {
  const { name, url, caFile, messenger = '' } = chain
  const ca = caFile && (await readAuthority(resolve(dirname(file), caFile)))
  const transport = httpTransport({ url, ca, timeoutMs: TIMEOUT_MS })
  if (!('group' in chain)) return { name, messenger, transport }
  return { name, messenger, client: new Client({ transport, groupId: chain.group }) }
}

/** Nothing for a chain that is away, which is among the problems of the channels. */
async function checkVersion(chain: Chain): Promise<readonly Finding[]> {
  const check = `relay contracts on ${chain.name}`
  const unsafe = await findUnsafeContracts([chain]).catch(() => undefined)
  if (unsafe?.length === 0) return [ok(check, 'no unsafe messenger is in use')]
  return (unsafe ?? []).map(({ message, code }) =>
    warning(check, `${message} (${code})`, relayErrorGuide[code].remedy),
  )
}

/** Another chain that is away, a decision of guardians, or a channel that a stranger has opened is no fault of this node, so it is only a warning. */
function findingOf(
  { message, code, details }: RelayError,
  chains: readonly RelayChainSetting[],
): Finding {
  const [, name, number] = /^(.*)\/(\d+)$/.exec(String(details['channel'])) ?? []
  const isForeign =
    chains.find((one) => one.name === name)?.channels?.includes(Number(number)) === false
  const isWarning = isForeign || WARNINGS.has(code)
  const make = isWarning ? warning : wrong
  return make('channels of the relay', `${message} (${code})`, relayErrorGuide[code].remedy)
}
