/**
 * Sets up and runs the organisation of a member, and creates the folders, certificates and scripts of nodes and chains.
 *
 * @example
 * ```ts
 * import { buildChain, parseHostList, writeChain } from '@bcos-ts/provision'
 *
 * const plan = await buildChain({
 *   hosts: parseHostList('127.0.0.1:4'),
 *   command: ['/usr/bin/node', '/opt/bcos-ts/bin/bcos-ts.js'],
 *   nowMs: clock.nowMs(),
 * })
 * await writeChain(plan, 'nodes')
 * ```
 * @module
 */
export {
  buildChain,
  describeCertificate,
  issueFiles,
  joinGroups,
  parseHostList,
  planNode,
  prepareChain,
  renewCertificates,
  startNodes,
  writeChain,
  writeNode,
} from '@bcos-ts/chain-builder/internal'
export { createOrganisation, followRequest } from './alliance/create/create-organisation.ts'
export { runAgent } from './alliance/agent/run-agent.ts'
export { addFurtherNode } from './alliance/create/further-node.ts'
