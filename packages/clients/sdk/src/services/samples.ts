/**
 * Example contracts of the C++ node, also used for benchmarks.
 * @module
 */
import { NativeAddress, type NativeResult, type NativeUser } from './native-contract.ts'
import { SystemContract } from './system-contract.ts'

/** Balances that transactions of one block can change in parallel: `DagTransfer` (protocol/system-contracts §14). */
export class DagTransfer {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.dagTransfer)
  }

  /** Creates a user with a balance. Codes: -51400 empty name, -51403 exists. */
  userAdd(user: string, balance: bigint | number): Promise<NativeResult> {
    return this.#contract.write({ signature: 'userAdd(string,uint256)', values: [user, balance] })
  }

  /** Adds to a user's balance, and creates the user if necessary. Codes: -51400, -51401 zero, -51405 too large. */
  userSave(user: string, amount: bigint | number): Promise<NativeResult> {
    return this.#contract.write({ signature: 'userSave(string,uint256)', values: [user, amount] })
  }

  /** Takes an amount from a user's balance. Codes: -51400, -51401, -51402 unknown user, -51404 balance too low. */
  userDraw(user: string, amount: bigint | number): Promise<NativeResult> {
    return this.#contract.write({ signature: 'userDraw(string,uint256)', values: [user, amount] })
  }

  /** Moves an amount between two users. Codes: those of {@link userDraw}, -51405. */
  userTransfer(from: string, to: string, amount: bigint | number): Promise<NativeResult> {
    return this.#contract.write({
      signature: 'userTransfer(string,string,uint256)',
      values: [from, to, amount],
    })
  }

  /** The balance of a user; `undefined` for an unknown user. */
  async userBalance(user: string): Promise<bigint | undefined> {
    const [code, balance] = await this.#contract.read({
      signature: 'userBalance(string)',
      values: [user],
      outputs: ['uint256', 'uint256'],
    })
    return code === 0n && typeof balance === 'bigint' ? balance : undefined
  }
}

/** A shared text: `HelloWorld`, on nodes that have it (protocol/system-contracts §15). */
export class HelloWorld {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.helloWorld)
  }

  async get(): Promise<string> {
    const [text] = await this.#contract.read({
      signature: 'get()',
      values: [],
      outputs: ['string'],
    })
    return String(text)
  }

  set(text: string): Promise<NativeResult> {
    return this.#contract.write({ signature: 'set(string)', values: [text] })
  }
}
