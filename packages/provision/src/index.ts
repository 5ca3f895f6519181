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
export { joinGroups } from './add-node/join-groups.ts'
export { planNode, writeNode } from './add-node/plan-node.ts'
export { createOrganisation, followRequest } from './alliance/create/create-organisation.ts'
export { runAgent } from './alliance/agent/run-agent.ts'
export { buildChain } from './build-chain/build-chain.ts'
export { describeCertificate } from './build-chain/describe-certificate.ts'
export { parseHostList } from './build-chain/host-list.ts'
export { issueFiles } from './build-chain/issue-files.ts'
export { renewCertificates } from './build-chain/renew.ts'
export { writeChain } from './build-chain/write-chain.ts'
export { prepareChain } from './local-chain/local-chain.ts'
export { startNodes } from './local-chain/node-process.ts'
export { addFurtherNode } from './alliance/create/further-node.ts'
