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
import { say } from './messages.ts'
import { checkQuotas } from './quotas.ts'
import { checkService, checkTwinService } from './service.ts'

const AGENT = say('agentCondition')
const SEALERS = say('sealersCondition')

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
          sealers: [ok(SEALERS, 'the doctor of the twin that runs counts them')],
          service: checkTwinService(folder),
        }
      : { ...(await checkMembership(folder)), service: await checkService(folder, clock) }),
    backups: await checkBackups(folder, clock),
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
  const [check, launched] = [say('launcherCheck'), launchedProgram(folder)]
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
  if (launched === program) return [ok(check, say('launcherSame'))]
  const { stopAll, startAll } = filesOf(folder)
  const remedy = say('launcherRemedy', { stopAll, program, startAll })
  return [warning(check, say('launcherOther', { launched }), remedy)]
}

function checkHealth(health: readonly Finding[]): readonly Finding[] {
  const first = health.find(({ state }) => state === 'wrong')
  if (first === undefined) return []
  return [warning(first.check, first.detail, first.remedy ?? 'Repair this first.')]
}

async function checkMembership(folder: string): Promise<Conditions> {
  const remedy = say('startAndRepeat', { script: filesOf(folder).startAll })
  try {
    const view = await connectAgent(folder).view()
    if (view.phase !== 'member') {
      const detail = `this organisation is not a member now (${view.phase})`
      return {
        agent: [warning(AGENT, detail, 'bcos-ts alliance members shows what it waits for.')],
      }
    }
    if (view.members.length === 0) return { agent: [warning(AGENT, say('membersUnread'), remedy)] }
    const { problem, ledger, groups } = view
    const own = [{ ...ledger, name: 'group 1', number: 1 }, ...groups].filter(
      ({ chain }) => chain !== undefined,
    )
    return {
      agent: problem === undefined ? [] : [warning(AGENT, problem, say('readAgentLog'))],
      sealers: sealersIn(view),
      consent: consentIn(folder, view),
      quotas: await checkQuotas(folder, own),
    }
  } catch (error) {
    if (!isBcosError(error)) throw error
    return {
      agent: [warning(AGENT, say('agentUnasked'), remedy)],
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
    const detail = say('sealersUnknown', { groups: unknown.join(', ') })
    return [warning(SEALERS, detail, say('sealersUnknownRemedy'))]
  }
  if (few.length === 0) return [ok(SEALERS, say('sealersSuffice'))]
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
      say('sealersOfGroup', { group: group.name }),
      say('sealersAllNeeded'),
      say('sealersAllNeededRemedy', { name, group: group.name }),
    )
  })
}

const STARTERS = {
  systemd: say('startedBySystemd'),
  cron: say('startedByCron'),
  kubernetes: say('startedByKubernetes'),
} as const

function checkAutostart(folder: string, machine: Machine): Finding {
  const check = say('autostartCheck')
  const found = findAutostart(folder, machine)
  if (found.kind === 'login') {
    const detail = say('startedAtLogin', { user: found.user })
    return warning(check, detail, `loginctl enable-linger ${found.user}`)
  }
  return found.kind === 'none'
    ? warning(check, say('startedByNothing'), `bcos-ts autostart ${folder}`)
    : ok(check, STARTERS[found.kind])
}

/** The metrics are served at the JSON-RPC port, and follow its rules. */
function checkOpenPorts(folder: string): readonly Finding[] {
  const close = `bcos-ts close-ports ${folder}`
  try {
    const { http, channel, access, tls } = readNodeFolder(filesOf(folder).config).config.rpc
    const found: Finding[] = []
    const isLocal = isLoopback(http.host)
    const check = say('rpcPortCondition', { port: http.port })
    if (access === undefined) {
      found.push(warning(check, say(isLocal ? 'openToUsers' : 'openToAll'), close))
    } else if (access.anonymous.methods.length > 0) {
      const rights = access.anonymous.methods.join(',')
      found.push(warning(check, say(isLocal ? 'rightsOfUsers' : 'rightsOfAll', { rights }), close))
    }
    if (tls === undefined && !isLoopback(http.host)) {
      const remedy = say('withoutTlsRemedy')
      found.push(warning(check, say('withoutTls'), remedy))
    }
    if (isEveryAddress(channel.host)) {
      const remedy = say('channelOpenRemedy', { close })
      found.push(
        warning(say('channelPortCondition', { port: channel.port }), say('channelOpen'), remedy),
      )
    }
    return found.length > 0 ? found : [ok(say('portsCondition'), say('portsClosed'))]
  } catch (error) {
    if (!isBcosError(error)) throw error
    return [
      warning(
        say('portsCondition'),
        'they are not known, because config.ini is unreadable',
        error.message,
      ),
    ]
  }
}
