import type { NodeEnvironment } from '@bcos-ts/testing/simulator'

/** A process that can stand still, as after SIGSTOP. Its clock goes on, and its timers, messages and ended writes wait for it. */
export class PausedProcess<TMessage> {
  readonly environment: NodeEnvironment<TMessage>
  readonly #machine: NodeEnvironment<TMessage>
  #waiting: (() => void)[] | undefined

  constructor(machine: NodeEnvironment<TMessage>) {
    const { timers, network, disk } = (this.#machine = machine)
    this.environment = {
      ...machine,
      timers: {
        after: (delayMs, run) => {
          let isCancelled = false
          const cancel = timers.after(delayMs, () => this.#run(() => isCancelled || run()))
          return () => {
            isCancelled = true
            cancel()
          }
        },
      },
      network: {
        ...network,
        onMessage: (deliver) =>
          network.onMessage((message, from) => this.#run(() => deliver(message, from))),
      },
      disk: {
        read: (name) => disk.read(name),
        write: async (name, bytes) => {
          await disk.write(name, bytes)
          if (this.#waiting !== undefined) await new Promise<void>((go) => this.#run(go))
        },
      },
    }
  }

  /** Pauses the process again and again, until the returned function is called. */
  pauseOften(pauseMs: number, runMs: number): () => void {
    const { timers } = this.#machine
    let isOn = true
    const pause = (): void => {
      if (!isOn) return
      const waiting: (() => void)[] = (this.#waiting = [])
      timers.after(pauseMs, () => {
        this.#waiting = undefined
        for (const run of waiting) timers.after(0, run)
        timers.after(runMs, pause)
      })
    }
    pause()
    return () => void (isOn = false)
  }

  #run(work: () => void): void {
    if (this.#waiting === undefined) work()
    else this.#waiting.push(work)
  }
}
