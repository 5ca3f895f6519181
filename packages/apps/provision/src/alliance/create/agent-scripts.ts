/**
 * Generates the agent's `start.sh` and `stop.sh`. `start_all.sh` starts both the agent and the node.
 * @module
 */
import {
  allocatorLines,
  type BackgroundProcess,
  startProcessScript,
  stopProcessScript,
} from '@bcos-ts/chain-builder/internal/scripts'

const AGENT: BackgroundProcess = { name: 'agent', pidFile: 'agent.pid', file: 'settings.json' }

export function startAgentScript(): string {
  return startProcessScript(AGENT, {
    remark:
      'Starts the agent of this organisation in the background; does nothing when it runs already.',
    prepare: `${allocatorLines()}\nrm -f control.json`,
    command: '../bcos-ts alliance agent "$folder/settings.json"',
    isReady: '[ -s control.json ]',
    seconds: 60,
  })
}

export function stopAgentScript(): string {
  return stopProcessScript(AGENT, {
    remark: 'Stops the agent of this organisation and waits until it has ended.',
    leftovers: ['control.json'],
  })
}
