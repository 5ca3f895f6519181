import { messageOf } from '@bcos-ts/common/internal'
import { BenchFailedError } from '@bcos-ts/shell/internal'
import { HttpConnection } from './http-connection.ts'

/** Results of a batch in order: `undefined` for an accepted transaction, otherwise the node's message. */
export type BatchOutcome = readonly (string | undefined)[]

interface Answer {
  readonly error?: { readonly message?: string }
}

/**
 * Sends transactions to the nodes in turn, as JSON-RPC over persistent connections. The SDK's client sends one request
 * at a time and would cost too much CPU time for a measurement.
 */
export class RpcSender {
  readonly #nodes: readonly NodeConnections[]
  readonly #groupId: number
  #next = 0

  /** `connections` is the number of connections per node. */
  constructor(urls: readonly string[], groupId: number, connections: number) {
    this.#nodes = urls.map((url) => new NodeConnections(new URL(url), connections))
    this.#groupId = groupId
  }

  /** `0x` and the encoded transactions. A single one is sent as a request, several as a batch. */
  async send(texts: readonly string[]): Promise<BatchOutcome> {
    const node = this.#nodes[this.#next % this.#nodes.length]
    this.#next += 1
    if (node === undefined) throw new BenchFailedError('there is no node to send to')
    const requests = texts.map(
      (text, id) =>
        `{"jsonrpc":"2.0","id":${id},"method":"sendRawTransaction","params":[${this.#groupId},"${text}"]}`,
    )
    const [single = ''] = requests
    const answer = await node.post(texts.length === 1 ? single : `[${requests.join(',')}]`)
    return outcomesOf(answer, texts.length)
  }

  close(): void {
    for (const node of this.#nodes) node.close()
  }
}

/** The connections to one node. A request waits until one is free. */
class NodeConnections {
  readonly #url: URL
  readonly #all: (HttpConnection | undefined)[] = []
  /** Positions in `#all`. */
  readonly #free: number[]
  readonly #waiting: ((position: number) => void)[] = []
  #isClosed = false

  constructor(url: URL, count: number) {
    this.#url = url
    this.#free = Array.from({ length: count }, (_, position) => position)
  }

  async post(body: string): Promise<string> {
    const position =
      this.#free.pop() ?? (await new Promise<number>((resolve) => this.#waiting.push(resolve)))
    try {
      return await this.#connectionAt(position).post(body)
    } catch (error) {
      throw new BenchFailedError(`${this.#url.host} does not answer: ${messageOf(error)}`, error)
    } finally {
      const next = this.#waiting.shift()
      if (next === undefined) this.#free.push(position)
      else next(position)
    }
  }

  close(): void {
    this.#isClosed = true
    for (const connection of this.#all) connection?.close()
  }

  #connectionAt(position: number): HttpConnection {
    if (this.#isClosed) throw new Error('the measurement has ended')
    const known = this.#all[position]
    return known?.isOpen === true ? known : (this.#all[position] = new HttpConnection(this.#url))
  }
}

function outcomesOf(text: string, count: number): BatchOutcome {
  const parsed: Answer | readonly Answer[] = JSON.parse(text)
  const answers: readonly Answer[] = Array.isArray(parsed) ? parsed : [parsed]
  if (answers.length !== count) {
    throw new BenchFailedError(
      `a batch of ${count} got ${answers.length} answers: ${text.trim().slice(0, 200)}`,
    )
  }
  return answers.map(({ error }) => error && (error.message ?? 'refused without a word'))
}
