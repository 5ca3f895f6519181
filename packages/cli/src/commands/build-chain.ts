import { join } from 'node:path'
import {
  buildChain,
  type ChainOptions,
  type ChainPlan,
  endpointText,
  type HostShare,
  OWNER_FILE,
  parseEthereum,
  parseHostFile,
  parseHostList,
  parsePorts,
  readGivenAuthority,
  writeChain,
} from '@bcos-ts/chain-builder/internal'
import type { StorageType } from '@bcos-ts/node/internal'
import {
  existingPassword,
  parseCount,
  readText,
  tableOf,
  type Terminal,
  UnsupportedFlagError,
  UsageError,
} from '@bcos-ts/shell/internal'
import { MAIN_FILE } from '../main-file.ts'
import type { CommandContext } from './context.ts'
import { chosenExtensions, withExtensionFlags } from './extension-flags.ts'
import { append, daysOf, ENCODING } from './options.ts'

/** Flags from the command line. Letters are those of `build_chain.sh`. */
interface BuildChainFlags {
  readonly ethereum?: string
  readonly balance?: readonly string[]
  readonly alloc?: string
  readonly closedGroup?: string
  readonly owner?: string
  readonly hosts?: string
  readonly hostsFile?: string
  readonly supportedVersion?: string
  readonly output: string
  readonly ports?: string
  readonly openRpc?: boolean
  readonly storage?: string
  readonly consensus?: string
  readonly chainId?: string
  readonly guomi?: boolean
  readonly guomiChannel?: boolean
  readonly ecChannel?: boolean
  readonly archives?: boolean
  readonly certConfig?: string
  readonly ipv6?: boolean
  readonly listenIp?: string
  readonly ca?: string
  readonly guomiCa?: string
  readonly passwordFile?: string
  readonly encoding?: string
  readonly deploy?: boolean
  readonly days?: string
  readonly debugLog?: boolean
  readonly statistics?: boolean
  readonly bufferedLog?: boolean
  readonly freeStorage?: boolean
  readonly cppMembers?: boolean
  readonly withoutAgencies?: boolean
  readonly copySdk?: boolean
  readonly docker?: boolean
  readonly binary?: string
  readonly listReleases?: boolean
}

const NODE_ID_SHOWN = 8

export function addBuildChain({ program, terminal, clock }: CommandContext): void {
  const command = program
    .command('build-chain')
    .option('-l, --hosts <ip:n,…>', 'hosts, with the number of nodes on each')
    .option('-f, --hosts-file <file>', 'lines "ip:n agency groups p2p,channel,rpc"')
    .option('-v, --supported-version <x.y.z>', 'format of the chain, from 2.0.0 to 2.11.1')
    .option('-o, --output <folder>', 'folder to create', 'nodes')
    .option('-p, --ports <p2p,channel,rpc>', 'first ports (default: 30300,20200,8545)')
    .option('-i, --open-rpc', 'JSON-RPC listens on all addresses')
    .option(
      '-s, --storage <type>',
      'rocksdb, the database inside the node; mysql, postgres or mongodb',
    )
    .option('-c, --consensus <type>', 'pbft, raft or rpbft')
    .option('-C, --chain-id <number>', 'id of the chain (default: 1)')
    .option('-g, --guomi', 'SM2, SM3 and SM4')
    .option('-G, --guomi-channel', 'SDKs connect with national TLS; with -g only')
    .option('-R, --ec-channel', 'SDKs connect with certificates on secp256k1, not RSA')
    .option('-z, --archives', 'a tar.gz for each host')
    .option('-t, --cert-config <file>', 'settings of the openssl command: not supported')
    .option('-6, --ipv6', 'nodes listen on IPv6 addresses')
    .option('--listen-ip <address>', 'address for other nodes and SDKs (default: all addresses)')
    .option('-k, --ca <folder>', 'chain CA to use: ca.key, ca.crt, and root.crt above it')
    .option('-K, --guomi-ca <folder>', 'SM chain CA to use: gmca.key, gmca.crt, gmroot.crt')
    .option('--password-file <file>', 'password of an encrypted ca.key or gmca.key')
    .option(...ENCODING)
    .option('-D, --deploy', 'name the folders node_IP_PORT; with -z')
    .option('-X, --days <number>', 'validity of certificates in days (default: 36500)')
    .option('-T, --debug-log', 'log at level debug')
    .option('-S, --statistics', 'write statistics about network and gas')
    .option('-F, --buffered-log', 'do not flush the log after each line')
    .option('-E, --free-storage', 'low gas prices for storage')
    .option('--owner <account>', 'who administers the chain (default: a new key, owner.pem)')
    .option('--cpp-members', 'the rules of 2.x, without an owner; name the C++ release with -v')
    .option('--ethereum <chain id>', "Ethereum's transactions and rules; not with C++ nodes")
    .option(
      '--balance <account:amount>',
      'with --ethereum: a first balance, in coins of 10^18 wei, or such as 1000wei',
      append,
    )
    .option(
      '--alloc <file>',
      'with --ethereum: balances, code and storage from a genesis.json of geth or Besu',
    )
    .option(
      '--closed-group <account,…>',
      'only members write and vote: the account of the owner of each node',
    )
  withExtensionFlags(command)
    .option('-N, --without-agencies', 'the chain CA signs the node certificates')
    .option('-Z, --copy-sdk', 'also copy the SDK files to each node folder')
    .option('-d, --docker', 'the nodes run in containers, with a Compose file for each host')
    .option('-e, --binary <path>', 'has no effect')
    .option('-q, --list-releases', 'not supported')
    .action(async (flags: BuildChainFlags) => {
      const options = await chainOptions(effectiveFlags(flags, terminal), terminal)
      terminal.status('creating keys and certificates')
      const plan = await buildChain({
        ...options,
        command: [process.execPath, MAIN_FILE],
        nowMs: clock.nowMs(),
      })
      await writeChain(plan, flags.output)
      terminal.clearStatus()
      printSummary(terminal, plan, flags.output)
      printRights(terminal, plan, flags)
      printHints(terminal, flags, options.storage)
    })
}

function printRights(terminal: Terminal, { owner }: ChainPlan, flags: BuildChainFlags): void {
  if (flags.closedGroup !== undefined) return
  if (owner === undefined) return terminal.print(RULES_OF_2X)
  const key = join(flags.output, OWNER_FILE)
  const place = flags.owner === undefined ? ` Its key is ${key}: keep a backup.` : ''
  terminal.print(`Only 0x${owner} changes nodes, settings and rights.${place}`)
}

function printHints(
  terminal: Terminal,
  flags: BuildChainFlags,
  storage: StorageType = 'rocksdb',
): void {
  if (flags.docker === true) terminal.print(DOCKER_HINT)
  if (storage !== 'rocksdb') terminal.print(storage === 'mongodb' ? MONGODB_HINT : DATABASE_HINT)
}

function assertReleaseNamed({ cppMembers, supportedVersion }: BuildChainFlags): void {
  if (cppMembers === true && supportedVersion === undefined)
    throw new UsageError(
      '--cpp-members',
      'add the release of the C++ nodes, such as -v 2.11.0 or -v 2.9.1; with another format, one transaction can stop the group',
    )
}

/** Converts flags of `build_chain.sh` to options. Throws `CLI_USAGE`, `CLI_UNSUPPORTED_FLAG` and file errors. */
async function chainOptions(
  flags: BuildChainFlags,
  terminal: Terminal,
): Promise<Omit<ChainOptions, 'command' | 'nowMs'>> {
  refuseUnsupported(flags)
  const { ports, storage, supportedVersion, consensus, chainId, days, ca, guomiCa, listenIp } =
    flags
  assertReleaseNamed(flags)
  const ask = (file: string) => existingPassword(terminal, file, flags)
  const chainCa = ca === undefined ? undefined : await readGivenAuthority(ca, 'secp256k1', ask)
  const guomiChainCa =
    guomiCa === undefined ? undefined : await readGivenAuthority(guomiCa, 'sm2', ask)
  return {
    hosts: await readHosts(flags),
    ...(ports !== undefined && { ports: parsePorts(ports, '-p') }),
    ...(storage !== undefined && { storage: storageOf(storage) }),
    ...(supportedVersion !== undefined && { supportedVersion }),
    ...(consensus !== undefined && { consensus: consensusOf(consensus) }),
    ...(chainId !== undefined && {
      chainId: parseCount(chainId, '-C', { min: 0, max: Number.MAX_SAFE_INTEGER }),
    }),
    ...(days !== undefined && { days: daysOf('-X', days) }),
    ...(listenIp !== undefined && { listenAddress: listenIp }),
    ...(chainCa !== undefined && { chainCa }),
    ...(guomiChainCa !== undefined && { guomiChainCa }),
    ...parseEthereum(flags, await allocOf(flags)),
    extensions: chosenExtensions(flags),
    ...(flags.owner !== undefined && { owner: flags.owner }),
    ...(flags.closedGroup !== undefined && { closedGroupMembers: flags.closedGroup.split(',') }),
    ...switches(flags),
  }
}

/** Converts the flags without a value to options. */
function switches(flags: BuildChainFlags) {
  return {
    isRpcOpen: flags.openRpc === true,
    isGuomi: flags.guomi === true,
    isGuomiChannel: flags.guomiChannel === true,
    isRsaChannel: flags.ecChannel !== true,
    hasArchives: flags.archives === true,
    isIpv6: flags.ipv6 === true,
    isDeployment: flags.deploy === true,
    hasContainers: flags.docker === true,
    isDebugLog: flags.debugLog === true,
    hasStatistics: flags.statistics === true,
    isLogFlushed: flags.bufferedLog !== true,
    isFreeStorage: flags.freeStorage === true,
    hasCppMembers: flags.cppMembers === true,
    hasAgencies: flags.withoutAgencies !== true,
    copiesSdk: flags.copySdk === true,
  }
}

/** Drops, with a warning, the flags that would change nothing in the chain, which `build_chain.sh` accepts too. */
function effectiveFlags(flags: BuildChainFlags, terminal: Terminal): BuildChainFlags {
  const { guomiChannel, guomiCa, ...standard } = flags
  if (flags.binary !== undefined) {
    terminal.say('warning: -e has no effect: the nodes run bcos-ts, or the program in BCOS_TS')
  }
  if (flags.guomi === true || (guomiChannel ?? guomiCa) === undefined) return flags
  terminal.say('warning: -G and -K have no effect without -g: this chain does not use SM2')
  return standard
}

function refuseUnsupported({ listReleases, certConfig }: BuildChainFlags): void {
  if (listReleases === true) {
    throw new UnsupportedFlagError('-q', 'nothing is downloaded; "bcos-ts -v" shows this release')
  }
  if (certConfig !== undefined) {
    throw new UnsupportedFlagError(
      '-t',
      'certificates are created without openssl; to use it, create a chain CA with openssl and add -k',
    )
  }
}

async function readHosts({ hosts, hostsFile }: BuildChainFlags): Promise<readonly HostShare[]> {
  if (hosts !== undefined && hostsFile !== undefined) {
    throw new UsageError('-l and -f', 'give one of the two')
  }
  if (hosts !== undefined) return parseHostList(hosts)
  if (hostsFile !== undefined) return parseHostFile(await readText(hostsFile), hostsFile)
  throw new UsageError('-l or -f', 'add the hosts of the nodes, such as -l 127.0.0.1:4')
}

function consensusOf(text: string): NonNullable<ChainOptions['consensus']> {
  const name = text.toLowerCase()
  if (name === 'pbft' || name === 'raft' || name === 'rpbft') return name
  throw new UsageError('-c', `"${text}" is none of pbft, raft and rpbft`)
}

function storageOf(text: string): StorageType {
  const name = text.toLowerCase()
  if (name === 'rocksdb' || name === 'mysql' || name === 'postgres' || name === 'mongodb')
    return name
  throw new UnsupportedFlagError(`-s ${text}`, 'nodes support rocksdb, mysql, postgres and mongodb')
}

const MONGODB_HINT =
  'The nodes use the MongoDB at 127.0.0.1:27017. [storage] in conf/group.N.ini of each node can name another one.'
const RULES_OF_2X =
  'For C++ nodes, this chain has the rules of 2.x: any account administers it until you found a committee, any account writes a table without an access list, and contracts see any value that a sender claims.'
const DOCKER_HINT = 'Each host needs the image: "docker build -t bcos-ts ." in a clone of bcos-ts.'
const DATABASE_HINT =
  'Before the first start, set db_ip, db_username, db_passwd and db_name in conf/group.N.ini of each node. ' +
  'Each node needs its own database.'

function printSummary(terminal: Terminal, { nodes }: ChainPlan, output: string): void {
  const rows = nodes.map(({ folder, host, ports, nodeId }) => [
    folder,
    endpointText(host, ports.p2p),
    String(ports.channel),
    String(ports.rpc),
    `${nodeId.slice(0, NODE_ID_SHOWN)}…`,
  ])
  terminal.print(tableOf(terminal, ['node', 'P2P', 'channel', 'RPC', 'node id'], rows))
  const [first, ...others] = new Set(nodes.map(({ host }) => host))
  const script = join(output, first ?? '', 'start_all.sh')
  terminal.print(`Made ${output}. To start the nodes: sh ${script}`)
  if (others.length > 0) {
    terminal.print(`Copy each host's folder to its host; start_all.sh is in each of them.`)
  }
}

async function allocOf({ alloc }: BuildChainFlags): Promise<string | undefined> {
  return alloc === undefined ? undefined : readText(alloc)
}
