import type { SqlConnection } from './dialect.ts'

/** One connection that is opened when it is needed. Its jobs run one after the other. */
export class Link {
  readonly #connect: () => Promise<SqlConnection>
  #connection: SqlConnection | undefined
  #tail: Promise<unknown> = Promise.resolve()

  constructor(connect: () => Promise<SqlConnection>) {
    this.#connect = connect
  }

  /** A failed job ends the connection, and with it the transaction of the job. */
  use<T>(job: (connection: SqlConnection) => Promise<T>): Promise<T> {
    const result = this.#tail.then(async () => {
      this.#connection ??= await this.#connect()
      try {
        return await job(this.#connection)
      } catch (error) {
        this.close()
        throw error
      }
    })
    this.#tail = result.catch(() => {})
    return result
  }

  close(): void {
    this.#connection?.destroy()
    this.#connection = undefined
  }
}
