import { type Upgrade, writeArtifacts } from '@bcos-ts/solidity'
import type { CommandContext } from './context.ts'

interface CompileOptions {
  readonly output: string
  readonly ethereum?: true
  readonly viaIr?: true
  readonly cache: boolean
  readonly upgradeFrom?: readonly Upgrade[]
}

/** Reads `FILE` or `NAME=FILE`. */
function addUpgrade(text: string, earlier: readonly Upgrade[] = []): readonly Upgrade[] {
  const [, contract, from = text] = /^([\w$]+)=(.+)$/.exec(text) ?? []
  return [...earlier, { from, contract }]
}

export function addCompile({ program, terminal }: CommandContext): void {
  program
    .command('compile')
    .argument(
      '[paths...]',
      'files, folders and files of packages (default: contracts, or the files of this folder)',
    )
    .option('-o, --output <folder>', 'where the artifacts are written', 'artifacts')
    .option('--ethereum', 'compile for Osaka, for groups with the extension ethereum')
    .option('--via-ir', 'use the IR pipeline for all sources, not only for those that need it')
    .option(
      '--upgrade-from <[name=]artifact>',
      'refuse a contract whose storage does not fit this deployed version; repeatable',
      addUpgrade,
    )
    .option('--no-cache', 'compile unchanged sources again')
    .action(async (paths: string[], options: CompileOptions) => {
      const all = await writeArtifacts({
        paths,
        output: options.output,
        hasEthereum: options.ethereum,
        viaIR: options.viaIr,
        upgrades: options.upgradeFrom,
        usesCache: options.cache,
        terminal,
      })
      for (const { path, warning, viaIR, upgradeOf = [] } of all) {
        const notes = [
          ...(viaIR === true ? ['(IR pipeline)'] : []),
          ...upgradeOf.map((from) => `(its storage fits ${from})`),
        ]
        terminal.print([`${path}.ts`, ...notes, warning ?? ''].join(' ').trim())
      }
    })
}
