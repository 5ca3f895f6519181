import {
  bytesToBigInt,
  concatBytes,
  fromHex,
  recordOf,
  sleep,
  systemTimers,
  type Timers,
  to0x,
  toHex,
} from '@bcos-ts/common/internal'
import { type Signer, signWith, standardSuite } from '@bcos-ts/crypto/internal'
import {
  type AbiItem,
  type AbiValue,
  decodeResult,
  encodeAbi,
  encodeCall,
} from '@bcos-ts/protocol/abi'
import { type Address, encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol/internal'
import {
  type CompiledContract,
  InvalidAnswerError,
  pacedTransport,
  type Transport,
} from '@bcos-ts/sdk/internal'
import { EthereumTransactionError } from '../errors.ts'
import { functionOf, type Reader } from '../target-port.ts'

/** The connection and the signing key for a chain with Ethereum's JSON-RPC. */
export interface EthereumAccess {
  /** The operator's name for the chain, as shown in logs and errors. */
  readonly name: string
  readonly transport: Transport
  /** A key of secp256k1, whose account pays for the gas. Each relay needs its own. */
  readonly signer: Signer
}

interface Request {
  /** The contract to call. Absent for a deployment. */
  readonly to?: Address
  readonly data: Uint8Array
}

/** The most gas that one Ethereum transaction may use (EIP-7825). */
const GAS_MAX = 2n ** 24n
const POLL_MS = 500
const POLLS_MAX = 240

/** Adds a margin of 25%, because the gas needed and its price can rise before the transaction is in a block. */
const withReserve = (value: bigint): bigint => value + value / 4n

/** A minimal Ethereum client, which makes calls and sends signed transactions for one account. */
export class EthereumNode {
  readonly #access: EthereumAccess
  readonly #timers: Timers
  readonly #from: string
  #last: Promise<unknown> = Promise.resolve()

  constructor(access: EthereumAccess, timers: Timers = systemTimers) {
    this.#access = { ...access, transport: pacedTransport(access.transport, { timers }) }
    this.#timers = timers
    this.#from = to0x(standardSuite.address(access.signer.publicKey))
  }

  request(method: string, ...params: readonly unknown[]): Promise<unknown> {
    return this.#access.transport.request(method, params)
  }

  /** Runs a read-only call, and returns its output. Throws `SDK_RPC_ERROR` if the contract reverts. */
  async call(request: Request): Promise<Uint8Array> {
    return bytesOf('eth_call', await this.request('eth_call', this.#jsonOf(request), 'latest'))
  }

  reader<TAbi extends readonly AbiItem[]>(address: Address, abi: TAbi): Reader<TAbi> {
    const call: unknown = async (name: string, ...args: readonly AbiValue[]) => {
      const item = functionOf(abi, name)
      const data = encodeCall(item, args, standardSuite)
      return decodeResult(item, await this.call({ to: address, data }))
    }
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the codec gives what the ABI says
    return { address, call: call as Reader<TAbi>['call'] }
  }

  async deploy({ abi, code }: CompiledContract, args: readonly AbiValue[] = []): Promise<Address> {
    const inputs = abi.find(({ type }) => type === 'constructor')?.inputs ?? []
    const receipt = await this.send({ data: concatBytes(code, encodeAbi(inputs, args)) })
    return toHex(bytesOf('eth_getTransactionReceipt', recordOf(receipt)['contractAddress']))
  }

  /**
   * Sends a transaction and returns its receipt. Transactions are sent one at a time, because each needs the next
   * nonce. Throws `SDK_RPC_ERROR`, at no cost, if the gas estimate shows that it would fail. Throws
   * `RELAY_ETHEREUM_TRANSACTION` if it fails on the chain or is not included in time.
   */
  send(request: Request): Promise<unknown> {
    const sent = this.#last.then(async () => {
      const hash = await this.request('eth_sendRawTransaction', to0x(await this.#sign(request)))
      return this.#receiptOf(to0x(bytesOf('eth_sendRawTransaction', hash)))
    })
    this.#last = sent.catch(() => undefined)
    return sent
  }

  /** Signs a legacy transaction (EIP-155), which chains accept whether or not they have a base fee. */
  async #sign(request: Request): Promise<Uint8Array> {
    const [chainId, nonce, price, estimate] = await Promise.all([
      this.#integer('eth_chainId'),
      // Use the nonce of `latest`, not `pending`, so that this transaction replaces an underpriced one that is stuck.
      this.#integer('eth_getTransactionCount', this.#from, 'latest'),
      this.#integer('eth_gasPrice'),
      this.#integer('eth_estimateGas', this.#jsonOf(request)),
    ])
    const gas = withReserve(estimate) > GAS_MAX ? estimate : withReserve(estimate)
    const encode = (...end: readonly bigint[]): Uint8Array =>
      encodeList([
        ...[nonce, withReserve(price), gas].map(encodeInteger),
        encodeBytes(fromHex(request.to ?? '')),
        encodeInteger(0),
        encodeBytes(request.data),
        ...end.map(encodeInteger),
      ])
    const digest = standardSuite.hash(encode(chainId, 0n, 0n))
    const signature = await signWith(this.#access.signer, digest, standardSuite)
    const part = (from: number, to: number): bigint => bytesToBigInt(signature.subarray(from, to))
    return encode(2n * chainId + 35n + part(64, 65), part(0, 32), part(32, 64))
  }

  async #receiptOf(hash: string): Promise<unknown> {
    const { name } = this.#access
    for (let polls = 0; polls < POLLS_MAX; polls++) {
      const receipt = await this.request('eth_getTransactionReceipt', hash)
      if (recordOf(receipt)['status'] === '0x1') return receipt
      if (receipt !== null) throw new EthereumTransactionError(name, hash, 'has failed')
      await sleep(this.#timers, POLL_MS)
    }
    throw new EthereumTransactionError(name, hash, 'is in no block after two minutes')
  }

  async #integer(method: string, ...params: readonly unknown[]): Promise<bigint> {
    const value = await this.request(method, ...params)
    if (typeof value === 'string' && /^0x[\da-f]{1,64}$/i.test(value)) return BigInt(value)
    throw new InvalidAnswerError(method, 'it is no hexadecimal number')
  }

  #jsonOf({ to, data }: Request): object {
    return {
      from: this.#from,
      data: to0x(data),
      ...(to !== undefined && { to: to0x(fromHex(to)) }),
    }
  }
}

/** Decodes hexadecimal bytes from the response to `method`. Throws `SDK_INVALID_ANSWER` for anything else. */
export function bytesOf(method: string, value: unknown): Uint8Array {
  if (typeof value === 'string' && /^0x[\da-f]*$/i.test(value) && value.length % 2 === 0)
    return fromHex(value)
  throw new InvalidAnswerError(method, 'it has no hexadecimal bytes')
}
