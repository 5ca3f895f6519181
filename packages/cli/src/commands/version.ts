import { buildInfo } from '@bcos-ts/node/internal/build-info'
import { SUPPORTED_VERSIONS } from '@bcos-ts/protocol/internal/version'
import type { CommandContext } from './context.ts'

/** Five lines in the form of the C++ node's `-v`, which scripts compare with the version of a chain (protocol/files §5). */
export function versionText(): string {
  const { buildTime, buildType, gitBranch, gitCommit } = buildInfo()
  return [
    `FISCO-BCOS Version : ${SUPPORTED_VERSIONS.last}`,
    `Build Time         : ${buildTime}`,
    `Build Type         : ${buildType}`,
    `Git Branch         : ${gitBranch}`,
    `Git Commit Hash    : ${gitCommit}`,
  ].join('\n')
}

export function addVersion({ program, terminal }: CommandContext): void {
  program.command('version').action(async () => {
    terminal.print(versionText())
  })
}
