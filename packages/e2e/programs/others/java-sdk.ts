/** The load of the bench through java-sdk 2.x. The bench signs, so that Java leaves the cores to the nodes. */
import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable, Writable } from 'node:stream'
import type {
  BatchOutcome,
  ChannelSenderInit,
  ReceiptSender,
  SignedCall,
} from '@bcos-ts/bench/internal'

export class JavaSdkSender implements ReceiptSender {
  readonly #jars: string
  readonly #init: ChannelSenderInit
  /** By hash. */
  readonly #open = new Map<string, SignedCall>()
  #java: ChildProcessByStdio<Writable, Readable, Readable> | undefined
  #failure: Error | undefined

  /** `jars` is a folder with java-sdk and its dependencies. */
  constructor(jars: string, init: ChannelSenderInit) {
    this.#jars = jars
    this.#init = init
  }

  connect(): Promise<void> {
    const { sdkFolder, groupId, endpoints } = this.#init
    const peers = endpoints.map(({ host, port }) => `${host}:${port}`)
    const program = join(import.meta.dirname, 'JavaSdkLoad.java')
    const path = join(this.#jars, '*')
    const words = ['-cp', path, program, sdkFolder, `${groupId}`, ...peers]
    // The SDK writes files into its working folder.
    const java = spawn('java', words, { cwd: sdkFolder, stdio: 'pipe' })
    this.#java = java
    let errors = ''
    java.stderr.on(
      'data',
      (piece: Uint8Array) => (errors = `${errors}${String(piece)}`.slice(-4000)),
    )
    java.stdin.on('error', () => {})
    return new Promise((resolve, reject) => {
      const fail = (reason: string): void => reject((this.#failure ??= new Error(reason)))
      java.on('error', ({ message }) => fail(`Java does not start: ${message}`))
      java.on('close', () => fail(`Java has ended: ${errors}`))
      createInterface({ input: java.stdout }).on('line', (line) => {
        if (line === 'ready') resolve()
        else this.#onLine(line)
      })
    })
  }

  /** The SDK shows no answers, so only the window of the bench limits the load. */
  send(calls: readonly SignedCall[]): Promise<BatchOutcome> {
    for (const call of calls) this.#open.set(call.hash, call)
    this.#java?.stdin.write(calls.map(({ hash, text }) => `${hash} ${text}\n`).join(''))
    return Promise.resolve(calls.map(() => undefined))
  }

  assertConnected(): void {
    if (this.#failure !== undefined) throw this.#failure
  }

  close(): void {
    this.#java?.kill()
  }

  #onLine(line: string): void {
    const [hash = '', ...reason] = line.split(' ')
    const call = this.#open.get(hash)
    if (call === undefined) return
    this.#open.delete(hash)
    this.#init.onReceipt(call, reason.length === 0 ? undefined : reason.join(' '))
  }
}
