/**
 * Checks that the service of an organisation, and its web console with the webhooks, run without a person.
 * @module
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type Clock, fromUtf8Document, messageOf, recordOf } from '@bcos-ts/common/internal'
import { managedConsoleOf, linkOfConsole } from '@bcos-ts/provision/internal/autostart'
import { readServiceStatus } from '@bcos-ts/provision/internal/service'
import {
  CONFIRM_GUARDS,
  doubtsAboutGuards,
  LOGIN_NAMES,
  memberPath,
  readLoginPlaces,
} from '@bcos-ts/shell/internal'
import { isLocked, unlockAndOpen } from '@bcos-ts/shell/internal/secrets'
import { type Finding, ok, warning } from './finding.ts'
import { say } from './messages.ts'
import { listOf } from './node-rpc.ts'

const CHECK = say('serviceCondition')
const DELIVERY_MS = 600_000

export async function checkService(folder: string, clock: Clock): Promise<readonly Finding[]> {
  const down = whyServiceIsDown(folder)
  const findings = await checkUsers(folder, clock)
  return down.length === 0 ? findings : [...down, ...findings.filter(({ state }) => state !== 'ok')]
}

function checkGuards(folder: string): readonly Finding[] {
  try {
    const doubts = doubtsAboutGuards(folder).join('; ')
    const detail = `it pays nothing, because its users, API tokens and approval rules may not be the newest: ${doubts}`
    return doubts === '' ? [] : [warning(CHECK, detail, `${CONFIRM_GUARDS}.`)]
  } catch (error) {
    return [warning(CHECK, messageOf(error), 'Run this as the owner of the folder.')]
  }
}

/** Nothing unless the agent reports that it cannot run the service, or the service doubts its guards. */
export function whyServiceIsDown(folder: string): readonly Finding[] {
  const { problem } = readServiceStatus(folder) ?? {}
  if (problem === undefined) return checkGuards(folder)
  const log = join(memberPath(folder, 'agent'), 'nohup.out')
  const remedy = `Remove the cause; the agent then starts it again. "bcos-ts balance -d ${folder}" and ${log} say more.`
  return [warning(CHECK, `the agent cannot run it: ${problem}`, remedy)]
}

/** A member that has no users, API tokens or webhooks needs no console. */
async function checkUsers(folder: string, clock: Clock): Promise<readonly Finding[]> {
  try {
    const { userFiles, dataFolders } = readLoginPlaces(folder)
    const paths = dataFolders.map((path) => resolve(folder, path))
    const places = [...new Set([resolve(memberPath(folder, 'webConsole')), ...paths])]
    const alerts = (await Promise.all(places.map(alertsIn))).flat()
    if (managedConsoleOf(folder) !== undefined)
      return [await checkConsole(folder), ...alerts.flatMap((one) => checkDelivery(one, clock))]
    const hasUsers = userFiles.some((path) => existsSync(resolve(folder, path)))
    if (!hasUsers && alerts.length === 0 && !places.some(hasLogins))
      return [ok(CHECK, say('consoleNotNeeded'))]
    const remedy = say('consoleNotKeptRemedy', { folder })
    return [warning(CHECK, say('consoleNotKept'), remedy)]
  } catch (error) {
    if (isLocked(error)) return [warning(CHECK, messageOf(error), 'Start the key manager.')]
    // A parser would quote the file, which has secrets.
    const detail = error instanceof SyntaxError ? 'alerts.json is damaged' : messageOf(error)
    return [warning(CHECK, detail, 'Run this as the owner of the folder, or repair the file.')]
  }
}

/** For the twin that waits. This is no warning, because a second console would repeat every webhook. */
export function checkTwinService(folder: string): readonly Finding[] {
  const detail = `the web console, the API and the webhooks do not follow a takeover; to move them, end them at the other site and run: bcos-ts web ${folder} --keep`
  return [ok(CHECK, detail)]
}

async function checkConsole(folder: string): Promise<Finding> {
  const link = await linkOfConsole(folder)
  if (link === undefined) {
    const script = join(memberPath(folder, 'keptConsole'), 'start.sh')
    return warning(CHECK, 'the web console does not answer', `Run sh ${script}, which says why.`)
  }
  // Beside an agent that runs no service, the console keeps one open that has a journal. An open service has an address.
  if (
    readServiceStatus(folder) === undefined &&
    existsSync(memberPath(folder, 'journal')) &&
    !existsSync(memberPath(folder, 'serviceAddress'))
  )
    return warning(CHECK, 'it has not started', `"bcos-ts balance -d ${folder}" says why.`)
  return ok(CHECK, say('consoleAnswers', { origin: new URL(link).origin }))
}

function checkDelivery(alert: unknown, clock: Clock): readonly Finding[] {
  const { name, waiting } = recordOf(alert)
  const { time } = recordOf(listOf(waiting)[0])
  if (typeof time !== 'string' || Math.abs(clock.nowMs() - Date.parse(time)) < DELIVERY_MS)
    return []
  const remedy = 'Repair its receiver, or change that on the page Settings of the web console.'
  return [warning(`webhook ${JSON.stringify(name)}`, `messages have waited since ${time}`, remedy)]
}

async function alertsIn(place: string): Promise<readonly unknown[]> {
  const file = join(place, LOGIN_NAMES.alerts)
  return existsSync(file)
    ? listOf(
        recordOf(JSON.parse(fromUtf8Document(await unlockAndOpen(file, readFileSync(file)))))[
          'alerts'
        ],
      )
    : []
}

function hasLogins(place: string): boolean {
  const tokens = join(place, LOGIN_NAMES.tokens)
  const hasTokens = existsSync(tokens) && readdirSync(tokens).length > 0
  return hasTokens || existsSync(join(place, LOGIN_NAMES.companyUsers))
}
