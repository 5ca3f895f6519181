import { Agent, request } from 'node:http'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { bytesToBigInt, systemRandom, to0x, toHex } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { type Address, signTransaction } from '@bcos-ts/protocol'

const POLL_MS = 50

interface Receipt {
  readonly status: string
  readonly contractAddress: string
}

/** An account that reaches nodes from its own loopback address. */
export class Sender {
  /** The block limit of new transactions follows it. */
  static height = 0
  /** By the URL of a node and the address of a sender, with a blank between them. */
  static readonly tokens = new Map<string, string>()
  readonly #keys = suite.keyPair(systemRandom.bytes(32))
  readonly #agent: Agent
  readonly localAddress: string
  readonly address: Address = toHex(suite.hash(this.#keys.publicKey).subarray(12))

  constructor(host: number) {
    this.localAddress = `127.0.0.${host}`
    this.#agent = new Agent({ keepAlive: true, localAddress: this.localAddress })
  }

  /** Throws the message of an error. */
  async ask<T>(url: string, method: string, ...params: readonly unknown[]): Promise<T> {
    const token = Sender.tokens.get(`${url} ${this.localAddress}`)
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` }
    const body = await new Promise<string>((resolve, reject) => {
      request(url, { method: 'POST', agent: this.#agent, headers }, (answer) =>
        resolve(text(answer)),
      )
        .on('error', reject)
        .end(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }))
    })
    const { result, error }: { result: T; error?: Error } = JSON.parse(body)
    if (error !== undefined) throw new Error(error.message)
    return result
  }

  submit(url: string, to: Address | undefined, data: Uint8Array): Promise<string> {
    const terms = { gasPrice: 1n, gas: 300_000_000n, value: 0n, chainId: 1n, groupId: 1n }
    const nonce = bytesToBigInt(systemRandom.bytes(16))
    const blockLimit = BigInt(Sender.height + 900)
    const fields = { ...terms, nonce, blockLimit, to, data, extraData: new Uint8Array(0) }
    const { raw } = signTransaction(fields, this.#keys, suite)
    return this.ask(url, 'sendRawTransaction', 1, to0x(raw))
  }

  /** Throws for a transaction that fails, is dropped, or has no receipt after half a minute. */
  async send(url: string, to: Address | undefined, data: Uint8Array): Promise<Receipt> {
    const hash = await this.submit(url, to, data)
    for (const endMs = performance.now() + 30_000; performance.now() < endMs;) {
      await sleep(POLL_MS)
      const receipt = await this.ask<Receipt | null>(url, 'eth_getTransactionReceipt', hash)
      if (receipt?.status === '0x1') return receipt
      if (receipt !== null) throw new Error('the transaction has failed')
    }
    throw new Error('no receipt')
  }
}
