import { type LogEntry, RefusedError, UntrustedError } from '@bcos-ts/alliance/internal'
import type { StatementLog } from '@bcos-ts/alliance/internal/agent'
import { bareHex, fromHex, isBcosError, toHex } from '@bcos-ts/common/internal'
import { type Client, Contract, type SigningAccount } from '@bcos-ts/sdk'
import { BlockCache } from './block-cache.ts'
import { LOG_ABI, LOG_CODE } from './log-contract.ts'

const ENTRIES_AT_ONCE = 50
/** The length of the constructor at the start of `LOG_CODE`, in hexadecimal digits. The deployed code follows it. */
const CONSTRUCTOR_DIGITS = 64
/** The JSON-RPC error code of a node that is neither a sealer nor an observer of the group. */
const NOT_IN_GROUP = -40_009
/**
 * Stored times below this value are seconds, which groups with the extension `ethereum` use. Larger ones are
 * milliseconds. As milliseconds, this value would be in 1973.
 */
const SECONDS_MAX = 10 ** 11

export const timeMsOf = (stored: number): number => (stored < SECONDS_MAX ? 1000 * stored : stored)

interface Access {
  /** A client for group 1, which holds the alliance log. */
  readonly client: Client
  readonly account: SigningAccount
}

/** Deploys the contract that stores the alliance log. Resolves with its address. */
export async function createChainLog({ client, account }: Access): Promise<string> {
  const code = LOG_CODE[account.suite.name]
  const contract = await Contract.deploy({ client, account, abi: LOG_ABI }, code)
  return contract.address
}

/** Reads and appends to the alliance log, which a contract in group 1 stores. */
export class ChainLog implements StatementLog {
  readonly #contract: Contract<typeof LOG_ABI>
  readonly #access: Access
  /** A cache of block timestamps, by block number. */
  readonly #times = new Map<number, number>()
  /** A cache of block numbers, by timestamp. */
  readonly #blocks = new Map<number, number>()
  readonly #count = new BlockCache<readonly [bigint]>()
  #hasSeconds = false

  constructor(address: string, { client, account }: Access) {
    this.#access = { client, account }
    this.#contract = new Contract(address, { client, account, abi: LOG_ABI })
  }

  async read(from: number): Promise<readonly LogEntry[]> {
    const [count] = await this.#access.client
      .getBlockNumber()
      .then((height) => this.#count.get(height, () => this.#contract.call('count')))
      .catch((error: unknown) => {
        if (!isBcosError(error, 'SDK_RPC_ERROR') || error.details['rpcCode'] !== NOT_IN_GROUP) {
          throw error
        }
        throw new RefusedError(
          'the other members no longer count this node in; they may have removed it',
        )
      })
    const length = Math.min(Math.max(0, Number(count) - from), ENTRIES_AT_ONCE)
    return Promise.all(Array.from({ length }, async (_, index) => this.#entry(from + index)))
  }

  async post(statement: Uint8Array): Promise<void> {
    await this.#contract.send('post', statement)
  }

  /**
   * Throws unless the log contract has the expected bytecode. The founder deploys it, and with different code could
   * hide or refuse other members' statements.
   */
  async verify(): Promise<void> {
    const { client, account } = this.#access
    const code = toHex(await client.getCode(this.#contract.address))
    if (code === LOG_CODE[account.suite.name].slice(CONSTRUCTOR_DIGITS)) return
    throw new UntrustedError('the log of this alliance is kept by an unknown contract')
  }

  /**
   * Finds the block of a log entry from its timestamp, because the contract stores no block number. Timestamps grow
   * from block to block, so a binary search works.
   */
  async blockAt(timeMs: number): Promise<number | undefined> {
    const { client } = this.#access
    try {
      let [low, high] = [1, this.#blocks.has(timeMs) ? 0 : await client.getBlockNumber()]
      while (low <= high && !this.#blocks.has(timeMs)) {
        const middle = Math.floor((low + high) / 2)
        const time =
          this.#times.get(middle) ?? Number((await client.getBlockHeaderByNumber(middle)).timestamp)
        this.#times.set(middle, time)
        if (!this.#hasSeconds) this.#blocks.set(time, middle)
        if (time < timeMs) low = middle + 1
        else high = middle - 1
      }
      if (this.#hasSeconds && !this.#blocks.has(timeMs)) await this.#findPost(timeMs, low)
    } catch (error) {
      // Give up if the node is stopped, or has started from a snapshot and lacks the older blocks.
      if (!isBcosError(error)) throw error
    }
    return this.#blocks.get(timeMs)
  }

  /**
   * Finds the first block of that second with a transaction to the log contract. With timestamps in seconds, several
   * blocks can share one.
   */
  async #findPost(timeMs: number, from: number): Promise<void> {
    for (let number = from; !this.#blocks.has(timeMs); number++) {
      const block = await this.#access.client.getFullBlock(number)
      if (Number(block.timestamp) >= timeMs + 1000) return
      if (
        block.transactions.some(({ to }) => bareHex(to ?? '') === bareHex(this.#contract.address))
      )
        this.#blocks.set(timeMs, number)
    }
  }

  async #entry(index: number): Promise<LogEntry> {
    const [time, statement] = await this.#contract.call('at', index)
    this.#hasSeconds = Number(time) < SECONDS_MAX
    return { timeMs: timeMsOf(Number(time)), bytes: fromHex(statement) }
  }
}
