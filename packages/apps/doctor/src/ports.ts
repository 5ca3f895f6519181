import { listenObstacle } from '@bcos-ts/chain-builder/internal'
import type { NodeFiles } from '@bcos-ts/node'
import type { LinkTarget } from '@bcos-ts/protocol/internal/ports'
import { type Finding, ok, type Text, warning, wrong } from './finding.ts'
import { say } from './messages.ts'

/** Whether each port belongs to the node while it runs, or is free while it is stopped. */
export async function checkPorts(
  { config }: Pick<NodeFiles, 'config'>,
  isRunning: boolean,
): Promise<Finding[]> {
  const ports: readonly (readonly [name: string, target: LinkTarget])[] = [
    ['P2P', config.p2p.listen],
    ['Channel', config.rpc.channel],
    ['JSON-RPC', config.rpc.http],
  ]
  const findings: Finding[] = []
  for (const [name, target] of ports) {
    findings.push(await checkPort(say('portCheck', { port: target.port, name }), target, isRunning))
  }
  return findings
}

async function checkPort(check: Text, target: LinkTarget, isRunning: boolean): Promise<Finding> {
  const obstacle = await listenObstacle(target.host, target.port)
  if (isRunning) {
    return obstacle === undefined
      ? wrong(check, say('portSilent'), RESTART)
      : ok(check, say('portOwn'))
  }
  return obstacle === undefined
    ? ok(check, say('portFree'))
    : wrong(check, say('portTaken', { reason: obstacle }), FREE)
}

/** Whether changes of groups and peers need a token. */
export function checkManagement({ config: { rpc } }: Pick<NodeFiles, 'config'>): Finding {
  const check = say('managementCheck')
  if (rpc.disableDynamicGroup) return ok(check, say('managementOff'))
  if (rpc.management === 'token' || rpc.access !== undefined)
    return ok(check, say('managementToken'))
  const { host, port } = rpc.http
  return warning(check, say('managementOpen', { host, port }), say('managementRemedy'))
}

const RESTART = say('portSilentRemedy')
const FREE = say('portTakenRemedy')
