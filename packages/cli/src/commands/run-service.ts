import { writeServiceStatus } from '@bcos-ts/provision/internal/service'
import { AgentService } from '@bcos-ts/service/internal/agent'
import { runInBackground } from '../background.ts'
import { stopSignal } from '../stop-signal.ts'
import { memberServiceOf } from './business/desk.ts'
import type { CommandContext } from './context.ts'
import { printLogger } from './print-logger.ts'

/** The agent starts it as a process of its own. */
export function addRunService({ program, terminal, clock }: CommandContext): void {
  program
    .command('run-service', { hidden: true })
    .argument('<folder>', 'folder of the organisation')
    .argument('<agent>', 'process id of its agent')
    .action(async (folder: string, agent: string) => {
      // The agent may have been killed while this process was loading.
      if (process.send !== undefined && !process.connected) return
      runInBackground()
      const service = new AgentService(memberServiceOf(folder), {
        logger: printLogger(terminal, clock),
        onProblem: (problem) => writeServiceStatus(folder, { agentPid: Number(agent), problem }),
      })
      service.start()
      await stopSignal()
      await service.stop()
    })
}
