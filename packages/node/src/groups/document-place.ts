import { dirname, join } from 'node:path'
import { nodeSm4Gcm } from '@bcos-ts/crypto/node'
import type { DocumentPlace } from '@bcos-ts/documents/internal'
import type { GroupSettings } from '../config/group-settings.ts'
import type { GroupComponents } from './group-components.ts'

/** Where a group keeps its documents and their key. The key is with the other keys of the node, so that a copy of the data alone shows nothing. */
export function documentPlaceOf(
  { genesis, settingsFile, dataFolder }: GroupSettings,
  { suite, encryption }: Pick<GroupComponents, 'suite' | 'encryption'>,
): DocumentPlace {
  return {
    folder: join(dataFolder, 'documents'),
    keyFile: join(dirname(settingsFile), `documents.${genesis.groupId}.key`),
    cipher: encryption?.entries,
    suite,
    sm4Gcm: nodeSm4Gcm,
  }
}
