import { dirname, join } from 'node:path'
import { type Logger, messageOf, type RandomSource, toHex } from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import type { ManagementAccess } from '@bcos-ts/rpc/http'
import type { NodeFiles } from './node-files.ts'
import { writeToken } from './token-files.ts'

const TOKEN_FILE = 'management.token'
const TOKEN_BYTES = 32

/**
 * What clients need to change groups and peers over HTTP; `undefined` when every client may. The token is created at
 * each start, in a file that only the owner of the node can read.
 */
export function openManagement(
  files: NodeFiles,
  { random, logger }: { readonly random: RandomSource; readonly logger: Logger },
): ManagementAccess | undefined {
  const { rpc, file } = files.config
  if (rpc.disableDynamicGroup) return undefined
  if (rpc.management !== 'token') {
    const place = `${rpc.http.host}:${rpc.http.port}`
    if (rpc.management === undefined && rpc.access === undefined) {
      logger.warn(
        `Every client of ${place} can stop groups and change peers: set rpc.management=token in ${file}, or =open to keep it so`,
      )
    }
    return undefined
  }
  const token = toHex(random.bytes(TOKEN_BYTES))
  let path = join(files.folder, TOKEN_FILE)
  try {
    path = writeToken(files, TOKEN_FILE, token)
    // If the token is not beside config.ini, the port is written beside the token. A command sends the token only to its own node, whose
    // port it normally reads from the config.ini in the token's folder.
    if (dirname(path) !== files.folder)
      replaceFile(join(dirname(path), 'management.port'), `${rpc.http.port}\n`)
  } catch (error) {
    logger.warn(
      'Groups and peers can only be changed over the Channel, because there is no token',
      {
        file: path,
        reason: messageOf(error),
      },
    )
  }
  return { token, file: path }
}
