import { dirname, relative } from 'node:path'
import { organisationAtUrl, resolveGroup } from '@bcos-ts/provision/internal/organisation'
import {
  type ConnectedChain,
  type DeployedMessenger,
  findUnsafeContracts,
} from '@bcos-ts/relay/internal'
import {
  connectAndSave,
  connectEthereumAndSave,
  type NamedSetting,
  readRelayFile,
  type RelayChainSetting,
} from '@bcos-ts/relay/internal/settings'
import { shownUrl, type Terminal, UsageError } from '@bcos-ts/shell/internal'
import { append } from '../options.ts'
import {
  FILE_OPTION,
  type FileFlag,
  type RelayContext,
  type TrustFlags,
  trustOptionsOf,
  withTrustOptions,
} from './arguments.ts'

interface ConnectFlags extends FileFlag, TrustFlags {
  readonly caFile?: readonly string[]
  readonly deployer?: readonly string[]
}

const DEPLOYING = 'deploying the contracts'
const NAME_AND_URL = /^([\w-]+)=(https?:\/\/.+)$/

const DEPLOYER_OPTION = [
  '--deployer <name=file>',
  'key (PEM) that deploys on this chain and guards the channel; it is not stored (repeatable)',
  append,
] as const

const CA_OPTION = [
  '--ca-file <name=file>',
  'certificate authority of the node of this chain (repeatable)',
  append,
] as const

export function addConnect({ relay, terminal }: RelayContext): void {
  const command = relay
    .command('connect')
    .description('deploy the contracts on two chains and open a channel between them')
    .argument('<first>', 'name and JSON-RPC address, such as bank=http://127.0.0.1:8545/1')
    .argument('<second>', 'the other chain; the number at the end is the group')
    .option(...FILE_OPTION)
    .option(...DEPLOYER_OPTION)
    .option(...CA_OPTION)
  withTrustOptions(command).action(async (first: string, second: string, flags: ConnectFlags) => {
    const { file } = flags
    const trust = trustOptionsOf(flags)
    const known = (await readRelayFile(file))?.chains ?? []
    const wanted = [await chainOf(first, known), await chainOf(second, known)] as const
    if (wanted[0].name === wanted[1].name) {
      throw new UsageError(shownUrl(second), 'name two different chains')
    }
    const deployers = deployersOf(flags, wanted)
    const onDeploy = (): void => terminal.status(DEPLOYING)
    const withCa = authoritiesOf(flags, wanted)
    const connected = await connectAndSave([withCa(wanted[0]), withCa(wanted[1])], {
      file,
      deployers,
      trust,
      onDeploy,
    })
    terminal.clearStatus()
    terminal.print(summaryOf(connected, file))
    await warnOfOldContracts(terminal, connected)
  })
}

export function addConnectEthereum({ relay, terminal }: RelayContext): void {
  const command = relay
    .command('connect-ethereum')
    .description('open a channel on which a chain sends to an Ethereum chain; nothing returns')
    .argument('<source>', 'name and JSON-RPC address, such as bank=http://127.0.0.1:8545/1')
    .argument('<target>', 'the Ethereum chain, such as hardhat=http://127.0.0.1:9545')
    .requiredOption('--key <file>', 'key of the account that pays there: PEM or 64 digits')
    .option(...FILE_OPTION)
    .option(...DEPLOYER_OPTION)
    .option(...CA_OPTION)
  withTrustOptions(command).action(
    async (first: string, second: string, flags: ConnectFlags & { readonly key: string }) => {
      const { file, key } = flags
      const trust = trustOptionsOf(flags)
      const chains = (await readRelayFile(file))?.chains ?? []
      const wanted = await chainOf(first, chains)
      const [, name, url = ''] = NAME_AND_URL.exec(second) ?? []
      if (name === undefined || [wanted, ...chains].some((one) => one.name === name)) {
        throw new UsageError(
          shownUrl(second),
          'write a name of its own and an address: hardhat=http://127.0.0.1:9545',
        )
      }
      const deployers = deployersOf(flags, [wanted])
      const onDeploy = (): void => terminal.status(DEPLOYING)
      const options = { file, deployers, trust, onDeploy }
      const withCa = authoritiesOf(flags, [wanted, { name }])
      const ends = await connectEthereumAndSave(withCa(wanted), withCa({ name, url, key }), options)
      terminal.clearStatus()
      terminal.print(summaryOf(ends, file))
      await warnOfOldContracts(terminal, [ends[0]])
    },
  )
}

export async function warnOfOldContracts(
  terminal: Terminal,
  chains: readonly DeployedMessenger[],
): Promise<void> {
  // Ignore unreachable chains here: `relay status` and `relay why` report them in their own output.
  const found = await Promise.all(chains.map((one) => findUnsafeContracts([one]).catch(() => [])))
  for (const { message, code } of found.flat()) {
    terminal.say(`warning: ${message}. See: bcos-ts explain ${code}`)
  }
}

/**
 * Parses a chain argument: `bank=http://127.0.0.1:8545/1`, or the name of a chain in the settings. A chain that is not
 * in the settings has no account yet.
 */
async function chainOf(text: string, known: readonly RelayChainSetting[]): Promise<NamedSetting> {
  const [, name = text, url] = NAME_AND_URL.exec(text) ?? []
  const found = known.find((chain) => chain.name === name)
  if (url === undefined) {
    if (found !== undefined) return found
    throw new UsageError(
      shownUrl(text),
      'write a name and an address: bank=http://127.0.0.1:8545/1',
    )
  }
  const [, address = url, group = '1', query = ''] =
    /^(https?:\/\/[^/]+)\/(\d+)(\?.*)?$/.exec(await withGroupNumber(url)) ?? []
  return { ...found, name, url: address.replace(/\/$/, '') + query, group: Number(group) }
}

/**
 * Replaces a group name at the end of `url` with the group's number. This works only if the URL belongs to the node of
 * an organisation whose folder is found on this machine.
 */
async function withGroupNumber(url: string): Promise<string> {
  const [, address = '', name, query = ''] = /^(https?:\/\/[^/]+)\/([^/?]+)(\?.*)?$/.exec(url) ?? []
  const folder = organisationAtUrl(address)
  if (name === undefined || folder === undefined) return url
  return `${address}/${await resolveGroup(folder, name, shownUrl(url))}${query}`
}

/** Parses the `--ca-file` flags. Returns a function that adds the matching `caFile` to a chain's settings. */
function authoritiesOf(
  { caFile = [], file }: ConnectFlags,
  chains: readonly { readonly name: string }[],
) {
  const files = new Map(
    caFile.map((text) => {
      const [, name, path = ''] = /^([\w-]+)=(.+)$/.exec(text) ?? []
      if (chains.some((one) => one.name === name))
        return [name, { caFile: relative(dirname(file), path) }]
      throw new UsageError(
        '--ca-file',
        `write the name of a chain and a file: ${chains[0]?.name}=ca.crt`,
      )
    }),
  )
  return <T extends { readonly name: string }>(chain: T): T => ({
    ...chain,
    ...files.get(chain.name),
  })
}

/** Parses the `--deployer` flags into paths of key files, by chain name. */
function deployersOf(
  { deployer = [] }: ConnectFlags,
  chains: readonly NamedSetting[],
): ReadonlyMap<string, string> {
  return new Map(
    deployer.map((text) => {
      const [, name = '', file = ''] = /^([\w-]+)=(.+)$/.exec(text) ?? []
      if (chains.some((chain) => chain.name === name)) return [name, file]
      const example = `${chains[0]?.name}=operator.pem`
      throw new UsageError('--deployer', `write a chain and a key file, such as ${example}`)
    }),
  )
}

function summaryOf(
  ends: readonly Pick<ConnectedChain, 'name' | 'channel' | 'messenger' | 'lightClient'>[],
  file: string,
): string {
  const channels = ends.map(
    (end) => `${end.name}: messenger 0x${end.messenger}, channel ${end.channel}`,
  )
  const clients = ends.flatMap(({ name, lightClient }, index) => {
    if (lightClient === undefined) return []
    const { address, height, hash } = lightClient
    return `${name}: light client 0x${address} trusts block ${height} of ${ends[1 - index]?.name}, ${hash}`
  })
  return [
    ...channels,
    ...clients,
    '',
    `Let each member check the channel with: bcos-ts relay status --file ${file}`,
    `Start a relay with: bcos-ts relay start --file ${file}`,
  ].join('\n')
}
