/**
 * Plans and writes the folders of chains and nodes, and runs a chain on this machine. Programs import the documented
 * names from `@bcos-ts/provision`. This entry can change in any release.
 * @module
 */
export { assertMayJoin, joinGroups, startScript, suiteOfNode } from './add-node/join-groups.ts'
export { planNode, writeNode } from './add-node/plan-node.ts'
export { buildChain, buildChainWithoutOwner, type ChainPlan } from './build-chain/build-chain.ts'
export { describeCertificate, describeChain } from './build-chain/describe-certificate.ts'
export {
  type HostShare,
  parseHostFile,
  parseHostList,
  parsePorts,
  type Ports,
} from './build-chain/host-list.ts'
export { issueFiles } from './build-chain/issue-files.ts'
export { renewCertificates } from './build-chain/renew.ts'
export { writeChain } from './build-chain/write-chain.ts'
export { freePorts, type LocalChain, prepareChain } from './local-chain/local-chain.ts'
export {
  allConnected,
  endProcess,
  NodeProcess,
  startNodes,
  until,
} from './local-chain/node-process.ts'
export { assertFitsEthereum, parseEthereum } from './build-chain/ethereum.ts'
export { extensionsSection, settingsOfAllianceGroup } from './build-chain/extensions.ts'
export { readCertificates, readGivenAuthority } from './build-chain/given-authority.ts'
export { endpointText } from './build-chain/node-ini.ts'
export type { ChainOptions } from './build-chain/options.ts'
export { newOwner, OWNER_FILE, ownerFileOf } from './build-chain/owner.ts'
export { certify } from './build-chain/pki.ts'
export { readAgency } from './build-chain/read-authorities.ts'
export { isFree, listenObstacle } from './free-port.ts'
