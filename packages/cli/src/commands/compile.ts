import { writeArtifacts } from '@bcos-ts/solidity'
import type { CommandContext } from './context.ts'

export function addCompile({ program, terminal }: CommandContext): void {
  program
    .command('compile')
    .argument('[paths...]', 'files and folders (default: contracts, or the files of this folder)')
    .option('-o, --output <folder>', 'where the artifacts are written', 'artifacts')
    .option('--ethereum', 'compile for Osaka, for groups with the extension ethereum')
    .action(async (paths: string[], { output, ethereum }: { output: string; ethereum?: true }) => {
      const all = await writeArtifacts({ paths, output, hasEthereum: ethereum, terminal })
      for (const { path, warning = '' } of all) terminal.print(`${path}.ts ${warning}`.trim())
    })
}
