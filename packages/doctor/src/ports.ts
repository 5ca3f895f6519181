import type { NodeFiles } from '@bcos-ts/node'
import type { LinkTarget } from '@bcos-ts/protocol/ports'
import { listenObstacle } from '@bcos-ts/provision'
import { type Finding, ok, warning, wrong } from './finding.ts'

/** Whether each port belongs to the node while it runs, or is free while it is stopped. */
export async function checkPorts({ config }: NodeFiles, isRunning: boolean): Promise<Finding[]> {
  const ports: readonly (readonly [name: string, target: LinkTarget])[] = [
    ['P2P', config.p2p.listen],
    ['Channel', config.rpc.channel],
    ['JSON-RPC', config.rpc.http],
  ]
  const findings: Finding[] = []
  for (const [name, target] of ports) {
    findings.push(await checkPort(`port ${target.port} (${name})`, target, isRunning))
  }
  return findings
}

async function checkPort(check: string, target: LinkTarget, isRunning: boolean): Promise<Finding> {
  const obstacle = await listenObstacle(target.host, target.port)
  if (isRunning) {
    return obstacle === undefined
      ? wrong(check, 'the node runs, but does not listen there', RESTART)
      : ok(check, 'taken by this node')
  }
  return obstacle === undefined
    ? ok(check, 'free; the node does not run')
    : wrong(check, `the node does not run, and its port cannot be opened: ${obstacle}`, FREE)
}

/** Whether changes of groups and peers need a token. */
export function checkManagement({ config: { rpc } }: Pick<NodeFiles, 'config'>): Finding {
  const check = 'management'
  if (rpc.disableDynamicGroup) return ok(check, 'groups are not changed through JSON-RPC')
  if (rpc.management === 'token') return ok(check, 'over HTTP only with the token of the node')
  const { host, port } = rpc.http
  return warning(
    check,
    `everybody who can connect to ${host}:${port} can stop groups and change peers`,
    'Set rpc.management=token in config.ini and restart the node, unless 2.x clients manage it over HTTP.',
  )
}

const RESTART = 'config.ini was changed after the start: restart the node.'
const FREE =
  'Change the address or the port in config.ini; the node.N lines of the others name the P2P port too. "ss -ltnp" shows which process holds a port, "ip addr" which addresses this machine has.'
