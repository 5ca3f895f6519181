/**
 * `@ethereumjs/evm` as the engine of groups with the extension `ethereum`. It is asynchronous, so it runs on a thread, for
 * which the executor waits. Only that thread loads the library.
 * @module
 */
export { withEthereumjs } from './machine.ts'
