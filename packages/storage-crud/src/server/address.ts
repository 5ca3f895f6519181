import { readFileSync } from 'node:fs'
import { env } from 'node:process'
import { messageOf, textOfSettings } from '@bcos-ts/common/internal'
import { StorageOpenError } from '../errors.ts'

/** An encrypted connection. The certificate of the server is always verified, and must name its host. */
export interface DatabaseTls {
  /** PEM file of the authorities that may sign the server's certificate. @default those that Node.js trusts */
  readonly caFile?: string | undefined
  /** PEM file of a client certificate. */
  readonly certFile?: string | undefined
  /** PEM file of the client certificate's private key. */
  readonly keyFile?: string | undefined
}

/** A database on a server, and its user. */
export interface DatabaseAddress {
  readonly host: string
  readonly port: number
  readonly user: string
  readonly password: string
  readonly database: string
  /** Replaces `password` with the first line of this file. */
  readonly passwordFile?: string | undefined
  /** Replaces `password` with the value of this environment variable. */
  readonly passwordVariable?: string | undefined
  /** The TLS settings, which are required for a server on another host. `false` sends the password and the data unencrypted. */
  readonly tls?: DatabaseTls | false | undefined
  /** MongoDB: the database that contains the user. @default 'admin' */
  readonly authSource?: string | undefined
}

/** What a database contains. Everything is absent in an empty one. */
export interface DatabaseState {
  readonly height?: number
  /** The hash of the genesis block, 64 hexadecimal digits. */
  readonly genesisHash?: string
  /** The process that uses the database. */
  readonly holder?: string
  /** Tables with rows that only a node can read, because the server's own tables cannot contain them. */
  readonly incompleteTables?: readonly string[]
}

/** The secrets of a connection. */
export interface Credentials {
  readonly password: string
  /** PEM texts, as `node:tls` takes them. */
  readonly tls: { readonly ca?: string; readonly cert?: string; readonly key?: string } | undefined
}

const NEEDS_TLS =
  'its server is on another host, and the connection would not be encrypted. Set db_tls=true, with db_ca for a private authority; or set db_tls=false to send the password and the data unencrypted'
const LOOPBACK = /^(?:(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])(?::\d+)?|::1)$/i

/** Whether `host` is the folder of a socket, or lists only loopback addresses. */
function isOnThisMachine(host: string): boolean {
  if (host.startsWith('/')) return true
  return host.split(/[\s,;]+/).every((one) => one === '' || LOOPBACK.test(one))
}

/** Throws `STORAGE_OPEN_FAILED` for a server on another host, unless the address has `tls`. */
export function assertTlsIsChosen(system: string, address: DatabaseAddress): void {
  if (address.tls === undefined && !isOnThisMachine(address.host))
    throw new StorageOpenError(databaseNameOf(system, address), NEEDS_TLS)
}

/** Only the members of an address, which another thread can receive. */
export function addressIn(init: DatabaseAddress): DatabaseAddress {
  const { host, port, user, password, database, passwordFile, passwordVariable, tls, authSource } =
    init
  return { host, port, user, password, database, passwordFile, passwordVariable, tls, authSource }
}

/** The name of a database for messages, without the password. */
export function databaseNameOf(system: string, { host, port, database }: DatabaseAddress): string {
  const hasPort = /[^:]:\d+$/.test(host)
  return `${system}://${hasPort ? host : `${host}:${port}`}/${database}`
}

/**
 * Reads the password and the TLS files of an address. Call it for every new connection, so that a renewed password or certificate needs no
 * restart. Throws `STORAGE_OPEN_FAILED`.
 */
export function readCredentials(system: string, address: DatabaseAddress): Credentials {
  const { passwordFile, passwordVariable, tls } = address
  const refusal = (reason: string) => new StorageOpenError(databaseNameOf(system, address), reason)
  assertTlsIsChosen(system, address)
  const read = (what: string, file: string): string => {
    try {
      return textOfSettings(readFileSync(file))
    } catch (error) {
      throw refusal(`its ${what} ${file} cannot be read (${messageOf(error)})`)
    }
  }
  const pem = (what: string, file: string): string => {
    const text = read(what, file)
    if (/^(?:-----BEGIN |Proc-Type: 4,)ENCRYPTED/m.test(text)) {
      throw refusal(`its ${what} ${file} has a passphrase; remove it with "openssl pkey"`)
    }
    if (text.includes('-----BEGIN ')) return text
    throw refusal(`its ${what} ${file} is not in the PEM format; convert it with openssl`)
  }
  let password: string | undefined = address.password
  if (passwordFile !== undefined) [password] = read('password file', passwordFile).split(/\r?\n/)
  else if (passwordVariable !== undefined) password = env[passwordVariable]
  if (password?.includes('\uFFFD') === true)
    throw refusal('its password is not UTF-8 text; save the file that has it in UTF-8')
  if (password === undefined) {
    // The message leaves out the name of the variable, which may be the password itself.
    throw refusal('the environment variable for its password (db_passwd_env) is not set')
  }
  if (tls === undefined || tls === false) return { password, tls: undefined }
  return {
    password,
    tls: {
      ...(tls.caFile !== undefined && { ca: pem('authority file', tls.caFile) }),
      ...(tls.certFile !== undefined && { cert: pem('client certificate', tls.certFile) }),
      ...(tls.keyFile !== undefined && { key: pem('client key', tls.keyFile) }),
    },
  }
}
