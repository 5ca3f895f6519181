/**
 * Says whether an organisation is ready for production. A healthy node need not be.
 * @module
 */
import { existsSync, realpathSync } from 'node:fs'
import type { AllianceView, GroupView } from '@bcos-ts/alliance/internal'
import { type Clock, isBcosError } from '@bcos-ts/common'
import { readNodeFolder } from '@bcos-ts/node/internal'
import {
  findAutostart,
  findProgramSettings,
  launchedProgram,
  type Machine,
  thisMachine,
} from '@bcos-ts/provision/internal/autostart'
import {
  connectAgent,
  filesOf,
  isEveryAddress,
  readSettings,
} from '@bcos-ts/provision/internal/organisation'
import { isWaiting } from '@bcos-ts/provision/internal/twin'
import { recoveryKeyIn } from '@bcos-ts/recovery/internal'
import { isLoopback } from '@bcos-ts/secure-link/internal'
import { writeMemberFile } from '@bcos-ts/shell/internal'
import { checkBackups } from './backups.ts'
import { checkConsent } from './consent.ts'
import { failed, type Finding, ok, warning } from './finding.ts'
import { checkKeyFiles } from './key-files.ts'
import { checkQuotas } from './quotas.ts'
import { checkService, checkTwinService } from './service.ts'

/**
 * The conditions of production for the folder of an organisation. It is ready when all of them are `ok`. `health` is what
 * `examineNode` has found.
 */
export async function examineProduction(
  folder: string,
  health: readonly Finding[],
  clock: Clock,
  machine: Machine = thisMachine(),
): Promise<readonly Finding[]> {
  const conditions = await examineConditions(folder, { clock, machine })
  return [...checkHealth(health), ...Object.values(conditions).flat(), checkKeyFiles(folder)]
}

/** The findings about each condition of production, by the label of its metric. */
export type Conditions = Readonly<Record<string, readonly Finding[]>>

/** All conditions apart from the health of the node. `program` is the main file of the release that should run. */
export async function examineConditions(
  folder: string,
  {
    clock,
    machine = thisMachine(),
    program,
  }: { readonly clock: Clock; readonly machine?: Machine; readonly program?: string },
): Promise<Conditions> {
  return {
    ...(isWaiting(filesOf(folder).node, clock.nowMs())
      ? {
          sealers: [ok('sealers', 'the doctor of the twin that runs counts them')],
          service: checkTwinService(folder),
        }
      : { ...(await checkMembership(folder)), service: await checkService(folder, clock) }),
    backups: checkBackups(folder, clock),
    autostart: [checkAutostart(folder, machine)],
    release: checkLauncher(folder, program, machine),
    ports: checkOpenPorts(folder),
  }
}

/** Gives the conditions to the node, which shows them as metrics. `health` has the findings about the node. */
export function publishConditions(
  folder: string,
  conditions: Conditions,
  health?: readonly Finding[],
): void {
  const lines = Object.entries({ ...(health && { node: checkHealth(health) }), ...conditions }).map(
    ([name, findings]) => `${name} ${Number(findings.every(({ state }) => state === 'ok'))}\n`,
  )
  writeMemberFile(folder, 'productionMetric', lines.join(''))
}

function checkLauncher(
  folder: string,
  program: string | undefined,
  machine: Machine,
): readonly Finding[] {
  const [check, launched] = ['release after a restart', launchedProgram(folder)]
  if (program === undefined || launched === undefined) return []
  const other = findProgramSettings(folder, machine).find(
    (one) => !existsSync(one.program) || realpathSync(one.program) !== program,
  )
  if (other !== undefined) {
    const detail = `BCOS_TS in ${other.place} starts ${other.program}, and not this program`
    return [
      warning(
        check,
        detail,
        'Remove that variable. For a unit, then reload systemd and restart the unit.',
      ),
    ]
  }
  if (launched === program) return [ok(check, 'the scripts start this one')]
  const { stopAll, startAll } = filesOf(folder)
  const remedy = `To upgrade, run as the owner of the folder: sh ${stopAll}; BCOS_TS=${program} sh ${startAll}`
  return [warning(check, `the scripts start ${launched}, and not this program`, remedy)]
}

function checkHealth(health: readonly Finding[]): readonly Finding[] {
  const first = health.find(({ state }) => state === 'wrong')
  if (first === undefined) return []
  return [warning(first.check, first.detail, first.remedy ?? 'Repair this first.')]
}

async function checkMembership(folder: string): Promise<Conditions> {
  const remedy = `Run sh ${filesOf(folder).startAll}, and repeat this.`
  try {
    const view = await connectAgent(folder).view()
    if (view.phase !== 'member') {
      const detail = `this organisation is not a member now (${view.phase})`
      return {
        agent: [warning('agent', detail, 'bcos-ts alliance members shows what it waits for.')],
      }
    }
    if (view.members.length === 0)
      return { agent: [warning('agent', 'it has not read the list of members', remedy)] }
    const { problem, ledger, groups } = view
    const own = [{ ...ledger, name: 'group 1', number: 1 }, ...groups].filter(
      ({ chain }) => chain !== undefined,
    )
    return {
      agent: problem === undefined ? [] : [warning('agent', problem, 'Read agent/nohup.out.')],
      sealers: sealersIn(view),
      consent: consentIn(folder, view),
      quotas: await checkQuotas(folder, own),
    }
  } catch (error) {
    if (!isBcosError(error)) throw error
    return {
      agent: [warning('agent', 'it does not answer, so sealers and quotas are not known', remedy)],
    }
  }
}

/** An additional node has neither the root key nor the recovery key, so only the member's first node is checked. */
function consentIn(folder: string, { consent }: AllianceView): readonly Finding[] {
  try {
    if (readSettings(folder).furtherNodeOf !== undefined) return []
    return [checkConsent(folder, consent, recoveryKeyIn(folder))]
  } catch (error) {
    return [failed('recovery key', error)]
  }
}

function sealersIn({ ledger, groups, members, self }: AllianceView): readonly Finding[] {
  const own = groups.filter(
    (group) => group.status === 'running' && group.members.some(({ name }) => name === self),
  )
  const few = [{ name: '1', ...ledger, members: [] }, ...own].filter((one) => one.needsAllSealers)
  const unknown = own.filter(({ chain }) => chain === undefined).map(({ name }) => name)
  if (few.length === 0 && unknown.length > 0) {
    const detail = `they are not known, because this node does not answer for ${unknown.join(', ')}`
    return [warning('sealers', detail, 'See "bcos-ts group list", and repeat this later.')]
  }
  if (few.length === 0) return [ok('sealers', 'every group continues without any one of them')]
  const neutral = members.filter(
    ({ isObserver, memberKind }) => isObserver === true && memberKind !== 'participant',
  )
  return few.map((group: Pick<GroupView, 'name' | 'members'>) => {
    const [only, second] = neutral.filter((member) => {
      const role = group.members.find(({ name }) => name === member.name)
      const isWitness = group.members.length === 0 ? member.isWitness : role?.isWitness
      return role?.isWriter !== true && isWitness !== true
    })
    const name = second === undefined ? (only?.name ?? 'NAME') : 'NAME'
    return warning(
      `sealers of group ${group.name}`,
      'it stops while any one of them is down',
      `A group needs four. Add members, or let a regulator or a neutral member seal: bcos-ts group promote ${name} ${group.name} --witness`,
    )
  })
}

const STARTERS = {
  systemd: 'systemd starts node and agent, also after a crash',
  cron: 'cron starts node and agent',
  kubernetes: 'Kubernetes starts the pod',
} as const

function checkAutostart(folder: string, machine: Machine): Finding {
  const check = 'start after a reboot'
  const found = findAutostart(folder, machine)
  if (found.kind === 'login') {
    const detail = `the unit starts only when ${found.user} logs in`
    return warning(check, detail, `loginctl enable-linger ${found.user}`)
  }
  return found.kind === 'none'
    ? warning(check, 'nothing starts node and agent', `bcos-ts autostart ${folder}`)
    : ok(check, STARTERS[found.kind])
}

/** The metrics are served at the JSON-RPC port, and follow its rules. */
function checkOpenPorts(folder: string): readonly Finding[] {
  const close = `bcos-ts close-ports ${folder}`
  try {
    const { http, channel, access, tls } = readNodeFolder(filesOf(folder).config).config.rpc
    const found: Finding[] = []
    const who = isLoopback(http.host) ? 'every user of this machine' : 'whoever reaches it'
    const check = `JSON-RPC port ${http.port}`
    if (access === undefined) {
      found.push(warning(check, `${who} reads all groups and the metrics without a login`, close))
    } else if (access.anonymous.methods.length > 0) {
      const rights = access.anonymous.methods.join(',')
      found.push(warning(check, `${who} has the rights ${rights} without a login`, close))
    }
    if (tls === undefined && !isLoopback(http.host)) {
      const remedy = 'Set rpc.tls_cert and rpc.tls_key, or rpc.jsonrpc_listen_ip=127.0.0.1.'
      found.push(warning(check, 'tokens and data cross the network without TLS', remedy))
    }
    if (isEveryAddress(channel.host)) {
      const remedy = `${close}, or set rpc.channel_listen_ip to an internal address.`
      found.push(warning(`Channel port ${channel.port}`, 'it is open to every network', remedy))
    }
    return found.length > 0 ? found : [ok('ports', 'every client must log in')]
  } catch (error) {
    if (!isBcosError(error)) throw error
    return [warning('ports', 'they are not known, because config.ini is unreadable', error.message)]
  }
}
