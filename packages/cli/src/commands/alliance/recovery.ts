import { existsSync } from 'node:fs'
import { type AllianceView, RefusedError } from '@bcos-ts/alliance/internal'
import type { RecoverRequest } from '@bcos-ts/provision/internal'
import { connectAgent, followAgent } from '@bcos-ts/provision/internal/organisation'
import { Argument } from 'commander'
import { MAIN_FILE } from '../../main-file.ts'
import { type BackupChoiceFlags, chooseBackups, withBackupChoice } from './backup-question.ts'
import { backupRequestOf, changeBackups, warnOfNoBackups } from './backups.ts'
import { KEY_MANAGER_OPTION, NODE_KEY_OPTION } from './key-options.ts'
import { type AllianceParts, FOLDER_OPTION, type FolderFlag } from './member-commands.ts'
import { warnOfOnlySealer } from './warnings.ts'

const HAND_OVER_MS = 120_000

/** Commands for a lost key and for a second site. */
export function addRecovery({ alliance, terminal, clock }: AllianceParts): void {
  withBackupChoice(alliance.command('recover'))
    .description('replace a lost node key or a lost folder, with the root key')
    .option('--key <file>', 'backup of the root key (default: cert/ca.key in the folder)')
    .option('--from <host:port>', 'where another member accepts candidates, such as 10.0.0.5:30400')
    .option(
      '--host <address>',
      'for a new folder: address at which other members reach this machine',
    )
    .option('-p, --ports <p2p,channel,rpc,reception>', 'for a new folder: its ports')
    .option(...NODE_KEY_OPTION)
    .option(...KEY_MANAGER_OPTION)
    .option(...FOLDER_OPTION)
    .action(async (given: RecoverRequest & BackupChoiceFlags) => {
      const { folder, key, from } = given
      const isNew = key !== undefined && from !== undefined && !existsSync(folder)
      const request = isNew ? await chooseBackups(given, terminal) : given
      const backups = await backupRequestOf(request)
      const { recoverOrganisation } = await import('@bcos-ts/provision/internal')
      const onProgress = (text: string): void => terminal.status(text)
      const obstacle = await recoverOrganisation(request, {
        command: [process.execPath, MAIN_FILE],
        clock,
        onProgress,
      })
      terminal.clearStatus()
      terminal.print(
        obstacle === undefined
          ? 'The node has a new key and its roles. The old key is revoked.'
          : `The node runs again, but with its old key: ${obstacle}.`,
      )
      if (backups === undefined && isNew) warnOfNoBackups(terminal, folder)
      if (backups !== undefined)
        await changeBackups(request, { terminal, clock }).catch((error: unknown) => {
          if (isNew) warnOfNoBackups(terminal, folder)
          throw error
        })
      if (obstacle !== undefined) return
      const { groups, self } = await connectAgent(folder).view()
      warnOfOnlySealer(terminal, groups, ({ name, isFurther }) => name === self && !isFurther)
    })
  alliance
    .command('hand-over')
    .description('choose which node of this organisation seals while both run')
    .addArgument(new Argument('<node>').choices(['standby', 'first']))
    .option(...FOLDER_OPTION)
    .action(async (node: string, { folder }: FolderFlag) => {
      const isToStandby = node === 'standby'
      await connectAgent(folder).handOver({ isToStandby })
      terminal.status('waiting for the votes of the sealers')
      const endMs = clock.nowMs() + HAND_OVER_MS
      const view = await followAgent(
        folder,
        (now) => unmoved(now, isToStandby).every(({ isFixed }) => isFixed) || clock.nowMs() > endMs,
      )
      terminal.clearStatus()
      const rest = unmoved(view, isToStandby)
      const names = rest.map(({ name }) => name).join(', ')
      if (rest.some(({ isFixed }) => !isFixed))
        throw new RefusedError(
          `the seat in ${names} has not moved yet. It moves when both nodes run and have all blocks; see "bcos-ts group list"`,
        )
      terminal.print(`The ${node} node seals now.`)
      if (rest.length > 0)
        terminal.say(
          `Warning: not in ${names}. A seat moves only in a closed group with several sealers.`,
        )
    })
}

/** The groups in which the other node of this organisation seals. */
function unmoved({ self, ledger, groups }: AllianceView, isToStandby: boolean) {
  return [{ name: 'group 1', ...ledger }, ...groups].flatMap(({ name, chain }, index) => {
    if (chain === undefined) return index === 0 ? [{ name, isFixed: false }] : []
    const sealers = chain.nodes.filter(({ role }) => role === 'sealer')
    const isUnmoved = sealers.some(
      (one) => one.name === self && Boolean(one.isStandby) !== isToStandby,
    )
    const isPending = chain.nodes.some((one) => one.name === self && one.role !== one.agreedRole)
    return isUnmoved || isPending
      ? [{ name, isFixed: sealers.length === 1 || chain.protection !== 'closed' }]
      : []
  })
}
