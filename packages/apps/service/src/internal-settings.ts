/**
 * The validation of the service's settings file, for use by backups and recovery. It is not part of the public
 * interface.
 * @module
 */
export { parseSettings } from './store/settings.ts'
