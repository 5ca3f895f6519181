/**
 * Gives the properties of all packages the same inputs in every run. `BCOS_TS_SEED` selects others.
 * @module
 */
import { env } from 'node:process'
import * as fc from 'fast-check'

fc.configureGlobal({ seed: Number(env['BCOS_TS_SEED'] ?? 30) })
