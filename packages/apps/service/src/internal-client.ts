/**
 * What a command needs to call the service. It loads the service itself only if no other process runs it. It is no part of
 * the public interface.
 * @module
 */
import * as commands from './commands/index.ts'

export { ServiceClient } from './client.ts'
export { ServiceGateway } from './gateway.ts'
export { LOCAL_ACTOR } from './host.ts'
/** The commands of a member. */
export { commands }
