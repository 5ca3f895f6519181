import { bytesArgument, copyOfArgument } from '@bcos-ts/common/internal'
import { DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol/internal'
import type {
  EthereumMachine,
  VirtualMachine,
  VmCode,
  VmFrame,
  VmHost,
  VmMessage,
} from '@bcos-ts/protocol/ports'
import { CHARACTERS_OF_BYTE, createCompiler } from '../compiler/compile.ts'
import { SizedCache } from '../sized-cache.ts'
import { AddressMemo } from './address-memo.ts'
import { RunningFrame } from './frame.ts'
import { type GasSchedule, gasScheduleOf } from './gas.ts'
import { HashMemo } from './hash-memo.ts'
import type { Environment, Program } from './machine.ts'
import { opcodeTable } from './opcodes.ts'
import { lastOfBlock, OSAKA_GAS, osakaOpcodes } from './osaka.ts'
import { ParsedProgram, type ProgramRules } from './program.ts'
import { Workspaces } from './workspace.ts'

/** Memory limit for prepared contract code. */
const PROGRAM_BYTES_MAX = 128 * 1024 * 1024
const STEPPED_BYTES_MAX = 8 * 1024 * 1024
const COMPILE_AFTER = 2000

/** The settings of a chain that change what its bytecode does or costs. */
export interface InterpreterInit {
  /** Hash function for SHA3: the hash of the suite. */
  readonly hash: (message: Uint8Array) => Uint8Array
  /** Uses the gas prices of `evm.enable_free_storage`. */
  readonly isFreeStorage?: boolean
  /** Rules of the chain's format version, which determine the revision. @default those of 2.9, with Istanbul */
  readonly rules?: VersionRules | undefined
  /** Replaces the gas prices of the chain, for comparisons with another machine. */
  readonly schedule?: GasSchedule
  /**
   * Number of interpreted runs after which a segment is compiled to JavaScript, where the platform allows that.
   * `Infinity`: never.
   * @default 2000, which take about as long as the compilation
   */
  readonly compileAfter?: number
}

/** A synchronous EVM with the revision, gas prices and order of checks of the chain. */
export function createInterpreter(init: InterpreterInit): VirtualMachine {
  return new Interpreter(init)
}

class Interpreter implements VirtualMachine {
  readonly name = 'bcos-ts interpreter'
  readonly #environment: Environment
  readonly #rules: ProgramRules
  readonly #programs: SizedCache<string, Program>
  readonly #isOsaka: boolean
  readonly #init: InterpreterInit
  #stepping: Interpreter | undefined
  #osaka: Interpreter | undefined

  constructor(init: InterpreterInit, isOsaka = false, isStepping = false) {
    const { rules = DEFAULT_RULES } = init
    const { schedule = gasScheduleOf(init.isFreeStorage === true, rules) } = init
    this.#init = init
    this.#isOsaka = isOsaka
    this.#programs = new SizedCache(isStepping ? STEPPED_BYTES_MAX : PROGRAM_BYTES_MAX)
    const opcodes = isOsaka ? osakaOpcodes() : opcodeTable(schedule, rules.evm)
    // Only under Osaka does stepping end a basic block after each instruction. Under the rules of 2.x, the ends of basic blocks decide
    // which failure comes first, so they must stay.
    this.#rules = {
      opcodes: isOsaka && isStepping ? opcodes.map(lastOfBlock) : opcodes,
      budgetPerByte: CHARACTERS_OF_BYTE,
      foldsConstants: !isStepping,
    }
    const { compileAfter = COMPILE_AFTER } = init
    this.#environment = {
      schedule,
      hashes: new HashMemo(init.hash),
      addresses: new AddressMemo(),
      workspaces: new Workspaces(),
      compile: compileAfter === Infinity ? undefined : createCompiler(this.#rules.opcodes),
      compileAfter,
      isStepping,
      keepsGasOnRefusal: isOsaka,
    }
  }

  /** The interpreter with the rules of Osaka. Prepared code contains prices, so each set of rules has its own interpreter. */
  ofEthereum(): EthereumMachine {
    return (this.#osaka ??= new Interpreter({ ...this.#init, schedule: OSAKA_GAS }, true))
  }

  start(code: VmCode, message: VmMessage, host: VmHost): VmFrame {
    if (host.tracer?.step !== undefined && !this.#environment.isStepping) {
      this.#stepping ??= new Interpreter(
        { ...this.#init, compileAfter: Infinity },
        this.#isOsaka,
        true,
      )
      return this.#stepping.start(code, message, host)
    }
    const program = this.#program(code)
    const data = bytesArgument(message.data, 'data')
    return new RunningFrame({
      program,
      message: data === message.data ? message : { ...message, data },
      host,
      environment: this.#environment,
    })
  }

  #program({ bytes, hash }: VmCode): Program {
    const known = hash === undefined ? undefined : this.#programs.get(hash)
    // A program is parsed while it runs, and may stay in the cache, so it has its own bytes.
    const program = known ?? new ParsedProgram(copyOfArgument(bytes, 'code'), this.#rules)
    // Programs grow while they run, so their size is updated at every use.
    if (hash !== undefined) this.#programs.set(hash, program, program.bytes)
    return program
  }
}
