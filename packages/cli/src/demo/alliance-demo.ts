/**
 * The demonstration of `npm start -- --alliance`.
 * @module
 */
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { startWebConsole, type WebConsole, type WebRole } from '@bcos-ts/web/internal'
import { nodeIn } from '../commands/web.ts'
import { type AllianceInit, LocalAlliance, type MemberName } from './local-alliance.ts'
import { Trade } from './trade.ts'

type Visit = readonly [member: MemberName, role: WebRole, task: string]

/** Runs the demonstration of an alliance. Throws after any failure, and always stops the members. */
export async function runAllianceDemo(init: AllianceInit): Promise<void> {
  const { print, stopped } = init
  const say = (line: string): void => print(`   ${line}`)
  const alliance = new LocalAlliance(init)
  const trade = new Trade(alliance)
  const consoles: WebConsole[] = []
  const show = async (): Promise<readonly Visit[]> => {
    print('1. Starting three banks and their regulator')
    await alliance.start(say)
    print('\n2. Financing and repaying an invoice')
    await trade.finance(say)
    return init.once ? [] : visitsOf(await trade.leaveWork())
  }
  try {
    const visits = await Promise.race([show(), stopped])
    await trade.close()
    if (visits?.length === 0) return
    if (visits !== undefined) print('\n3. Your turn. Each link logs you in with its role\n')
    for (const [member, role, task] of visits ?? []) {
      const web = await openWeb(alliance.folderOf(member), role)
      consoles.push(web)
      say(`${role} of ${member}: ${task}`)
      say(`${web.linkFor?.(role)}\n`)
    }
    if (visits !== undefined) print('The members keep running. Ctrl-C stops them.')
    await stopped
    print('Stopping …')
  } finally {
    await Promise.allSettled([trade.close(), ...consoles.map((web) => web.stop())])
    await alliance.stop()
  }
}

function visitsOf([offered, open]: readonly [number, number]): readonly Visit[] {
  return [
    ['bank-a', 'clerk', `buy receivable ${open}`],
    ['bank-b', 'clerk', `accept the offer for receivable ${offered}, and pay bank-c`],
    ['bank-c', 'clerk', `repay receivable ${open}, and make a statement`],
    ['authority', 'auditor', 'read all amounts and invoices'],
    ['bank-a', 'operator', 'see the node, the backups and the inbox'],
  ]
}

/**
 * Starts a web console for a role. A browser has one login for each console, so the operator gets another console than the clerk, without
 * the service, which it does not need.
 */
function openWeb(folder: string, role: WebRole): Promise<WebConsole> {
  const target = nodeIn(folder, systemClock)
  if (role !== 'operator') return startWebConsole(target)
  return startWebConsole({
    ...target,
    service: undefined,
    dataFolder: join(folder, 'web-console', role),
  })
}
