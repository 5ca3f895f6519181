/**
 * Reads and writes a relay's settings file, `relay.json`, and loads the keys that it names.
 * @module
 */
export { connectAndSave, connectEthereumAndSave, type ConnectOptions } from './connect-and-save.ts'
export {
  chainNamed,
  ethereumChainsIn,
  guardianIn,
  type NamedSetting,
  readAccountKey,
  readRelayFile,
  type RelayChainSetting,
  relayChainsIn,
} from './relay-file.ts'
