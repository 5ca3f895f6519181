/**
 * What the command needs of the doctor. It is not part of the public interface.
 * @module
 */
export { maintenanceNote } from './node-maintenance.ts'
export { checkKeyFiles } from './key-files.ts'
