/**
 * Accounts of the console: a folder of keys, and the selected one.
 * @module
 */
import { join, resolve, sep } from 'node:path'
import { bareHex } from '@bcos-ts/common/internal'
import { type CryptoSuite, signerOf, type SuiteName } from '@bcos-ts/crypto/internal'
import { curveOf, type EcKeyPair } from '@bcos-ts/crypto/internal/key-file'
import { isPkcs11Uri, type Pkcs11Signer, tokenKeyOf } from '@bcos-ts/crypto/internal/pkcs11'
import { accountOf, accountOfSigner, type SigningAccount } from '@bcos-ts/sdk'
import {
  accountFilesIn,
  createAccountFile,
  keyOfFile,
  openAccountFile,
  openTokenKey,
  type PrivateKeyFormat,
  readAccountFileName,
  readText,
  SUITE_FOLDERS,
} from '@bcos-ts/shell/internal'
import { ConsoleStateError } from './errors.ts'

/** Where the new keys of an organisation go. */
export interface OrganisationKeys {
  /** The folder for new accounts. The usual folder is still searched first. */
  readonly accounts?: string | undefined
  /** Called with each new key file before the key is used. If it throws, the key is not used. */
  readonly keep: (file: string) => Promise<void>
}

export interface AccountStoreInit {
  /** Folder of all accounts. */
  readonly folder: string
  /** The organisation for which new accounts are created. */
  readonly organisationKeys?: OrganisationKeys | undefined
  readonly suite: CryptoSuite
  readonly askPassword: (what: string, isNew: boolean) => Promise<string>
  /** PIN of hardware modules. Without it, `askPassword` is called. */
  readonly pin?: string | undefined
}

export interface LoadedAccount {
  readonly account: SigningAccount
  /** Path of the key file, or the PKCS#11 address of the key. */
  readonly file: string
}

export class AccountStore {
  readonly #init: AccountStoreInit
  readonly #tokenKeys: Pkcs11Signer[] = []

  constructor(init: AccountStoreInit) {
    this.#init = init
  }

  /** Account files of this suite, from its own folder and the common one. */
  async files(): Promise<readonly string[]> {
    const folders = this.#folders.flatMap((folder) => [
      join(folder, SUITE_FOLDERS[this.#suite]),
      folder,
    ])
    return (await Promise.all(folders.map(accountFilesIn))).flatMap((files) => files ?? [])
  }

  /** Addresses of {@link files}, according to their names. */
  async addresses(): Promise<readonly string[]> {
    const named = (await this.files()).flatMap((file) => readAccountFileName(file)?.address ?? [])
    return [...new Set(named)]
  }

  async create(format: PrivateKeyFormat): Promise<LoadedAccount> {
    const { folder, suite, askPassword, organisationKeys } = this.#init
    const { file, key } = await createAccountFile({
      folder: organisationKeys?.accounts ?? folder,
      suite: suite.name,
      format,
      askPassword: async (address) => askPassword(`the account ${address}`, true),
    })
    await organisationKeys?.keep(file)
    return { account: accountOf(key.secretKey, suite), file }
  }

  /**
   * Loads the account of a file, of an address with a file in the folder, or of a key in a PKCS#11 token. Throws
   * `CONSOLE_STATE`, `CLI_FILE_UNREADABLE`, and errors of key files and tokens.
   */
  async load(fileOrAddress: string): Promise<LoadedAccount> {
    if (isPkcs11Uri(fileOrAddress)) return this.#loadFromToken(fileOrAddress)
    const { suite, askPassword } = this.#init
    const file = await this.#fileOf(fileOrAddress)
    const inHsm = await this.#keyInHsm(file)
    if (inHsm !== undefined)
      return { account: accountOfSigner(signerOf(inHsm, suite), suite), file }
    const opened = await openAccountFile(file, { curve: curveOf(suite.name) })
    const key = await keyOfFile(opened, async () => askPassword(file, false))
    if (key.curve !== curveOf(suite.name)) {
      throw new ConsoleStateError(
        file,
        `its key is for ${key.curve === 'sm2' ? 'guomi' : 'standard'} chains, and this chain is a ${suite.name} one`,
      )
    }
    return { account: accountOf(key.secretKey, suite), file }
  }

  /** The first account without a password, or a new one. Used without `--account`. */
  async loadAny(): Promise<LoadedAccount & { readonly isNew: boolean }> {
    for (const file of await this.files()) {
      const isPem = readAccountFileName(file)?.format === 'pem'
      if (!isPem) continue
      if (!(await this.#keyInHsm(file)) && (await openAccountFile(file)).isEncrypted) continue
      return { ...(await this.load(file)), isNew: false }
    }
    return { ...(await this.create('pem')), isNew: true }
  }

  /** Ends the sessions with hardware modules. */
  async close(): Promise<void> {
    await Promise.all(this.#tokenKeys.splice(0).map(async (key) => key.close()))
  }

  /** The service leaves the address of its account in an HSM. That names a library to load, so no file from elsewhere counts. */
  async #keyInHsm(file: string): Promise<EcKeyPair | undefined> {
    const own = this.#init.organisationKeys?.accounts
    if (own === undefined || !resolve(file).startsWith(resolve(own) + sep)) return undefined
    return tokenKeyOf(await readText(file))
  }

  async #loadFromToken(uri: string): Promise<LoadedAccount> {
    const { suite, pin, askPassword } = this.#init
    if (suite.name !== 'standard') {
      throw new ConsoleStateError(
        'this account',
        'keys in PKCS#11 tokens are for standard chains, and this chain is a guomi one',
      )
    }
    const key = await openTokenKey(
      uri,
      async (token) => pin ?? askPassword(`the token ${token}`, false),
    )
    this.#tokenKeys.push(key)
    return { account: accountOfSigner(key, suite), file: uri }
  }

  get #folders(): readonly string[] {
    const { folder, organisationKeys } = this.#init
    return organisationKeys?.accounts === undefined ? [folder] : [folder, organisationKeys.accounts]
  }

  get #suite(): SuiteName {
    return this.#init.suite.name
  }

  async #fileOf(fileOrAddress: string): Promise<string> {
    if (!/^(?:0x)?[0-9a-f]{40}$/i.test(fileOrAddress)) return fileOrAddress
    const address = `0x${bareHex(fileOrAddress)}`
    const found = (await this.files()).find(
      (file) => readAccountFileName(file)?.address === address,
    )
    if (found !== undefined) return found
    throw new ConsoleStateError(
      address,
      `no account of this address lies in ${this.#folders.join(' or ')}; give the path of its file, or name another folder with --accounts`,
    )
  }
}
