/**
 * The side of the executor: synchronous frames, which wait for the thread.
 * @module
 */
import { copyOfArgument } from '@bcos-ts/common/internal'
import { Thread, ThreadEndedError } from '@bcos-ts/common/internal/threads'
import type {
  EthereumHost,
  EthereumMachine,
  NestedResult,
  VirtualMachine,
  VmCode,
  VmFrame,
  VmMessage,
  VmTurn,
} from '@bcos-ts/protocol/internal/ports'
import type { FrameRequest, HostCall, Remote, Step } from './messages.ts'

const NAME = '@ethereumjs/evm'
const ENTRY = new URL('./evm-thread.js', import.meta.url)

/** Gas between two reports of work. */
const REPORTED_GAS = 100_000
/** A step takes milliseconds. The first one also waits for the library to load, perhaps on an overloaded machine. */
const STEP_MS = 120_000

/** Machines have no end of life, so a thread ends when nothing can use it any more. */
const unused = new FinalizationRegistry<Connection>((connection) => connection.close())

/**
 * The same machine, with `@ethereumjs/evm` for the blocks that have the extension `ethereum`. `machine` executes the blocks
 * before a switch by vote, and traces. The thread starts with the first frame, and does not keep the process alive.
 */
export function withEthereumjs(machine: VirtualMachine): VirtualMachine {
  const connection = new Connection()
  const ofEthereum: EthereumMachine = {
    name: NAME,
    start: (code, message, host) =>
      (host.tracer && machine.ofEthereum?.().start(code, message, host)) ??
      new WaitingFrame(connection, requestOf(code, message, host), host),
  }
  unused.register(ofEthereum, connection)
  return {
    name: `${machine.name} with ${NAME}`,
    start: (code, message, host) => machine.start(code, message, host),
    ofEthereum: () => ofEthereum,
  }
}

/** Bytes are copied, because a view would take its whole buffer to the thread. */
function requestOf(code: VmCode, message: VmMessage, host: EthereumHost): FrameRequest {
  const { coinbase, baseFee, blobBaseFee, prevRandao, initCodeBytesMax } = host.block
  return {
    code: copyOfArgument(code.bytes, 'code'),
    message: { ...message, data: copyOfArgument(message.data, 'data') },
    context: host.context,
    block: { coinbase, baseFee, blobBaseFee, prevRandao, initCodeBytesMax },
    reportedGas: Math.min(host.deadline?.gas ?? Infinity, REPORTED_GAS),
  }
}

class Connection {
  #thread: Thread<Remote> | undefined

  /** After a failure, the next step gets a new thread. */
  step<TName extends keyof Remote>(name: TName, ...args: Parameters<Remote[TName]>): Step {
    const thread = (this.#thread ??= new Thread<Remote>({ entry: ENTRY, name: NAME }))
    try {
      const answer = thread.begin(name, ...args).wait(STEP_MS)
      if (answer !== undefined) return answer.result
      throw new ThreadEndedError(NAME, `did not answer within ${STEP_MS / 1000} s`)
    } catch (error) {
      this.close()
      throw error
    }
  }

  close(): void {
    void this.#thread?.stop(0)
    this.#thread = undefined
  }
}

class WaitingFrame implements VmFrame {
  readonly #connection: Connection
  readonly #request: FrameRequest
  readonly #host: EthereumHost
  #result: NestedResult | undefined

  constructor(connection: Connection, request: FrameRequest, host: EthereumHost) {
    this.#connection = connection
    this.#request = request
    this.#host = host
  }

  run(): VmTurn {
    const { depth } = this.#request.message
    let step =
      this.#result === undefined
        ? this.#connection.step('start', this.#request)
        : this.#connection.step('proceed', depth, this.#result)
    for (;;) {
      const results = step.calls.map((call) => this.#perform(call))
      if (step.turn !== undefined) return step.turn
      step = this.#connection.step('proceed', depth, results)
    }
  }

  resume(result: NestedResult): void {
    this.#result = { ...result, returnData: new Uint8Array(result.returnData) }
  }

  #perform(call: HostCall): unknown {
    const host = this.#host
    if (call[0] !== 'report') return Reflect.apply(host[call[0]], host, call.slice(1))
    host.countWork?.(call[1])
    return host.deadline?.check()
  }
}
