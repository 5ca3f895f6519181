/**
 * The INI files of 2.x: a parser that names the line of every mistake, and the genesis file.
 * @module
 */
export { withKeys } from './edit-ini.ts'
export {
  ConfigSyntaxError,
  EmptyGenesisError,
  InvalidValueError,
  MissingKeyError,
} from './errors.ts'
export { type GenesisFile, parseGenesisFile } from './genesis-file.ts'
export { type IniEntry, IniFile, nameOf, parseIni } from './ini.ts'
export { withPeers } from './peer-lines.ts'
