import {
  keyBackupOfAgent,
  serviceInitOf,
  writeServiceStatus,
} from '@bcos-ts/provision/internal/service'
import { AgentService } from '@bcos-ts/service/internal/agent'
import { runInBackground } from '../background.ts'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { printLogger } from './print-logger.ts'

/** Adds the hidden command `run-service`, which the agent starts as a process of its own. */
export function addRunService({ program, terminal, clock }: CommandContext): void {
  program
    .command('run-service', { hidden: true })
    .argument('<folder>', 'folder of the organisation')
    .argument('<agent>', 'process id of its agent')
    .option('--child', 'this process has a channel to its agent, and runs nothing else')
    .action(async (folder: string, agent: string, { child }: { readonly child?: true }) => {
      const init = serviceInitOf(folder, child && keyBackupOfAgent())
      // The agent may have been killed while this process was loading.
      if (init === undefined || (child && !process.connected)) return
      runInBackground()
      const service = new AgentService(init, {
        logger: printLogger(terminal, clock),
        onProblem: (problem) => writeServiceStatus(folder, { agentPid: Number(agent), problem }),
      })
      service.start()
      await stopSignal()
      await service.stop()
      // The child exits at once, because the IPC channel and the threads of proofs would delay the stop of the agent.
      if (child) process.exit(0)
    })
}
