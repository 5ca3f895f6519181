import { readFileSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import type { NodeAddress } from '@bcos-ts/sdk/internal'
import { UsageError } from './errors.ts'
import { readPemText, readText } from './files.ts'
import { tokenFileOf } from './token-file.ts'

/** The options `--token-file` and `--ca-file`. */
export interface AccessFiles {
  readonly tokenFile?: string | undefined
  readonly caFile?: string | undefined
  /** Folder of the node, whose token for local commands is used without `tokenFile`. */
  readonly nodeFolder?: string | undefined
}

/** A token file is read for each request, so that it can be renewed. Throws `CLI_FILE_UNREADABLE` or `CLI_USAGE`. */
export async function readAccess({
  tokenFile,
  caFile,
  nodeFolder,
}: AccessFiles): Promise<Omit<NodeAddress, 'url'>> {
  const trust = caFile === undefined ? {} : { ca: await readAuthority(caFile) }
  if (tokenFile === undefined)
    return nodeFolder === undefined ? trust : { ...trust, getToken: localTokenOf(nodeFolder) }
  const first = await readToken(tokenFile)
  // A pipe can be read only once.
  if (!(await stat(tokenFile)).isFile()) return { ...trust, token: first }
  return { ...trust, getToken: () => readToken(tokenFile) }
}

async function readToken(file: string): Promise<string> {
  if (/^(?:bcos_.*_[\da-f]{64}$|eyJ.*\..*\.)/.test(file)) {
    throw new UsageError('--token-file', 'name a file, and not the token itself')
  }
  const token = (await readText(file)).trim()
  if (/^[!-~]+$/.test(token)) return token
  throw new UsageError('--token-file', `${file} must contain one token and nothing else`)
}

/** Certificates in any form, as PEM. Throws `CLI_FILE_UNREADABLE` or `CLI_USAGE`. */
export async function readAuthority(file: string): Promise<string> {
  const pem = await readPemText(file)
  if (pem.includes('CERTIFICATE-----')) return pem
  throw new UsageError('--ca-file', `${file} contains no certificate`)
}

/** The token that a node with access rules writes at each start, for its own commands. */
export function localTokenOf(nodeFolder: string): () => string | undefined {
  return () => {
    try {
      return readFileSync(tokenFileOf(nodeFolder, 'local.token'), 'utf8').trim()
    } catch {
      // The node is stopped, has no rules, or belongs to another user. Its refusal says what is missing.
      return undefined
    }
  }
}
