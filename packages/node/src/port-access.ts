import { rmSync } from 'node:fs'
import { resolve } from 'node:path'
import type { DataEncryption } from '@bcos-ts/chain-data/internal'
import {
  type Logger,
  messageOf,
  type Startable,
  systemRandom,
  toHex,
} from '@bcos-ts/common/internal'
import type { HttpServerInit } from '@bcos-ts/rpc/http'
import { type NodeFiles, readPem } from './node-files.ts'
import { writeToken } from './token-files.ts'
import { readableKey } from './unlock-files.ts'

type Folder = Pick<NodeFiles, 'folder' | 'config'>

/** The settings of `config.ini` that protect a JSON-RPC port. */
export function portAccess(
  { folder, config }: Folder,
  encryption: DataEncryption | undefined,
): Pick<HttpServerInit, 'allowedOrigins' | 'trustedProxies' | 'access' | 'tls' | 'tokenFolder'> {
  const { allowedOrigins, trustedProxies, access, tls } = config.rpc
  const place = (path: string): string => (path.includes('://') ? path : resolve(folder, path))
  const jwt = access?.jwt && {
    ...access.jwt,
    keys: place(access.jwt.keys),
    keysCa: access.jwt.keysCa && place(access.jwt.keysCa),
  }
  return {
    allowedOrigins,
    trustedProxies,
    tokenFolder: folder,
    access: access && { ...access, jwt, folder },
    tls:
      tls &&
      (() => ({
        key: readableKey(readPem(place(tls.key)), place(tls.key), encryption?.files),
        cert: readPem(place(tls.certificate)),
      })),
  }
}

/**
 * The token of the node's own commands, for documents and for a port on which their address proves nothing.
 * Start it after the port is open, so that a second process cannot replace the token of the first.
 */
export function localToken(files: Folder, logger: Logger): Startable & { readonly token?: string } {
  const token = toHex(systemRandom.bytes(32))
  let file: string | undefined
  const attempt = (change: () => void) => (): void => {
    try {
      change()
    } catch (error) {
      logger.warn('The token of local commands cannot be written', {
        reason: messageOf(error),
      })
    }
  }
  return {
    token,
    start: attempt(() => {
      file = writeToken(files, 'local.token', token)
    }),
    stop: attempt(() => {
      if (file !== undefined) rmSync(file, { force: true })
    }),
  }
}
