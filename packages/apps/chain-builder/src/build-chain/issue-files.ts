import { systemClock, systemRandom } from '@bcos-ts/common'
import { generateRsaKey } from '@bcos-ts/crypto/internal/node'
import { makeCredentials } from './authorities.ts'
import { nodeIdOf, nodeKeyFiles, sdkFiles } from './node-files.ts'
import type { IssueSettings } from './pki.ts'
import type { PlannedFile } from './planned-file.ts'
import { readAgency } from './read-authorities.ts'

/** The options for issuing the keys and certificates of a new node or SDK. */
export interface IssueRequest {
  readonly role: 'node' | 'sdk'
  /** Common name of the certificate. */
  readonly name: string
  /** The folder with the issuing authority: that of a chain, or of an agency. */
  readonly from: string
  readonly agency?: string | undefined
  readonly days: number
}

/** Settings for certificates that are valid for `days` from now, with the system's random source. */
export function issueSettings(days: number): IssueSettings {
  return { days, nowMs: systemClock.nowMs(), random: systemRandom, newRsaKey: generateRsaKey }
}

/**
 * Creates keys and certificates, and plans them as a node's `conf` folder (without group files) or as an SDK's folder.
 * Throws `CLI_USAGE` or `CLI_FILE_UNREADABLE`.
 */
export async function issueFiles({ role, name, from, agency, days }: IssueRequest): Promise<{
  readonly files: readonly PlannedFile[]
  readonly nodeId: string
  readonly agency: string
}> {
  const settings = issueSettings(days)
  const open = await readAgency(from, agency, settings)
  const place = { name, agency: open.name }
  const credentials = await makeCredentials(open.authorities, place, role, settings)
  return {
    files: role === 'node' ? nodeKeyFiles(credentials) : sdkFiles(credentials),
    nodeId: nodeIdOf(credentials),
    agency: open.name,
  }
}
