/** Applications that send to every node alike, whatever becomes of it. */
import { COUNTER_SOURCE } from '@bcos-ts/cli/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import {
  type Abi,
  type Account,
  type Client,
  Contract,
  DagTransfer,
  generateAccount,
  Tables,
  type TransactionReceipt,
} from '@bcos-ts/sdk'
import { compileText } from '@bcos-ts/solidity'

/** Users of the native contract, and keys of the table. */
const USERS = 7
const PAUSE_MS = 200
/** Applications of each kind at each node. */
const LANES = 2

type Operation = (client: Client, count: number) => Promise<TransactionReceipt>

interface Target {
  readonly suite: CryptoSuite
  /** One for each node. The first node runs. */
  readonly clients: readonly Client[]
}

export class Load {
  /** Transactions whose receipts were delivered, and the number of the block that each said. */
  readonly delivered = new Map<string, number>()
  readonly #account: Account
  readonly #suite: CryptoSuite
  #isOn = true
  #lanes: Promise<void>[] = []

  private constructor(suite: CryptoSuite) {
    this.#suite = suite
    this.#account = generateAccount(suite)
  }

  /** Deploys a contract and makes a table, and begins to use both, and a native contract, through all nodes. */
  static async start({ suite, clients }: Target): Promise<Load> {
    const load = new Load(suite)
    const operations = await load.#prepare(clients[0]!)
    load.#lanes = clients.flatMap((client) =>
      operations.flatMap((operation) =>
        Array.from({ length: LANES }, () => load.#run(client, operation)),
      ),
    )
    return load
  }

  async stop(): Promise<void> {
    this.#isOn = false
    await Promise.all(this.#lanes)
  }

  async #prepare(client: Client): Promise<readonly Operation[]> {
    const account = this.#account
    const { abi, code } = compileText(COUNTER_SOURCE, 'Counter', this.#suite.name)
    const { address } = await Contract.deploy<Abi>({ client, account, abi }, code, ['mixed'])
    const table = `t_mixed_${await client.getBlockNumber()}`
    await new Tables(client, account).create(table, 'k', ['v'])
    return [
      async (at, count) =>
        (await new DagTransfer({ client: at, account }).userSave(`u${count % USERS}`, 1)).receipt,
      async (at) =>
        (await new Contract<Abi>(address, { client: at, account, abi }).send('add', 1n)).receipt,
      async (at, count) =>
        (await new Tables(at, account).insert(table, `k${count % USERS}`, { v: `${count}` }))
          .receipt,
    ]
  }

  async #run(client: Client, operation: Operation): Promise<void> {
    let count = 0
    while (this.#isOn) {
      count += 1
      try {
        const { transactionHash, blockNumber } = await operation(client, count)
        this.delivered.set(transactionHash, blockNumber)
      } catch {
        // The node is gone, or just back and not yet ready: the application tries again.
        await new Promise((resolve) => void setTimeout(resolve, PAUSE_MS))
      }
    }
  }
}
