import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Clock, Timers } from '@bcos-ts/common'
import { checkRelayContracts, examineNode, examineSdk, type Finding } from '@bcos-ts/doctor'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'
import {
  EXIT_FAILURE,
  EXIT_OK,
  parseEndpointText,
  tableOf,
  type Terminal,
  UsageError,
} from '@bcos-ts/shell'
import type { CommandContext } from './context.ts'

interface DoctorOptions {
  readonly sdk?: string
  readonly connect?: string
  readonly relay?: string
}

export function addDoctor({ program, terminal, clock, timers, action }: CommandContext): void {
  program
    .command('doctor')
    .description('check files, process, peers and groups of a node, or the connection of an SDK')
    .argument('[folder]', 'folder of a node, of an organisation, or with relay.json', '.')
    .option('--sdk <folder>', 'folder with ca.crt, sdk.crt and sdk.key: connect as an SDK')
    .option('--connect <host:port>', 'with --sdk: Channel port of a node')
    .option('--relay <file>', 'settings of a relay (default: relay.json in the folder, or here)')
    .action(
      action(async (folder: string, { sdk, connect, relay }: DoctorOptions) => {
        if ((sdk === undefined) !== (connect === undefined)) {
          throw new UsageError('--sdk and --connect', 'use both or none of them')
        }
        const findings =
          sdk === undefined || connect === undefined
            ? await examineFolder(folder, relay, clock, timers)
            : await examineSdk(sdk, parseEndpointText(connect, '--connect'), clock)
        return report(terminal, findings)
      }),
    )
}

/** The folder of a relay need not have a node. */
async function examineFolder(
  folder: string,
  relay: string | undefined,
  clock: Clock,
  timers: Timers,
): Promise<readonly Finding[]> {
  const own = join(folder, 'relay.json')
  const file = relay ?? [own, 'relay.json'].find((one) => existsSync(one))
  const isOnlyRelay =
    (relay !== undefined || file === own) && !existsSync(join(nodeFolderOf(folder), 'config.ini'))
  return [
    ...(isOnlyRelay ? [] : await examineNode(nodeFolderOf(folder), clock, timers)),
    ...(file === undefined ? [] : await checkRelayContracts(file)),
  ]
}

/** The first problem is shown at the top, because later ones may be its consequence. Each warning has its own remedy. */
function report(terminal: Terminal, findings: readonly Finding[]): number {
  const first =
    findings.find(({ state }) => state === 'wrong') ??
    findings.find(({ state }) => state === 'warning')
  terminal.print(first === undefined ? nothingWrong(findings) : verdict(terminal, first))
  terminal.print('')
  terminal.print(
    tableOf(
      terminal,
      ['', 'what', 'found'],
      findings.map(({ state, check, detail }) => [state.toUpperCase(), check, detail]),
    ),
  )
  const warnings = findings.filter((one) => one.state === 'warning' && one !== first)
  for (const { check, remedy } of warnings) {
    if (remedy !== undefined) terminal.print(`\n${terminal.colors.bold(`${check}:`)} ${remedy}`)
  }
  return findings.some(({ state }) => state === 'wrong') ? EXIT_FAILURE : EXIT_OK
}

function nothingWrong(findings: readonly Finding[]): string {
  const passedOver = findings.find(({ state }) => state === 'skipped')
  if (passedOver === undefined) return 'Nothing is wrong.'
  return `Nothing is wrong; not looked at: ${passedOver.check}, ${passedOver.detail}.`
}

function verdict({ colors }: Terminal, { state, check, detail, remedy }: Finding): string {
  const colour = state === 'wrong' ? colors.red : colors.yellow
  return `${colour(state.toUpperCase())} ${colors.bold(check)}: ${detail}\n${colors.bold('What to do:')} ${remedy ?? ''}`
}
