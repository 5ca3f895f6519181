import { describeChannels, explainMessage } from '@bcos-ts/relay'
import { ethereumChainsIn, relayChainsIn } from '@bcos-ts/relay/internal/settings'
import type { CommandContext } from './context.ts'
import { FILE_OPTION, type FileFlag, messageNameOf, type RelayContext } from './relay/arguments.ts'
import { addConnect, addConnectEthereum, warnOfOldContracts } from './relay/connect-commands.ts'
import { addGuardianCommands } from './relay/guardian-commands.ts'
import { addPartnerCommands } from './relay/partner-commands.ts'
import { addReconcileCommands, addRepairCommands } from './relay/repair-commands.ts'
import { addStart } from './relay/start-command.ts'

export function addRelay({ program, ...context }: CommandContext): void {
  const relay = program.command('relay')
  const parts: RelayContext = { ...context, relay }
  addConnect(parts)
  addConnectEthereum(parts)
  addStart(parts)
  addPartnerCommands(parts)
  addRepairCommands(parts)
  addWhy(parts)
  addStatus(parts)
  addGuardianCommands(parts)
  addReconcileCommands(parts)
}

function addWhy({ relay, terminal }: RelayContext): void {
  relay
    .command('why')
    .description('explain where a message is, and why it has not arrived')
    .argument('<message>', 'chain, channel and number, such as bank/0/17')
    .option(...FILE_OPTION)
    .action(async (message: string, { file }: FileFlag) => {
      const name = messageNameOf(message)
      const chains = await relayChainsIn(file)
      const lines = await explainMessage(chains, name, await ethereumChainsIn(file))
      for (const line of lines) terminal.print(line)
      await warnOfOldContracts(terminal, chains)
    })
}

function addStatus({ relay, terminal }: RelayContext): void {
  relay
    .command('status')
    .description('show each channel, and compare its light clients with the chains')
    .option(...FILE_OPTION)
    .action(async ({ file }: FileFlag) => {
      const chains = await relayChainsIn(file)
      const lines = await describeChannels(chains, await ethereumChainsIn(file))
      for (const line of lines) terminal.print(line)
      await warnOfOldContracts(terminal, chains)
    })
}
