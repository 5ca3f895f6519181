import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { textOfSettings, typedPath, withHome } from '@bcos-ts/common/internal'
import { parseIni } from '@bcos-ts/protocol/internal/ini'

/** A node writes its tokens into its folder, or into that of its data when it cannot. */
export function tokenFileOf(nodeFolder: string, name: 'local.token' | 'management.token'): string {
  const inData = dataFoldersOf(nodeFolder).map((folder) => resolve(nodeFolder, folder, name))
  // A read-only folder can still contain the token of an earlier run.
  return inData.find((file) => existsSync(file)) ?? join(nodeFolder, name)
}

function dataFoldersOf(nodeFolder: string): readonly string[] {
  try {
    const file = join(nodeFolder, 'config.ini')
    const path = parseIni(textOfSettings(readFileSync(file)), file).text(
      'group.group_data_path',
      '',
    )
    return path === '' ? ['data'] : [path, withHome(typedPath(path), homedir)]
  } catch {
    // The caller has read the file before, or will report that the token is missing.
    return []
  }
}
