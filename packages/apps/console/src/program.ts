import { type Clock, type TextFileOptions, textOfStream } from '@bcos-ts/common'
import {
  askYesNo,
  existingPassword,
  isTty,
  newPassword,
  readingIn,
  type Terminal,
} from '@bcos-ts/shell/internal'
import { COMMANDS } from './commands/index.ts'
import { type ConnectionOptions, openConnection } from './connection.ts'
import { History } from './history.ts'
import { Interpreter } from './interpreter.ts'
import { sessionNames } from './known-names.ts'
import type { OwnerKeys } from './owner-key.ts'
import { Repl } from './repl.ts'
import { jsonReporter, type Reporter, textReporter } from './report.ts'
import { runScript } from './script.ts'
import { type BeforeFirstWrite, Session, type SessionInit } from './session.ts'
import { UnsettledTransactions } from './unsettled.ts'
import { welcome } from './welcome.ts'

/** The flags of `bcos-ts console`, and what the program that runs the console adds to them. */
export interface ConsoleOptions extends ConnectionOptions {
  readonly group: number
  /** File of the account that signs, an address in the folder `accounts`, or the PKCS#11 address of a key. */
  readonly account?: string
  /** Without `account`, commands that administer the group look among these for the key of its owner. */
  readonly ownerKeys?: OwnerKeys | undefined
  /** PIN of hardware modules. Without it, the console asks. */
  readonly pin?: string
  readonly passwordFile?: string
  /**
   * The encoding of the script and of the password file, unless they have a byte-order mark.
   * @default 'utf-8'
   */
  readonly encoding?: string
  readonly accounts: string
  readonly contracts: string
  /** Folders with further sources, for names and imports that `contracts` does not have. */
  readonly includedContracts?: readonly string[]
  /**
   * Settings of other chains, from `bcos-ts relay connect`.
   * @default 'relay.json'
   */
  readonly chains?: string
  /** Folder for history and deployed contracts. */
  readonly state: string
  /** Commands to run. Without them, the console reads its input. */
  readonly command?: readonly string[]
  readonly keepGoing?: boolean
  readonly json?: boolean
  readonly yes?: boolean
  readonly verbose?: boolean
  /** For example to register the account in a closed group. */
  readonly beforeFirstWrite?: BeforeFirstWrite
  /** Lets an organisation keep and back up the new keys. */
  readonly organisationKeys?: SessionInit['organisationKeys']
  /** Signs the votes of an account that has none, and counts them. */
  readonly votingAgent?: SessionInit['votingAgent']
  /** Lets commands take and show the names of members. */
  readonly organisations?: SessionInit['organisations']
  /** Lets commands take the names of groups. */
  readonly resolveGroup?: SessionInit['resolveGroup']
}

/** Runs the console, and resolves with its exit code. */
export function runConsole(
  terminal: Terminal,
  clock: Clock,
  options: ConsoleOptions,
): Promise<number> {
  return new ConsoleProgram(terminal, options).run(clock)
}

/** One run of the console: with given commands, a script on standard input, or interactively. */
class ConsoleProgram {
  readonly #terminal: Terminal
  readonly #options: ConsoleOptions
  #repl: Repl | undefined

  constructor(terminal: Terminal, options: ConsoleOptions) {
    this.#terminal = terminal
    this.#options = options
  }

  async run(clock: Clock): Promise<number> {
    const { group, account, pin, accounts, contracts, state, json, verbose } = this.#options
    const terminal = this.#terminal
    const reading = await readingIn(this.#options.encoding)
    const reporter =
      json === true
        ? jsonReporter(terminal)
        : textReporter(terminal, verbose === true, new UnsettledTransactions(state))
    const session = new Session({
      connection: await openConnection(this.#options),
      groupId: group,
      account,
      pin,
      ownerKeys: this.#options.ownerKeys,
      accountFolder: accounts,
      organisationKeys: this.#options.organisationKeys,
      contractFolder: contracts,
      includedContracts: this.#options.includedContracts,
      chainsFile: this.#options.chains,
      stateFolder: state,
      clock,
      beforeFirstWrite: this.#options.beforeFirstWrite,
      votingAgent: this.#options.votingAgent,
      organisations: this.#options.organisations,
      resolveGroup: this.#options.resolveGroup,
      askPassword: async (what, isNew) => this.#askPassword(what, isNew),
      say: (line) => terminal.say(line),
      confirm: async (warning) => this.#confirm(warning),
      progress: (text) => this.#showProgress(text),
      announce: (source, output) => reporter.result(source, output),
    })
    try {
      return await this.#runIn(session, reporter, reading)
    } finally {
      await session.close()
    }
  }

  async #runIn(session: Session, reporter: Reporter, reading: TextFileOptions): Promise<number> {
    const { command, keepGoing, state } = this.#options
    const terminal = this.#terminal
    const interpreter = new Interpreter(session, COMMANDS)
    const script = { session, interpreter, reporter, isKeptGoing: keepGoing === true }
    if (command !== undefined) return runScript(script, [command])
    if (!isTty(terminal.input)) return runScript(script, linesOf(terminal.input, reading))
    terminal.say(await welcome(session))
    this.#repl = new Repl({
      terminal,
      session,
      interpreter,
      reporter,
      history: new History(state),
      completion: sessionNames(session, COMMANDS),
    })
    return this.#repl.run()
  }

  /** Only for interactive use. Scripts ignore it. */
  #showProgress(text: string | undefined): void {
    const terminal = this.#terminal
    if (this.#options.json === true || !isTty(terminal.errors)) return
    if (text === undefined) terminal.clearStatus()
    else terminal.status(text)
  }

  async #confirm(warning: string): Promise<boolean | undefined> {
    const repl = this.#repl
    this.#terminal.say(warning)
    if (this.#options.yes === true) return true
    return repl?.withoutReading(async () => askYesNo(this.#terminal, 'Go on?'))
  }

  async #askPassword(what: string, isNew: boolean): Promise<string> {
    const ask = async (): Promise<string> => {
      return isNew
        ? newPassword(this.#terminal, what, this.#options)
        : existingPassword(this.#terminal, what, this.#options)
    }
    return this.#repl === undefined ? ask() : this.#repl.withoutReading(ask)
  }
}

async function* linesOf(
  input: AsyncIterable<Uint8Array | string>,
  reading: TextFileOptions,
): AsyncGenerator<string[]> {
  for await (const text of textOfStream(input, reading)) yield text.split(/\r\n?|\n/)
}
