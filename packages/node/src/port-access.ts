import { existsSync, realpathSync, rmSync } from 'node:fs'
import { resolve, sep } from 'node:path'
import type { DataEncryption } from '@bcos-ts/chain-data/internal'
import {
  type Logger,
  messageOf,
  type Startable,
  systemRandom,
  toHex,
} from '@bcos-ts/common/internal'
import { editFile } from '@bcos-ts/common/internal/files'
import { encryptKeyFile } from '@bcos-ts/crypto/disk-encryption'
import type { HttpServerInit } from '@bcos-ts/rpc/http'
import { type NodeFiles, readPem } from './node-files.ts'
import { writeToken } from './token-files.ts'
import { isEncryptedKey, readableKey } from './unlock-files.ts'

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

/** The file with the HTTPS key. A key outside of the node's folder belongs to another program, which must be able to read it. */
export function ownTlsKey({ folder, config: { rpc } }: Folder): string | undefined {
  if (rpc.tls === undefined || !existsSync(resolve(folder, rpc.tls.key))) return undefined
  const file = realpathSync(resolve(folder, rpc.tls.key))
  return file.startsWith(realpathSync(folder) + sep) ? file : undefined
}

/** {@link portAccess} for the running node, which encrypts a renewed HTTPS key when it reads it. */
export function ownPortAccess(
  files: Folder,
  encryption: DataEncryption | undefined,
  logger: Logger,
): ReturnType<typeof portAccess> {
  const access = portAccess(files, encryption)
  const { tls } = access
  if (tls === undefined || encryption === undefined) return access
  // The port reads its files every second. A key that cannot be replaced is tried, and logged, once.
  let lastTried: string | undefined
  const encrypt = (file: string | undefined): void => {
    if (file === undefined) return
    const text = readPem(file)
    // A key without its last line is still being written.
    if (text === lastTried || isEncryptedKey(text) || !/-----END .*KEY-----/.test(text)) return
    lastTried = text
    editFile(file, (now) => (readPem(file) === text ? encryptKeyFile(encryption.files, text) : now))
    lastTried = undefined
  }
  return {
    ...access,
    tls: () => {
      const pair = tls()
      try {
        encrypt(ownTlsKey(files))
      } catch (error) {
        logger.error('The HTTPS key cannot be encrypted', { reason: messageOf(error) })
      }
      return pair
    },
  }
}

/**
 * The token by which commands on this machine identify themselves to the node: for documents, and on a port where a local address proves
 * nothing. Start it after the port is open, so that a second process cannot replace the token of the first.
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
