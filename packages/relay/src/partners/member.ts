import { dirname } from 'node:path'
import { makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { unlockAndSeal } from '@bcos-ts/shell/internal/secrets'

/** What a relay needs from the organisation that keeps it. */
export interface Member {
  readonly folder: string
  readonly name: string
  /** JSON-RPC of its node, on this machine. */
  readonly nodeUrl: string
  /** Lets an account write. Resolves with the owner that the account should accept, if it has none yet. */
  register(account: string, group: number): Promise<{ readonly owner?: string }>
  /** Backs up keys and settings now, if the member has backups. Throws `RECOVERY_KEY_NOT_BACKED_UP`. */
  backUp(): Promise<unknown>
  /** Returns `known` while the node accepts it, and otherwise a new access token. */
  accessToken(request: TokenRequest, known: string | undefined): string
  /** Revokes an access token, if the node still accepts it. */
  revoke(token: string): void
}

export interface TokenRequest {
  /** The start of its name. */
  readonly purpose: string
  readonly methods: string
  readonly group: number
  readonly rate?: number
}

/** Writes durably, and encrypts the file if it is a secret of an encrypted member. Throws `CLI_MEMBER_LOCKED`. */
export async function writePrivate(file: string, content: string | Uint8Array): Promise<void> {
  makeFolder(dirname(file))
  replaceFile(file, await unlockAndSeal(file, content), 0o600)
}
