import { join } from 'node:path'
import { type Clock, isBcosError } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { type VersionRules, versionRules } from '@bcos-ts/protocol'
import type { Organisation } from '@bcos-ts/sdk/audit'
import {
  type AbiErrorItem,
  acceptOwner,
  accountOfSuccessor,
  type Chains,
  Client,
  type NativeUser,
  NodeApi,
  type SigningAccount,
} from '@bcos-ts/sdk/internal'
import { AcceptedAuditors } from '@bcos-ts/shell/internal/client'
import {
  type CompiledContract,
  CompilerThread,
  type Verification,
  type VerifyRequest,
} from '@bcos-ts/solidity'
import { AccountStore, type LoadedAccount, type OrganisationKeys } from './account-store.ts'
import { AgentVotes, type VotingAgent } from './agent-votes.ts'
import type { Connection } from './connection.ts'
import { type Compile, ContractFolder } from './contract-folder.ts'
import { type ChainGroup, Deployments } from './deployments.ts'
import { ConsoleStateError } from './errors.ts'
import type { Output } from './output.ts'
import { ownerAmong, type OwnerKeys } from './owner-key.ts'
import { readChains } from './read-chains.ts'
import { presentAccount } from './successor-key.ts'
import { UnsettledTransactions } from './unsettled.ts'

export interface SessionInit {
  readonly connection: Connection
  readonly groupId: number
  /** File of the signing account, its address, or the PKCS#11 address of its key. */
  readonly account?: string | undefined
  readonly ownerKeys?: OwnerKeys | undefined
  /** PIN of hardware modules. */
  readonly pin?: string | undefined
  /** Folder of all accounts. */
  readonly accountFolder: string
  readonly organisationKeys?: OrganisationKeys | undefined
  /** Folder with contracts. */
  readonly contractFolder: string
  /** Folders with further sources, which are searched last. */
  readonly includedContracts?: readonly string[] | undefined
  /**
   * Settings of other chains, from `bcos-ts relay connect`.
   * @default 'relay.json'
   */
  readonly chainsFile?: string | undefined
  /** Folder for the console's state. */
  readonly stateFolder: string
  readonly clock: Clock
  readonly askPassword: (what: string, isNew: boolean) => Promise<string>
  /** Prints a message next to the result. */
  readonly say: (line: string) => void
  /** Shows a warning and asks the user to confirm. `undefined` in a script without `--yes`. */
  readonly confirm: (warning: string) => Promise<boolean | undefined>
  /** Shows or hides the description of a long operation. */
  readonly progress: (text: string | undefined) => void
  /** Shows incoming data. `source` is the command that subscribed to them. */
  readonly announce: (source: string, output: Output) => void
  readonly beforeFirstWrite?: BeforeFirstWrite | undefined
  readonly votingAgent?: VotingAgent | undefined
  /** The members of the alliance to which the node belongs. */
  readonly organisations?: (() => Promise<readonly Organisation[]>) | undefined
  /** Gives the number of the group with a name, or throws. */
  readonly resolveGroup?: ((name: string) => Promise<string>) | undefined
}

/**
 * Called before an account signs its first transaction for a group. `endpoint` is `HOST:PORT` of the node. It may resolve
 * with a member, which the account then accepts as its owner.
 */
export type BeforeFirstWrite = (signer: {
  readonly address: string
  readonly file: string | undefined
  readonly groupId: number
  readonly endpoint: string
}) => Promise<{ readonly owner?: string } | void>

/** State for commands: a chain, the current group, an account. Sends requests only when needed. */
export class Session {
  readonly connection: Connection
  readonly contracts: ContractFolder
  readonly deployments: Deployments
  readonly unsettled: UnsettledTransactions
  readonly acceptedAuditors: AcceptedAuditors
  readonly clock: Clock
  /** Recently used table names, for completion. */
  readonly tables: Set<string> = new Set()
  /** Only a console beside an organisation has it. */
  readonly votes: AgentVotes | undefined
  readonly #init: SessionInit
  readonly #compiler: CompilerThread
  #client: Client
  #store: AccountStore | undefined
  #account: LoadedAccount | undefined
  /** Whether the user has chosen the account. */
  #isChosen = false
  /** The retired account in whose name the commands run. */
  #retired: string | undefined
  /** The account that the console has chosen by itself, and the group in which it was last checked. */
  #default: { readonly loaded: LoadedAccount; groupId?: number } | undefined
  #genesis: { readonly groupId: number; readonly hash: string } | undefined
  #otherChains: Promise<Chains> | undefined
  readonly #background = new Map<string, () => void>()
  /** Calls of `beforeFirstWrite`, by account and group. */
  readonly #announced = new Map<string, Promise<void>>()
  #interrupt: () => void = () => {}
  #isOver = false

  constructor(init: SessionInit) {
    this.#init = init
    this.connection = init.connection
    this.clock = init.clock
    this.votes = init.votingAgent && new AgentVotes(init.votingAgent, init.connection.endpoint)
    this.#compiler = new CompilerThread(init.progress)
    const compile: Compile = async (request) => {
      const { supportedVersion } = await this.#client.node.getClientVersion()
      return this.#compiler.compile({ ...request, evm: evmOf(supportedVersion) })
    }
    this.contracts = new ContractFolder(init.contractFolder, compile, init.includedContracts)
    this.deployments = new Deployments(init.stateFolder)
    this.acceptedAuditors = new AcceptedAuditors(join(init.stateFolder, 'auditors'))
    this.unsettled = new UnsettledTransactions(init.stateFolder)
    this.#client = new Client({ transport: init.connection.transport, groupId: init.groupId })
  }

  /** The current group. */
  get client(): Client {
    return this.#client
  }

  get groupId(): number {
    return this.#client.groupId
  }

  /** Whether the user wants to quit. */
  get isOver(): boolean {
    return this.#isOver
  }

  leave(): void {
    this.#isOver = true
  }

  say(line: string): void {
    this.#init.say(line)
  }

  /** Asks for confirmation after a warning. `inScripts` is the answer of a script without `--yes`, which otherwise fails. */
  async confirm(warning: string, inScripts?: boolean): Promise<boolean> {
    const answer = (await this.#init.confirm(warning)) ?? inScripts
    if (answer !== undefined) return answer
    throw new ConsoleStateError(
      'the script',
      'nothing was changed; add --yes to accept the warning above',
    )
  }

  /** Shows a description while waiting, on a terminal only. */
  async whileShowing<T>(
    text: string,
    work: (show: (text: string) => void) => Promise<T>,
  ): Promise<T> {
    this.#init.progress(text)
    try {
      return await work(this.#init.progress)
    } finally {
      this.#init.progress(undefined)
    }
  }

  announce(source: string, output: Output): void {
    this.#init.announce(source, output)
  }

  /** Waits for an event that may never occur. {@link interrupt} cancels it. */
  async waitFor(arrival: Promise<void>): Promise<void> {
    const interrupted = new Promise<void>((resolve) => {
      this.#interrupt = resolve
    })
    await Promise.race([arrival, interrupted])
  }

  /** Called for Ctrl-C during a command. */
  interrupt(): void {
    this.#compiler.cancel()
    this.#interrupt()
  }

  /** Registers a background task. */
  addBackground(what: string, stop: () => void): void {
    this.#background.get(what)?.()
    this.#background.set(what, stop)
  }

  /** Ends all background tasks and returns their names. */
  endBackground(): readonly string[] {
    const ended = [...this.#background.keys()]
    for (const stop of this.#background.values()) stop()
    this.#background.clear()
    return ended
  }

  /** Calls a JSON-RPC method with the current group as first parameter. Returns the answer unchanged. */
  async ask(method: string, ...params: readonly unknown[]): Promise<unknown> {
    return this.#client.request(method, ...params)
  }

  /** Requests about a node: the connected one, or the one at an address with the same kind of connection. */
  async withNode<T>(endpoint: string | undefined, use: (node: NodeApi) => Promise<T>): Promise<T> {
    if (endpoint === undefined || endpoint === this.connection.endpoint) {
      return use(this.#client.node)
    }
    const { transport } = this.connection.to(endpoint)
    try {
      return await use(new NodeApi({ transport }))
    } finally {
      await transport.close()
    }
  }

  suite(): Promise<CryptoSuite> {
    return this.#client.suite()
  }

  /**
   * Finds a contract by name or path and compiles it for the chain's suite. Throws the errors of `ContractFolder.find`.
   */
  async findContract(nameOrPath: string, contract?: string): Promise<CompiledContract> {
    const { name: suite } = await this.suite()
    const hasEthereum = (await this.#client.getEthereumChainId()) !== undefined
    return this.contracts.find(nameOrPath, { contract, suite, hasEthereum })
  }

  /** Compares a source with the code on the chain. */
  verify(request: VerifyRequest): Promise<Verification> {
    return this.#compiler.verify(request)
  }

  /** Throws `CONSOLE_STATE` when the node does not run the group. */
  async switchGroup(groupId: number): Promise<void> {
    const groups = await this.#client.node.getGroupList()
    if (!groups.includes(groupId)) {
      throw new ConsoleStateError(
        `group ${groupId}`,
        `the node serves the groups ${groups.join(', ') || '(none)'}`,
      )
    }
    this.#client = this.#client.group(groupId)
  }

  /** Errors of all contracts deployed with this console, because a contract may pass on errors of others. */
  async knownErrors(): Promise<readonly AbiErrorItem[]> {
    return this.deployments.errors(await this.chainGroup())
  }

  /** The password of an existing file. */
  async askPassword(file: string): Promise<string> {
    return this.#init.askPassword(file, false)
  }

  /** Lets the organisation back up a new key file. If this throws, the key must not be used. */
  async keepKey(file: string): Promise<void> {
    await this.#init.organisationKeys?.keep(file)
  }

  async accounts(): Promise<AccountStore> {
    const { accountFolder: folder, askPassword, pin, organisationKeys } = this.#init
    this.#store ??= new AccountStore({
      folder,
      suite: await this.suite(),
      askPassword,
      pin,
      organisationKeys,
    })
    return this.#store
  }

  /** The signing account, if one was needed. */
  get currentAccount(): LoadedAccount | undefined {
    return this.#account
  }

  /** The account in whose name the commands run. */
  async account(): Promise<SigningAccount> {
    const signer = await this.signer()
    return this.#retired === undefined ? signer : accountOfSuccessor(signer, this.#retired)
  }

  /** Lets the commands run in the name of a retired account, until another account is selected. */
  actFor(retired: string): void {
    this.#retired = retired
  }

  /** The signing account: the selected one, otherwise the first of the folder, otherwise a new one. */
  async signer(): Promise<SigningAccount> {
    await this.#avoidRetiredKey()
    if (this.#account !== undefined) return this.#announcing(this.#account.account)
    const store = await this.accounts()
    const { account: file } = this.#init
    if (file !== undefined) {
      this.useAccount(await store.load(file))
    } else {
      const loaded = await store.loadAny()
      if (loaded.isNew) this.say(`created the account ${loaded.file}`)
      this.useAccount(loaded)
      this.#isChosen = false
      if (!loaded.isNew) this.#default = { loaded }
    }
    return this.signer()
  }

  /** Each group retires accounts by itself, so the choice is made again after a switch. */
  async #avoidRetiredKey(): Promise<void> {
    const chosen = this.#default
    if (chosen === undefined || chosen.groupId === this.groupId) return
    const parts = { client: this.#client, store: await this.accounts(), say: this.#init.say }
    this.#account = await presentAccount(chosen.loaded, parts)
    chosen.groupId = this.groupId
  }

  #announcing(account: SigningAccount): SigningAccount {
    if (this.#init.beforeFirstWrite === undefined && this.votes === undefined) return account
    return {
      ...account,
      sign: async (fields) => {
        const vote = await this.votes?.sign(account, fields)
        if (vote !== undefined) return vote
        await this.#announce(account, Number(fields.groupId))
        return account.sign(fields)
      },
    }
  }

  async #announce(account: SigningAccount, groupId: number): Promise<void> {
    const key = `${account.address} ${groupId}`
    if (!this.#announced.has(key)) this.#announced.set(key, this.#prepare(account, groupId))
    await this.#announced.get(key)
  }

  /** A failure to name the owner is only reported, because the transaction that waits for it may still succeed. */
  async #prepare(account: SigningAccount, groupId: number): Promise<void> {
    const { beforeFirstWrite, connection } = this.#init
    const { address } = account
    const found = await beforeFirstWrite?.({
      address,
      file: this.#account?.file,
      groupId,
      endpoint: connection.endpoint,
    })
    if (found?.owner === undefined) return
    const client = this.#client.group(groupId)
    try {
      await acceptOwner({ client, account }, found.owner)
      this.say('this organisation now owns the account, and can recover its assets without the key')
    } catch (error) {
      if (!isBcosError(error)) throw error
      this.say(`the account has no owner yet: ${error.message}`)
    }
  }

  /** {@link user}, for a command whose account needs its rights before it signs. */
  async registeredUser(): Promise<NativeUser> {
    const user = await this.user()
    if (this.#account !== undefined) await this.#announce(this.#account.account, this.groupId)
    return user
  }

  /** Whether commands take the names of groups and members. */
  get isInAlliance(): boolean {
    return (this.#init.resolveGroup ?? this.#init.organisations) !== undefined
  }

  /** The number of the group with this name. Throws `CLI_USAGE` or `CONSOLE_STATE`. */
  async resolveGroup(name: string): Promise<string> {
    const number = await this.#init.resolveGroup?.(name)
    if (number !== undefined) return number
    throw new ConsoleStateError(`group ${name}`, 'a name needs the folder of an organisation')
  }

  /** Empty outside of an alliance. */
  async organisations(): Promise<readonly Organisation[]> {
    return (await this.#init.organisations?.()) ?? []
  }

  /** The chains in the settings file. Throws `CONSOLE_STATE`, `CLI_FILE_UNREADABLE`, and errors of key files. */
  async otherChains(): Promise<Chains> {
    this.#otherChains ??= readChains(this.#init.chainsFile ?? 'relay.json')
    return this.#otherChains
  }

  /** Client and account for services of native contracts. */
  async user(): Promise<NativeUser> {
    return { client: this.#client, account: await this.account() }
  }

  /** {@link user}, for a command that administers the group. The owner signs if its key is here, and no account is chosen. */
  async administrator(): Promise<NativeUser> {
    const { ownerKeys, account } = this.#init
    if (ownerKeys === undefined || account !== undefined || this.#isChosen) return this.user()
    const owner = await ownerAmong(ownerKeys, this.#client, await this.accounts(), (line) =>
      this.say(line),
    )
    if (owner === undefined) return this.user()
    this.say(`the owner signs, with ${owner.file}`)
    return { client: this.#client, account: owner.account }
  }

  /** {@link user} if it is among these accounts, which have a right besides the owner. Otherwise {@link administrator}. */
  async userAmong(list: (user: NativeUser) => Promise<readonly string[]>): Promise<NativeUser> {
    const user = await this.user()
    return (await list(user)).includes(`0x${user.account.address}`) ? user : this.administrator()
  }

  useAccount(account: LoadedAccount): void {
    this.#account = account
    this.#isChosen = true
    this.#default = undefined
    this.#retired = undefined
  }

  /** Identifies the current group permanently. */
  async chainGroup(): Promise<ChainGroup> {
    const { groupId } = this
    if (this.#genesis?.groupId !== groupId) {
      this.#genesis = { groupId, hash: String(await this.ask('getBlockHashByNumber', '0x0')) }
    }
    return { groupId, genesisHash: this.#genesis.hash }
  }

  async close(): Promise<void> {
    this.endBackground()
    const others = await this.#otherChains?.catch(() => undefined)
    await Promise.all([
      this.#client.close(),
      others?.close(),
      this.#compiler.close(),
      this.#store?.close(),
    ])
  }
}

/** EVM revision of the chain; `undefined` for an unknown release. */
function evmOf(supportedVersion: string): VersionRules['evm'] | undefined {
  try {
    return versionRules(supportedVersion).evm
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}
