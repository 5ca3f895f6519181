import { statSync } from 'node:fs'

/** Windows has no permissions for owner, group and others. It reports the same mode for every writable file. */
export const OWNER_ONLY: number = process.platform === 'win32' ? 0o666 : 0o600

export const modeOf = (file: string): number => statSync(file).mode & 0o777
