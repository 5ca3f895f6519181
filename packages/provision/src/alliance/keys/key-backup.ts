/**
 * Backs up the keys and settings of a member at once, in this process or in its agent.
 * @module
 */
import { resolve } from 'node:path'
import { type ChannelMessage, systemClock, WorkerChannel } from '@bcos-ts/common'

export interface KeyBackup {
  /** Resolves with the files that the backup has and the folder has lost. Throws `RECOVERY_KEY_NOT_BACKED_UP`. */
  backUp(newFile?: string): Promise<readonly string[]>
}

export function keyBackupOf(folder: string): KeyBackup {
  return {
    backUp: async (newFile) => {
      // The package takes long to load, and only a new key needs it.
      const { backUpNewKey, readBackupStatus } = await import('@bcos-ts/recovery')
      await backUpNewKey(folder, systemClock, newFile)
      return (readBackupStatus(folder).lost ?? []).map((path) => resolve(folder, path))
    },
  }
}

/** For the process of the service. It never holds the lock of the backups, so a long proof cannot delay those of the agent. */
export function keyBackupOfAgent(): KeyBackup {
  const agent = new WorkerChannel<KeyBackup>(
    (message) => void process.send?.(message, undefined, {}, () => {}),
  )
  process.on('message', (message: ChannelMessage) => agent.receive(message))
  process.once('disconnect', () => agent.close(new Error('the agent has ended')))
  return { backUp: (newFile) => agent.call('backUp', newFile) }
}
