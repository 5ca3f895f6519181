/**
 * Reads and writes a relay's settings file, `relay.json`, and loads the keys that it names.
 * @module
 */
export { connectAndSave } from './connect-and-save.ts'
export { relayChainsIn } from './relay-file.ts'
