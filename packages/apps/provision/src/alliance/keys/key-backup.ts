/**
 * Backs up a member's keys and settings immediately, either in this process or by asking its agent.
 * @module
 */
import { resolve } from 'node:path'
import { type ChannelMessage, systemClock, WorkerChannel } from '@bcos-ts/common/internal'

export interface KeyBackup {
  /**
   * Backs up the keys and settings now. Resolves with the files that are in the backup but missing from the folder.
   * Throws `RECOVERY_KEY_NOT_BACKED_UP`.
   */
  backUp(newFile?: string): Promise<readonly string[]>
}

export function keyBackupOf(folder: string): KeyBackup {
  return {
    backUp: async (newFile) => {
      // Import lazily, because the package is slow to load and most commands never create a key.
      const { backUpNewKey, readBackupStatus } = await import('@bcos-ts/recovery')
      await backUpNewKey(folder, systemClock, newFile)
      return (readBackupStatus(folder).lost ?? []).map((path) => resolve(folder, path))
    },
  }
}

/**
 * A {@link KeyBackup} for the service's process, which asks the agent over IPC. The service thus never holds the
 * backups' lock, so a long computation there, such as a proof, cannot delay the agent's backups.
 */
export function keyBackupOfAgent(): KeyBackup {
  const agent = new WorkerChannel<KeyBackup>(
    (message) => void process.send?.(message, undefined, {}, () => {}),
  )
  process.on('message', (message: ChannelMessage) => agent.receive(message))
  process.once('disconnect', () => agent.close(new Error('the agent has ended')))
  return { backUp: (newFile) => agent.call('backUp', newFile) }
}
