import { awaitsImport } from '@bcos-ts/chain-data/internal'
import type { Logger } from '@bcos-ts/common'
import { messageOf } from '@bcos-ts/common/internal'
import { editFile } from '@bcos-ts/common/internal/files'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import type { GroupSettings } from '../config/group-settings.ts'

/**
 * Switches the binary log on before the first import of a group that began with one sealer. If the operator returns to the C++ node, that
 * node has no peer from which to get the later blocks, and would begin another chain without the log. Call it only for a node without disk
 * encryption, because the log is not encrypted.
 */
export function withWayBack(settings: GroupSettings, logger: Logger): GroupSettings {
  const { genesis, config, settingsFile } = settings
  const { storage } = config
  const isNeeded = genesis.sealers.length === 1 && storage.hasBinaryLog !== true
  if (!isNeeded || storage.database !== undefined || !awaitsImport(settings)) return settings
  try {
    editFile(settingsFile, (text) => withKeys(text, 'storage', { binary_log: 'true' }))
  } catch (error) {
    const fields = { file: settingsFile, reason: messageOf(error) }
    logger.warn(
      'binary_log cannot be switched on. Set it yourself, or you cannot go back to the C++ node',
      fields,
    )
    return settings
  }
  logger.info(
    'The binary log is on, so that the C++ node can read the later blocks. Set binary_log=false when you will not go back',
    { file: settingsFile },
  )
  return { ...settings, config: { ...config, storage: { ...storage, hasBinaryLog: true } } }
}
