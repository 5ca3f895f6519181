/**
 * The program of the thread that passes calls to the processes of modules. Callers block, so they cannot read a pipe.
 * @module
 */
import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { serialize } from 'node:v8'
import { systemTimers } from '@bcos-ts/common'
import { serveThread } from '@bcos-ts/common/internal/threads'
import { openChannel, relayState, type RelayRequest, type TokenAnswer } from './token-call.ts'
import { type ModuleProcess, type ModuleEvents, TokenQueue } from './token-queue.ts'

const PROGRAM = fileURLToPath(new URL('token-process.js', import.meta.url))

const state = relayState()
const queues = new Map<string, TokenQueue>()

function startProcess(env: RelayRequest['env'], events: ModuleEvents): ModuleProcess {
  const child: ChildProcess = fork(PROGRAM, [], {
    env,
    execArgv: [],
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  })
  const place = state.pids.find((one) => one[0] === 0)
  place?.fill(child.pid ?? 0)
  child.on('message', (answer: TokenAnswer) => events.onAnswer(answer))
  child.on('error', (error) => events.onEnd(error.message))
  child.on('exit', (code, signal) => {
    place?.fill(0)
    events.onEnd(signal ?? `status ${code}`)
  })
  return { send: (call) => void child.send(call), kill: () => void child.kill('SIGKILL') }
}

function queueOf({ module, env }: RelayRequest): TokenQueue {
  const queue =
    queues.get(module) ??
    new TokenQueue({
      module,
      timers: systemTimers,
      start: (events) => startProcess(env, events),
      count: (counter, by) => void Atomics.add(state[counter], 0, by),
    })
  queues.set(module, queue)
  return queue
}

function reply(mailbox: SharedArrayBuffer, answer: TokenAnswer): void {
  const length = new Int32Array(mailbox, 0, 1)
  const bytes = serialize(answer)
  if (bytes.length > mailbox.byteLength - length.byteLength && 'error' in answer) {
    reply(mailbox, { error: { message: answer.error.message.slice(0, 1000) } })
    return
  }
  new Uint8Array(mailbox, length.byteLength).set(bytes)
  Atomics.store(length, 0, bytes.length)
  Atomics.notify(length, 0)
}

await serveThread(() => ({
  listen(id: number): void {
    // oxlint-disable-next-line unicorn/prefer-add-event-listener -- the types of Node.js have only this form
    openChannel(id).onmessage = (event) => {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the sender is the same program
      const { data } = event as { readonly data: RelayRequest }
      queueOf(data).request(data, (answer) => reply(data.mailbox, answer))
    }
  },
}))
