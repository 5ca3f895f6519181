/**
 * Assembles and starts an organisation's agent from the files in its folder.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import {
  type AllianceControl,
  decodeInvitation,
  type Organisation,
} from '@bcos-ts/alliance/internal'
import {
  AgentControl,
  type AgentControlInit,
  type AgentInit,
  type AgentMemory,
  AllianceAgent,
  ControlServer,
  declareThroughMember,
  InviterLog,
  JoinServer,
  Recovery,
} from '@bcos-ts/alliance/internal/agent'
import {
  type Clock,
  every,
  type Logger,
  messageOf,
  type Startable,
  startAll,
  stopAll,
  systemRandom,
  systemTimers,
  toHex,
} from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { signerOf } from '@bcos-ts/crypto/internal'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { recoveryKeyIn } from '@bcos-ts/recovery/internal'
import { accountOfSigner, Client } from '@bcos-ts/sdk'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'
import type { Credentials } from '@bcos-ts/secure-link/internal'
import { localTokenOf, nodeTransport, writeMemberFile } from '@bcos-ts/shell/internal'
import { unlockMember } from '@bcos-ts/shell/internal/secrets'
import { inboxPartsOf } from '../inbox/inbox-parts.ts'
import { saveKeyCopy } from '../keys/key-copy.ts'
import { renewIfDue } from '../keys/node-certificates.ts'
import { openCredentials } from '../keys/node-credentials.ts'
import { readRootKey, rootFileOf } from '../keys/root-key.ts'
import { publicViewingKeyOf } from '../keys/viewing-key.ts'
import { saveGroups } from '../known-groups.ts'
import { addressTowards, localAddresses, targetOf } from '../own-address.ts'
import { backupsOfAgent, blockAnswerOf } from '../recover/backups.ts'
import { readKnownMembers, saveKnownMembers } from '../recover/known-members.ts'
import { type AllianceSettings, filesOf, readJson, readSettings } from '../settings.ts'
import { saveTrusteeChoice } from '../trustee-choice.ts'
import { FileNodeHost } from './file-node-host.ts'
import { hasTwin } from './twin-files.ts'
import { TwinHost } from './twin-host.ts'

/**
 * The time limit for a signature in an HSM. Signing blocks the agent, which must also answer commands and candidates.
 */
const SIGNATURE_DEADLINE_MS = 5000
const POLL_MS = 200
const INTRODUCTION_CHECK_MS = 2000
const EXTENSION_CHECK_MS = 2000
const ADDRESS_CHECK_MS = 5000
/**
 * How often to check the node's certificate. This is frequent because a clock correction can invalidate it at any time.
 */
const CERTIFICATE_CHECK_MS = 15_000
const VIEWING_KEY_CHECK_MS = 30_000
const STATUS_MS = 5000

export interface RunAgentParts {
  /**
   * Called when the organisation's node has been replaced by one with a new key. The caller must then restart the
   * agent.
   */
  readonly onReplaced: () => void
  readonly clock: Clock
  readonly logger: Logger
}

/**
 * Starts the agent of the organisation in `folder`, and resolves once it accepts requests. Throws if a port cannot be
 * opened or a file is missing.
 */
export async function runAgent(folder: string, parts: RunAgentParts): Promise<Startable> {
  const { clock, logger, onReplaced } = parts
  const settings = readSettings(folder)
  const suites = await createNodeSuites()
  const suite = settings.isGuomi ? suites.guomi : suites.standard
  const { name, isGuomi, protection, furtherNodeOf } = settings
  await unlockMember(folder, { logger, waitMs: Infinity })
  const credentials = await openCredentials(folder, settings, { logger })
  const nodeKeys = openPrivateKey(credentials.key)
  const keys =
    furtherNodeOf === undefined
      ? (await readRootKey(rootFileOf(folder, settings, 'key'))).keys
      : nodeKeys
  const organisation = organisationOf(folder, settings, credentials)
  const url = `http://127.0.0.1:${settings.ports.rpc}`
  const account = accountOfSigner(signerOf(keys, suite), suite)
  const getToken = localTokenOf(filesOf(folder).node)
  const client = new Client({ transport: nodeTransport({ url, getToken }), suite, pollMs: POLL_MS })
  const { nodeId } = organisation.place
  const node = { folder, nodeId, nodeKeys, isGuomi, client, account, member: furtherNodeOf }
  const host: FileNodeHost = hasTwin(filesOf(folder).node)
    ? new TwinHost(node, () => agent)
    : new FileNodeHost(node)
  const common = { suite, clock, timers: systemTimers, logger }
  const origin = originOf(settings, credentials)
  const memory = memoryFile(folder)
  const agent = new AllianceAgent({
    ...common,
    organisation,
    keys,
    origin,
    protection,
    furtherNodeOf,
    viewingKey: memory.load().isMember === undefined ? publicViewingKeyOf(folder) : undefined,
    recoveryKey: () => recoveryKeyIn(folder),
    host,
    // A twin does not subscribe to blocks, because while it is waiting, it reads the log from the database.
    onBlock: host instanceof TwinHost ? undefined : pushedBlocks(url, getToken),
    otherMembers: () => linksToMembers(folder, { ...common, keys, credentials }),
    memory,
    onReplaced,
  })
  const signer = { ...common, agent, keys, credentials }
  const control = controlOf(folder, { name, inbox: inboxPartsOf(node, suites) }, signer)
  const server = controlServer(folder, control, agent)
  const reception = new JoinServer({
    ...common,
    host: listenHost(settings),
    port: settings.ports.reception,
    desk: agent,
    blockHash: (group, number) => blockAnswerOf(client.group(group), number),
    credentials,
  })
  const copy = saveKeyCopy(folder, nodeKeys)
  const duties = dutiesOf({ folder, settings, agent, control, host, nodeId, copy }, parts)
  const joinServer = startableOf(reception)
  const all = furtherNodeOf === undefined ? [joinServer, agent, ...duties, server] : [agent, server]
  all.push(statusFile(folder, agent, logger), groupsFile(folder, agent, logger))
  all.push(extensionVotes(agent, control, logger))
  await startAll(all)
  for (const { token } of [keys, nodeKeys]) token?.setDeadline?.(SIGNATURE_DEADLINE_MS)
  return {
    start: () => {},
    stop: async () => {
      await host.restart.cancel()
      await stopAll([{ start: () => {}, stop: () => host.close() }, ...all])
    },
  }
}

function startableOf(reception: JoinServer): Startable {
  return { start: async () => void (await reception.start()), stop: () => reception.stop() }
}

function linksToMembers(
  folder: string,
  init: Omit<ConstructorParameters<typeof Recovery>[0], 'host' | 'port'>,
): readonly Recovery[] {
  const { addresses } = readKnownMembers(folder)
  return addresses.map((address) => new Recovery({ ...init, ...targetOf(address) }))
}

function pushedBlocks(url: string, getToken: () => string | undefined): AgentInit['onBlock'] {
  return (listener) => {
    const socket = webSocketTransport({ url: url.replace('http', 'ws'), getToken })
    socket.push.onBlock(1, listener)
    return () => void socket.close()
  }
}

function extensionVotes(agent: AllianceAgent, control: AgentControl, logger: Logger): Startable {
  return repeated(EXTENSION_CHECK_MS, logger, async () => {
    if (!agent.isOutdated) await control.advanceExtensions()
  })
}

function controlOf(
  folder: string,
  init: Pick<AgentControlInit, 'name' | 'inbox'>,
  signer: Parameters<typeof declareThroughMember>[1] & Pick<AgentControlInit, 'agent'>,
): AgentControl {
  const { furtherNodeOf } = readSettings(folder)
  const handIn: AgentControlInit['handIn'] =
    furtherNodeOf === undefined ? undefined : (note) => declareThroughMember(note, signer)
  const trusteeChoice: AgentControlInit['trusteeChoice'] = {
    load: () => readSettings(folder).trustee,
    save: (choice) => saveTrusteeChoice(folder, choice),
  }
  return new AgentControl({ ...signer, ...init, random: systemRandom, handIn, trusteeChoice })
}

interface FirstNode {
  readonly folder: string
  readonly settings: AllianceSettings
  readonly agent: AllianceAgent
  readonly control: AgentControl
  readonly host: FileNodeHost
  readonly nodeId: string
  /** The node's key, encrypted for the root key. `undefined` if the node's key is in an HSM. */
  readonly copy: string | undefined
}

/** The agent's periodic tasks that need the root key, and so run only beside the organisation's first node. */
function dutiesOf(
  { folder, settings, agent, control, host, nodeId, copy }: FirstNode,
  { clock, logger }: RunAgentParts,
): readonly Startable[] {
  const renewal = repeated(CERTIFICATE_CHECK_MS, logger, async () => {
    const isRenewed = await renewIfDue(folder, { ...settings, nowMs: clock.nowMs() })
    if (isRenewed) host.signal('reload_network')
  })
  const address = repeated(ADDRESS_CHECK_MS, logger, async () => {
    if (agent.phase !== 'member') return
    if (host instanceof TwinHost) await announceSite(control, readSettings(folder))
    else if (settings.isLocalHost) await keepAddress(control)
  })
  const introduction = repeated(INTRODUCTION_CHECK_MS, logger, async () => {
    await control.introduce(settings.displayName)
    if (copy !== undefined) await control.keepKeyCopy({ nodeId, copy })
  })
  const auditor = repeated(VIEWING_KEY_CHECK_MS, logger, async () => {
    const isObserver = agent.state.members.get(agent.self)?.isObserver === true
    const viewingKey = isObserver ? publicViewingKeyOf(folder) : undefined
    if (viewingKey !== undefined) await control.keepViewingKey(viewingKey)
  })
  const members = repeated(INTRODUCTION_CHECK_MS, logger, async () =>
    saveKnownMembers(folder, agent),
  )
  return [
    renewal,
    address,
    introduction,
    repeated(INTRODUCTION_CHECK_MS, logger, () => control.keepMandate()),
    auditor,
    members,
    backupsOfAgent(folder, agent, { clock, logger }),
  ]
}

function controlServer(
  folder: string,
  control: AllianceControl,
  agent: AllianceAgent,
): ControlServer {
  return new ControlServer({
    control,
    catchUp: () => agent.catchUp(),
    random: systemRandom,
    onListening: (address) => writeMemberFile(folder, 'control', `${JSON.stringify(address)}\n`),
  })
}

function listenHost({ host }: AllianceSettings): string {
  if (host.startsWith('127.')) return host
  return host.includes(':') ? '::' : '0.0.0.0'
}

function organisationOf(
  folder: string,
  { name, host, ports, isGuomi }: AllianceSettings,
  { certificate }: Credentials,
): Organisation {
  const file = rootFileOf(folder, { isGuomi }, 'crt')
  const [authority] = certificatesFromPem(readFileSync(file, 'utf8'))
  const [{ key }] = certificatesFromPem(certificate)
  const nodeId = key.kind === 'ec' ? key.nodeId : ''
  const place = { nodeId, host, port: ports.p2p, reception: ports.reception }
  return { name, authority: toHex(authority.der), place }
}

function originOf({ origin }: AllianceSettings, credentials: Credentials): AgentInit['origin'] {
  if (origin.kind === 'founder') return origin
  const invitation = decodeInvitation(origin.invitation)
  const inviter = new InviterLog({ invitation, credentials, timers: systemTimers })
  return { kind: 'candidate', invitation, inviter }
}

/** Regularly writes whether the agent is healthy to `agent.status`, which the node exports in its metrics. */
function statusFile(folder: string, agent: AllianceAgent, logger: Logger): Startable {
  const file = join(filesOf(folder).node, 'agent.status')
  return repeated(STATUS_MS, logger, () =>
    writeFile(file, agent.problem === undefined ? 'ok\n' : 'failing\n'),
  )
}

/** Regularly saves the names of the groups, so that commands can resolve them while the agent is stopped. */
function groupsFile(folder: string, agent: AllianceAgent, logger: Logger): Startable {
  const save = (): void => {
    const groups = [...agent.state.groups.values()].flatMap(({ number, name, status, roles }) => {
      const isOwn = status === 'running' && roles.has(agent.self)
      return number === undefined ? [] : [{ number, name, isOwn }]
    })
    saveGroups(folder, groups)
  }
  const regularly = repeated(STATUS_MS, logger, async () => save())
  return {
    start: () => regularly.start(),
    stop: async () => {
      await regularly.stop()
      await Promise.resolve()
        .then(save)
        .catch((error: unknown) => logger.warn(messageOf(error)))
    },
  }
}

function memoryFile(folder: string): AgentInit['memory'] {
  const { memory: file, conf } = filesOf(folder)
  return {
    load: () => (existsSync(file) ? readJson<AgentMemory>(file) : {}),
    save: (memory) => {
      // This marker file lets the node keep answering reads after its groups have removed it.
      if (memory.isMember === false) replaceFile(join(conf, 'former-member'), '')
      writeMemberFile(folder, 'memory', `${JSON.stringify(memory)}\n`)
    },
  }
}

/** Runs a task at the start and then regularly. A failure is logged, and the next run tries again. */
function repeated(periodMs: number, logger: Logger, run: () => Promise<void>): Startable {
  let isBusy = false
  let stop: (() => void) | undefined
  const attempt = async (): Promise<void> => {
    if (isBusy) return
    isBusy = true
    await run().catch((error: unknown) => logger.warn(messageOf(error)))
    isBusy = false
  }
  return {
    start: () => {
      void attempt()
      stop = every(systemTimers, periodMs, () => void attempt())
    },
    stop: () => stop?.(),
  }
}

/** If the address in the member list no longer belongs to this machine, announces the machine's current address. */
async function keepAddress(control: AllianceControl): Promise<void> {
  const { members } = await control.view()
  const own = members.find(({ isSelf }) => isSelf)
  const other = members.find(({ isSelf }) => !isSelf)
  if (own === undefined || other === undefined) return
  const addresses = localAddresses()
  if (addresses.includes(targetOf(own.endpoint).host)) return
  const next = await addressTowards(targetOf(other.endpoint))
  if (next !== undefined && addresses.includes(next)) await control.move({ host: next })
}

/** Announces this site's address to the alliance, if this twin is the one whose node is running. */
async function announceSite(
  control: AllianceControl,
  { host, ports }: AllianceSettings,
): Promise<void> {
  const { ledger, members } = await control.view()
  const own = members.find(({ isSelf }) => isSelf)
  const isRunning = ledger?.chain !== undefined && ledger.chain.stop === undefined
  if (isRunning && own?.isRevoked === false)
    await control.move({ host, port: ports.p2p, reception: ports.reception })
}
