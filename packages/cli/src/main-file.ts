import { fileURLToPath } from 'node:url'

/** The file behind the bcos-ts command, which child processes and generated scripts run with Node.js. */
export const MAIN_FILE: string = fileURLToPath(new URL('../bin/bcos-ts.js', import.meta.url))
