/**
 * The keys of the service. An account is a file `keys/service/NAME.pem`, which has a key or the PKCS#11 address of one.
 * @module
 */
import { hash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import {
  fromHex,
  messageOf,
  SerialQueue,
  systemRandom,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import type { CryptoSuite } from '@bcos-ts/crypto'
import {
  curveOf,
  generateAccountKey,
  openKeyFile,
  privateKeyToPem,
} from '@bcos-ts/crypto/internal/key-file'
import { isPkcs11Uri, openPrivateKey } from '@bcos-ts/crypto/internal/pkcs11'
import { publicViewingKey } from '@bcos-ts/privacy'
import { accountOf, accountOfSigner, type SigningAccount } from '@bcos-ts/sdk'
import {
  accountFilesIn,
  MEMBER_FOLDER,
  memberPath,
  readAccountFileName,
  readBytes,
  readText,
  SUITE_FOLDERS,
  withLock,
} from '@bcos-ts/shell/internal'
import { AcceptedAuditors } from '@bcos-ts/shell/internal/client'
import { isLocked, readSecret, unlockMember } from '@bcos-ts/shell/internal/secrets'
import { fail } from '../errors.ts'
import { MAIN, type ServiceInit } from '../host.ts'
import { createDurably, inPrivateFolder, stampOf } from './files.ts'
import { hsmSigner, isMissingKey } from './hsm-signer.ts'
import { newAccountKey, type NewKey } from './new-account-key.ts'
import { parseSecret } from './settings.ts'

const SECRET_BYTES = 32
const RECOVERED_VIEWING_KEY = /-viewing\.pem$/

interface KeyOrigin {
  /** The file of an existing key to import. */
  readonly source?: string | undefined
  /**
   * Set if the new key replaces one in an HSM, and so must not be a plain file: the error message to throw if no HSM
   * can create it.
   */
  readonly refusal?: string | undefined
}

/** The accounts and viewing keys in the folder of a member. */
export class Keys {
  /** The keys of auditors that the owner of the folder trusts, although the former ones have not agreed to them. */
  readonly acceptedAuditors: AcceptedAuditors
  readonly #init: ServiceInit
  readonly #accounts: string
  readonly #signers = new Map<string, { readonly text: string; readonly account: SigningAccount }>()
  /**
   * The new key files whose backup is still running. Such a key is neither used nor listed until it is backed up, so
   * that no money depends on a key that could be lost.
   */
  readonly #unsaved = new Map<string, Promise<unknown>>()
  readonly #creations = new SerialQueue()
  /**
   * The URIs of the HSM keys that this process has opened at least once, and the state (`stampOf`) of the accounts'
   * folder when all its keys had been checked.
   */
  readonly #reached = { uris: new Set<string>(), stamp: '' }

  constructor(init: ServiceInit) {
    this.#init = init
    this.acceptedAuditors = new AcceptedAuditors(memberPath(init.folder, 'acceptedAuditors'))
    this.#accounts = memberPath(init.folder, 'serviceAccounts')
  }

  accountNames(): readonly string[] {
    return this.#savedIn(this.#accounts).map((name) => name.slice(0, -'.pem'.length))
  }

  async account(name: string, suite: CryptoSuite): Promise<SigningAccount> {
    const file = join(this.#accounts, `${name}.pem`)
    await this.#unsaved.get(resolve(file))
    return this.#open(file, suite)
  }

  /**
   * Opens an account like {@link account}, but returns `undefined` if its HSM has lost the key and the service has not cached its
   * address.
   */
  accountUnlessLost(name: string, suite: CryptoSuite): Promise<SigningAccount | undefined> {
    return this.account(name, suite).catch(unlessMissing)
  }

  /** Returns the key files of the interactive console that need no password, by their addresses. */
  async consoleFiles(suite: CryptoSuite): Promise<ReadonlyMap<string, string>> {
    const folders = ['../account', 'account', MEMBER_FOLDER.accounts.path].flatMap((folder) =>
      [SUITE_FOLDERS[suite.name], ''].map((inner) => join(this.#init.folder, folder, inner)),
    )
    const found = new Map<string, string>()
    const own = memberPath(this.#init.folder, 'accounts')
    await unlockMember(this.#init.folder)
    for (const file of (await Promise.all(folders.map(accountFilesIn))).flatMap(
      (all) => all ?? [],
    )) {
      if (this.#unsaved.has(resolve(file))) continue
      const { address = '', format } = readAccountFileName(file) ?? {}
      const text = format === 'pem' ? await readText(file).catch(() => '') : ''
      // A PKCS#11 URI names a library to load, so it is accepted only from the member's own folder.
      const isInHsm = isPkcs11Uri(text) && file.startsWith(own)
      if (isInHsm || (text.includes('PRIVATE KEY') && !text.includes('ENCRYPTED')))
        found.set(address, file)
    }
    return found
  }

  /** Returns the account with this address, if the service or the interactive console has its key. */
  async accountAt(address: string, suite: CryptoSuite): Promise<SigningAccount | undefined> {
    for (const name of this.accountNames()) {
      const account = await this.accountUnlessLost(name, suite)
      if (account !== undefined && `0x${account.address}` === address) return account
    }
    const file = (await this.consoleFiles(suite)).get(address)
    return file === undefined ? undefined : this.#open(file, suite).catch(unlessMissing)
  }

  /**
   * Creates the key file of an account unless it exists, with the key in the file `source` or a new one. A new key for
   * `main` is also saved for the interactive console.
   */
  async createAccount(
    name: string,
    suite: CryptoSuite,
    { source, refusal }: KeyOrigin = {},
  ): Promise<void> {
    const file = join(this.#accounts, `${name}.pem`)
    const content = async (): Promise<string | Uint8Array> =>
      source === undefined
        ? (await newAccountKey(this.#init.folder, suite, refusal)).text
        : readBytes(source)
    if (name !== MAIN) return this.#create(file, content)
    // The agent can create the account `main` at the same time. Without this lock, each
    // would save a key for the interactive console, which could then choose the one that the service does not use.
    const lock = memberPath(this.#init.folder, 'mainAccountLock')
    return inPrivateFolder(lock, () =>
      withLock(lock, async () => {
        const note = `${lock}.partial`
        const isNew = source === undefined && !existsSync(file)
        if (isNew) await this.#assertNotLost(file)
        // Save and back up the interactive console's copy of the key before the service's file, so that no other process can
        // use the key before it is backed up.
        await this.#create(file, isNew ? await this.#consoleCopy(note, suite, refusal) : content)
        rmSync(note, { force: true })
      }),
    )
  }

  /**
   * Creates a key in the interactive console's folder, and resolves with its text. The key's address is written to the
   * file `note`, so that a call after a crash reuses that key instead of creating another.
   */
  async #consoleCopy(note: string, suite: CryptoSuite, refusal?: string): Promise<string> {
    const address = existsSync(note) ? await readText(note) : ''
    const earlier = (await this.consoleFiles(suite)).get(address)
    if (earlier !== undefined) return readText(earlier)
    const key = await newAccountKey(this.#init.folder, suite, refusal)
    replaceFile(note, key.address)
    await this.#saveForConsole(suite, key)
    return key.text
  }

  /** Creates a key for the interactive console, and resolves with its address. */
  async createConsoleAccount(suite: CryptoSuite, { refusal }: KeyOrigin = {}): Promise<string> {
    const key = await newAccountKey(this.#init.folder, suite, refusal)
    await this.#saveForConsole(suite, key)
    return key.address
  }

  #saveForConsole(suite: CryptoSuite, { address, text }: NewKey): Promise<void> {
    const folder = join(memberPath(this.#init.folder, 'accounts'), SUITE_FOLDERS[suite.name])
    return this.#create(join(folder, `${address}.pem`), text)
  }

  /**
   * Throws `SERVICE_UNAVAILABLE` until this process has reached the HSM of each account once. It is cheap while no file changes. An
   * HSM that lacks the key counts as reached, because no other process could sign with it either.
   */
  assertHsmsReached(): void {
    const stamp = stampOf(this.#accounts)
    if (stamp === this.#reached.stamp) return
    for (const file of pemFilesIn(this.#accounts).map((name) => join(this.#accounts, name))) {
      const uri = uriIn(file)
      if (uri === undefined || this.#reached.uris.has(uri)) continue
      try {
        openPrivateKey(uri)
      } catch (error) {
        if (!isMissingKey(error))
          fail('SERVICE_UNAVAILABLE', `the key of ${file} does not open: ${messageOf(error)}`)
      }
      this.#reached.uris.add(uri)
    }
    this.#reached.stamp = stamp
  }

  async isInHardware(address: string, suite: CryptoSuite): Promise<boolean> {
    const found = await this.accountAt(address, suite)
    return [...this.#signers.values()].some(
      ({ text, account }) => account === found && isPkcs11Uri(text),
    )
  }

  /**
   * Returns the secret signing key of an account. It decrypts the reference texts of payments that the account received
   * while it had no viewing key. `undefined` if the key is missing, or in an HSM.
   */
  async secretKeyAt(address: string, suite: CryptoSuite): Promise<Uint8Array | undefined> {
    const found = await this.accountAt(address, suite)
    const [file] =
      [...this.#signers].find(([, { text, account }]) => account === found && !isPkcs11Uri(text)) ??
      []
    return file === undefined ? undefined : secretKeyIn(file, suite)
  }

  /**
   * Saves a viewing key that the member had before its root key was replaced. It still decrypts earlier payments, but
   * no new account is opened with it.
   */
  keepFormerViewingKey(text: string): Promise<void> {
    const name = `former-${hash('sha256', text).slice(0, 16)}.pem`
    return this.#create(join(memberPath(this.#init.folder, 'keys'), name), text)
  }

  /** Returns the viewing key with which new hidden accounts are opened, and creates it if it is missing. */
  async firstViewingKey(): Promise<Uint8Array> {
    const file = memberPath(this.#init.folder, 'viewingKey')
    await this.#create(file, privateKeyToPem(generateAccountKey('secp256k1')))
    return (
      viewingKeyIn(file) ?? fail('SERVICE_DAMAGED', `${file} is no viewing key without a password`)
    )
  }

  /** Returns all viewing keys in the folder `keys`, and those that a recovery has set aside, by their public keys in hexadecimal. */
  viewingKeys(): ReadonlyMap<string, Uint8Array> {
    const folder = memberPath(this.#init.folder, 'keys')
    const recovered = memberPath(this.#init.folder, 'recoveredKeys')
    const files = [
      ...pemFilesIn(recovered).flatMap((name) =>
        RECOVERED_VIEWING_KEY.test(name) ? join(recovered, name) : [],
      ),
      ...this.#savedIn(folder).map((name) => join(folder, name)),
    ]
    const keys = files.flatMap((file) => viewingKeyIn(file) ?? [])
    return new Map(keys.map((key) => [toHex(publicViewingKey(key)), key]))
  }

  /**
   * Whether the service's secret exists, which means that the service has run before. Throws `SERVICE_DAMAGED` if only the backup
   * has the secret.
   */
  async hasSecret(): Promise<boolean> {
    const file = memberPath(this.#init.folder, 'serviceSecret')
    if (!existsSync(file)) await this.#assertNotLost(file)
    return existsSync(file)
  }

  /** Returns the service's secret, and creates it if it is missing. The ids and the nonces of all operations are derived from it. */
  async secret(): Promise<Uint8Array> {
    const file = memberPath(this.#init.folder, 'serviceSecret')
    await this.#create(file, `${toHex(systemRandom.bytes(SECRET_BYTES))}\n`)
    return fromHex(
      parseSecret(await ownText(file)) ?? fail('SERVICE_DAMAGED', `${file} is damaged`),
    )
  }

  /** Resolves when the backup has the present keys and settings. */
  async backUp(): Promise<void> {
    await this.#init.host.backUp()
  }

  /**
   * Throws `SERVICE_DAMAGED` if this file is missing from the folder but is in the backup. It must be restored, because
   * creating a new one in its place would hide the loss from `bcos-ts recover`.
   */
  async #assertNotLost(file: string): Promise<void> {
    if ((await this.#init.host.backUp()).includes(resolve(file)))
      fail('SERVICE_DAMAGED', `${file} is lost, and the backup has it`)
  }

  /** Creates a key file and backs it up. Never replaces a file, even if another process writes one at the same time. */
  async #create(
    file: string,
    content: string | (() => Promise<string | Uint8Array>),
  ): Promise<void> {
    const path = resolve(file)
    await unlockMember(this.#init.folder)
    if (existsSync(file) && !this.#unsaved.has(path)) return undefined
    return this.#creations.run(async () => {
      if (existsSync(file)) return undefined
      await this.#assertNotLost(file)
      if (!createDurably(file, typeof content === 'string' ? content : await content()))
        return undefined
      const kept = this.#init.host.keepKey(file).finally(() => this.#unsaved.delete(path))
      this.#unsaved.set(path, kept)
      return kept
    })
  }

  #savedIn(folder: string): readonly string[] {
    return pemFilesIn(folder).filter((name) => !this.#unsaved.has(resolve(folder, name)))
  }

  async #open(file: string, suite: CryptoSuite): Promise<SigningAccount> {
    const text = (await ownText(file)).trim()
    const known = this.#signers.get(file)
    if (known?.text === text) return known.account
    const account = isPkcs11Uri(text)
      ? accountOfSigner(
          hsmSigner(text, { folder: memberPath(this.#init.folder, 'hsmPublicKeys'), suite }),
          suite,
        )
      : accountOf(secretKeyIn(file, suite), suite)
    this.#signers.set(file, { text, account })
    return account
  }
}

/** Returns the address for the text of a key file. `undefined` for a key that is in an HSM, or has a password. */
export function addressOfKey(text: string, suite: CryptoSuite): string | undefined {
  try {
    return `0x${toHex(suite.address(openKeyFile(utf8(text), { curve: curveOf(suite.name) }).open().publicKey))}`
  } catch {
    return undefined
  }
}

function unlessMissing(error: unknown): undefined {
  if (isMissingKey(error)) return undefined
  throw error
}

/**
 * Reads a key file. An encrypted file that does not decrypt throws `SERVICE_DAMAGED`, like a damaged unencrypted one,
 * because both must be restored from the backup.
 */
async function ownText(file: string): Promise<string> {
  return readText(file).catch((error: unknown) => {
    if (isLocked(error) || !existsSync(file)) throw error
    return fail('SERVICE_DAMAGED', messageOf(error))
  })
}

/** Returns the PKCS#11 URI in the file of an account, if it has one. */
function uriIn(file: string): string | undefined {
  try {
    const text = readFileSync(file, 'utf8').trim()
    return isPkcs11Uri(text) ? text : undefined
  } catch {
    // Ignore an unreadable file here. The operation that needs the account reports what is wrong with it.
    return undefined
  }
}

function pemFilesIn(folder: string): readonly string[] {
  return existsSync(folder)
    ? readdirSync(folder)
        .filter((name) => name.endsWith('.pem'))
        .toSorted()
    : []
}

function secretKeyIn(file: string, suite: CryptoSuite): Uint8Array {
  const curve = curveOf(suite.name)
  try {
    const key = openKeyFile(readSecret(file), { curve }).open()
    if (key.curve === curve) return key.secretKey
    throw new Error(`the chain needs a key of the curve ${curve}`)
  } catch (error) {
    if (isLocked(error)) throw error
    return fail('SERVICE_DAMAGED', `${file} is no key without a password: ${messageOf(error)}`)
  }
}

/** Reads a viewing key, or returns `undefined` if the file has none. The operation that needs the key then reports it as missing. */
function viewingKeyIn(file: string): Uint8Array | undefined {
  try {
    const { curve, secretKey } = openKeyFile(readSecret(file), { curve: 'secp256k1' }).open()
    return curve === 'secp256k1' ? secretKey : undefined
  } catch (error) {
    if (isLocked(error)) throw error
    return undefined
  }
}
