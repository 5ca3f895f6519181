/**
 * `@bcos-ts/relay/settings`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../settings/index.ts'
export { connectEthereumAndSave } from '../settings/connect-and-save.ts'
export {
  chainNamed,
  ethereumChainsIn,
  guardianIn,
  type NamedSetting,
  readAccountKey,
  readRelayFile,
  type RelayChainSetting,
} from '../settings/relay-file.ts'
