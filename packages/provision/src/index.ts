/**
 * Creates folders, certificates and scripts of nodes, chains and the organisations of an alliance.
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
export { joinGroups, startScript, suiteOfNode } from './add-node/join-groups.ts'
export { type NewNode, planNode, writeNode } from './add-node/plan-node.ts'
export {
  createOrganisation,
  followRequest,
  hasAskedWith,
  type OrganisationRequest,
} from './alliance/create/create-organisation.ts'
export { runAgent } from './alliance/agent/run-agent.ts'
export { buildChain, type ChainPlan, type PlannedNode } from './build-chain/build-chain.ts'
export { describeCertificate, describeChain } from './build-chain/describe-certificate.ts'
export { parseEthereum } from './build-chain/ethereum.ts'
export { readGivenAuthority } from './build-chain/given-authority.ts'
export {
  type HostShare,
  parseHostFile,
  parseHostList,
  parsePorts,
  type Ports,
} from './build-chain/host-list.ts'
export { issueFiles } from './build-chain/issue-files.ts'
export { endpointText } from './build-chain/node-ini.ts'
export type { ChainOptions, GivenAuthority } from './build-chain/options.ts'
export type { NodePlace } from './build-chain/places.ts'
export type { PlannedFile } from './build-chain/planned-file.ts'
export { renewCertificates } from './build-chain/renew.ts'
export { writeChain } from './build-chain/write-chain.ts'
export { listenObstacle } from './free-port.ts'
export { type LocalChain, prepareChain } from './local-chain/local-chain.ts'
export { endProcess, NodeProcess, startNodes, until } from './local-chain/node-process.ts'
export {
  type AddedNode,
  addFurtherNode,
  type FurtherNodeRequest,
} from './alliance/create/further-node.ts'
