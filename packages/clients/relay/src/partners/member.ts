import { dirname } from 'node:path'
import { makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { unlockAndSeal } from '@bcos-ts/shell/internal/secrets'

/** What the relay's commands need from the organisation that runs the relay. */
export interface Member {
  readonly folder: string
  readonly name: string
  /** The JSON-RPC address of the organisation's node on this machine. */
  readonly nodeUrl: string
  /**
   * Allows `account` to write in `group`. If the account must still accept this member as its owner, `owner` in the
   * result is the id to accept.
   */
  register(account: string, group: number): Promise<{ readonly owner?: string }>
  /** Backs up keys and settings now, if the member has backups. Throws `RECOVERY_KEY_NOT_BACKED_UP` if the backup fails. */
  backUp(): Promise<unknown>
  /** Returns the access token `known` if the node still accepts it, and otherwise creates a new one. */
  accessToken(request: TokenRequest, known: string | undefined): string
  /** Revokes an access token, if the node still accepts it. */
  revoke(token: string): void
}

export interface TokenRequest {
  /** The prefix of the new access token's name, such as `partner-shop`. */
  readonly purpose: string
  readonly methods: string
  readonly group: number
  readonly rate?: number
}

/**
 * Writes a file durably, readable only by its owner. Encrypts the content if the member's folder is encrypted and the
 * file is a secret. Throws `CLI_MEMBER_LOCKED` if the key for that is unavailable.
 */
export async function writePrivate(file: string, content: string | Uint8Array): Promise<void> {
  makeFolder(dirname(file))
  replaceFile(file, await unlockAndSeal(file, content), 0o600)
}
