import { type Clock, messageOf } from '@bcos-ts/common/internal'
import {
  checkKeyFiles,
  examineConditions,
  examineNodeBriefly,
  examineSdk,
  type Finding,
  maintenanceNote,
  publishConditions,
} from '@bcos-ts/doctor/internal'
import { buildInfo } from '@bcos-ts/node/internal/build-info'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'
import {
  EXIT_FAILURE,
  EXIT_OK,
  parseEndpointText,
  tableOf,
  type Terminal,
  UsageError,
} from '@bcos-ts/shell/internal'
import { Option } from 'commander'
import { examineFolder } from '../examine-folder.ts'
import { MAIN_FILE } from '../main-file.ts'
import { organisationOf } from '../organisation-of.ts'
import type { CommandContext } from './context.ts'

interface DoctorOptions {
  readonly sdk?: string
  readonly connect?: string
  readonly relay?: string
  readonly production?: boolean
  /** Only renews the metrics of the checks. The agent calls the doctor with this option. */
  readonly onlyMetrics?: boolean
}

export function addDoctor({ program, terminal, clock, timers, action }: CommandContext): void {
  program
    .command('doctor')
    .argument('[folder]', 'folder of a node, of an organisation, or with relay.json', '.')
    .option('--sdk <folder>', 'folder with ca.crt, sdk.crt and sdk.key: connect as an SDK')
    .option('--connect <host:port>', 'with --sdk: Channel port of a node')
    .option('--relay <file>', 'settings of a relay (default: relay.json in the folder, or here)')
    .option('--production', 'also exit with 1 when an organisation is not ready for production')
    .addOption(new Option('--only-metrics').hideHelp())
    .action(
      action(
        async (folder: string, { sdk, connect, relay, production, onlyMetrics }: DoctorOptions) => {
          if (onlyMetrics === true) {
            publishConditions(
              folder,
              await examineConditions(folder, { clock, program: MAIN_FILE }),
              await examineNodeBriefly(nodeFolderOf(folder), clock, timers),
            )
            return EXIT_OK
          }
          if ((sdk === undefined) !== (connect === undefined)) {
            throw new UsageError('--sdk and --connect', 'use both or none of them')
          }
          const organisation = sdk === undefined ? organisationOf(folder) : undefined
          if (production === true && organisation === undefined)
            throw new UsageError(
              '--production',
              'name the folder of an organisation, without --sdk',
            )
          const findings =
            sdk === undefined || connect === undefined
              ? await examineFolder(folder, { relay, clock, timers })
              : await examineSdk(sdk, parseEndpointText(connect, '--connect'), clock)
          if (organisation === undefined) return report(terminal, findings)
          terminal.print(`${buildInfo().gitBranch} on Node.js ${process.versions.node}`)
          const note = maintenanceNote(process.versions.node, clock.nowMs())
          if (production === true && note !== undefined) terminal.print(note)
          const keys = checkKeyFiles(organisation)
          const isReady = await reportMember(terminal, organisation, { findings, keys }, clock)
          return production === true && !isReady ? EXIT_FAILURE : exitCodeFor([...findings, keys])
        },
      ),
    )
}

/**
 * Prints the findings, and returns the exit code. The first problem is shown at the top, because later ones may be its consequence. Each
 * warning has its own remedy.
 */
function report(terminal: Terminal, findings: readonly Finding[]): number {
  const first =
    findings.find(({ state }) => state === 'wrong') ??
    findings.find(({ state }) => state === 'warning')
  terminal.print(first === undefined ? nothingWrong(findings) : verdict(terminal, first))
  printFindings(terminal, findings, first)
  return exitCodeFor(findings)
}

function exitCodeFor(findings: readonly Finding[]): number {
  return findings.some(({ state }) => state === 'wrong') ? EXIT_FAILURE : EXIT_OK
}

/** Prints the findings about an organisation, with the only verdict at the end. Resolves with whether it is ready. */
async function reportMember(
  terminal: Terminal,
  folder: string,
  { findings, keys }: { readonly findings: readonly Finding[]; readonly keys: Finding },
  clock: Clock,
): Promise<boolean> {
  printFindings(terminal, findings)
  const conditions = await examineConditions(folder, { clock, program: MAIN_FILE })
  try {
    publishConditions(folder, conditions, findings)
  } catch (error) {
    terminal.say(`The metrics of these checks are not renewed: ${messageOf(error)}`)
  }
  const cause = findings.filter(({ state }) => state === 'wrong').slice(0, 1)
  return reportReadiness(terminal, [...cause, ...Object.values(conditions).flat(), keys])
}

function printFindings(terminal: Terminal, findings: readonly Finding[], first?: Finding): void {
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
}

/** Prints the conditions for production that are met, and then the verdict with those that are not. Returns whether all are met. */
function reportReadiness(terminal: Terminal, conditions: readonly Finding[]): boolean {
  const { bold, green, yellow } = terminal.colors
  const reasons = conditions.filter(({ state }) => state !== 'ok')
  terminal.print('')
  for (const { state, check, detail } of conditions)
    if (state === 'ok') terminal.print(`OK ${check}: ${detail}`)
  terminal.print(
    reasons.length === 0 ? green('Ready for production.') : yellow('Not ready for production:'),
  )
  for (const [index, { check, detail, remedy = '' }] of reasons.entries())
    terminal.print(`${index + 1}. ${bold(check)}: ${detail}\n   ${bold('What to do:')} ${remedy}`)
  return reasons.length === 0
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
