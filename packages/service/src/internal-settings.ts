/**
 * The check of the settings of the service, for backups and recovery. It is no part of the public interface.
 * @module
 */
export { parseSettings } from './store/settings.ts'
