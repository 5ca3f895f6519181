/**
 * The entry for the other packages of bcos-ts. It can change in any release.
 * @module
 */
export * from './index.ts'
export { backupDownloads } from './backup-downloads.ts'
export { Forwarder, type ForwardingRoutes } from './dispatch/forwarder.ts'
export {
  type GroupMethod,
  type NodeMethod,
  type ParamNames,
  validateMethod,
} from './own-methods.ts'
export { isAddressRange } from '@bcos-ts/secure-link/internal'
export type { AccessRules } from './access/gate.ts'
export { isSafeKeyUrl, readIssuerKeys } from './access/key-source.ts'
export {
  lintRights,
  GROUPS_FORM,
  METHODS_FORM,
  parseGroups,
  parseMethods,
  type Rights,
} from './access/rights.ts'
export { checkTlsPair } from './access/tls-chain.ts'
export { type TokenEntry, TokenFolder } from './access/token-folder.ts'
export { type BuiltInMethod, methods } from './methods/index.ts'
export { parseOrigin } from './web-origins.ts'
export { answerMemory } from './clients/client-memory.ts'
export type { OwnMethods } from './own-methods.ts'
export type { PushTarget, RpcCaller } from './method.ts'
export type { OwnEthereumMethod } from './ethereum/context.ts'
export {
  amopResultGuide,
  eventCodeGuide,
  otherAmopResults,
  rpcErrorGuide,
  rpcServerErrorGuide,
} from './error-guide.ts'
export { rpcErrorNumber } from './errors.ts'
export type { JwtSettings } from './access/jwt.ts'
export { effectivePrice } from './ethereum/listed-block.ts'
