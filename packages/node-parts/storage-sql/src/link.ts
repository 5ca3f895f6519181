import type { SqlConnection } from './dialect.ts'

/** One connection that is opened when it is needed. Its jobs run one after the other. */
export class Link {
  readonly #connect: () => Promise<SqlConnection>
  readonly #isHarmless: (error: unknown) => boolean
  #connection: SqlConnection | undefined
  #tail: Promise<unknown> = Promise.resolve()

  constructor(
    connect: () => Promise<SqlConnection>,
    isHarmless: (error: unknown) => boolean = () => false,
  ) {
    this.#connect = connect
    this.#isHarmless = isHarmless
  }

  /** A failed job ends its transaction. It ends the connection too, unless its error is harmless. */
  use<T>(job: (connection: SqlConnection) => Promise<T>): Promise<T> {
    const result = this.#tail.then(async () => {
      this.#connection ??= await this.#connect()
      try {
        return await job(this.#connection)
      } catch (error) {
        if (this.#isHarmless(error))
          await this.#connection?.run('ROLLBACK').catch(() => this.close())
        else this.close()
        throw error
      }
    })
    this.#tail = result.catch(() => {})
    return result
  }

  /** Closes the connection after the jobs that wait. */
  release(): Promise<unknown> {
    this.#tail = this.#tail.then(() => this.close())
    return this.#tail
  }

  close(): void {
    this.#connection?.destroy()
    this.#connection = undefined
  }
}
