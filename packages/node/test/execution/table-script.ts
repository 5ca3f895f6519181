/**
 * Blocks of calls to native contracts and table objects, written as short lines. `#1` is the first object that is made in
 * the block, `#2` the second, as an address to call and as an argument.
 * @module
 */
import { bytesToText, concatBytes, toHex } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import { RUNNER, type RunnerCall, runnerData } from '@bcos-ts/fixtures/node/call-runner'
import {
  deployer,
  type MemoryChain,
  memoryChain,
  type MemoryChainInit,
  suite,
} from '@bcos-ts/fixtures/node/memory-chain'
import type { Address, Receipt } from '@bcos-ts/protocol'
import { type AbiValue, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'

export type Line = readonly [to: string, signature: string, ...values: readonly AbiValue[]]

/** A line, or data as it is; by the chain's own account, unless another is given. */
export interface ScriptCall {
  readonly to: Address | undefined
  readonly data: Uint8Array
  readonly signer?: KeyPair | undefined
  readonly value?: bigint
}

export interface ScriptedBlock {
  readonly receipts: readonly Receipt[]
  readonly stateRoot: string
  /** What was hashed for each table. */
  readonly rows: Readonly<Record<string, string>>
}

const OBJECTS = 0x10000

function addressOf(text: string): Address {
  const digits = text.startsWith('#') ? (OBJECTS + Number(text.slice(1))).toString(16) : text
  return digits.replace(/^0x/, '').padStart(40, '0')
}

export function callOf([to, signature, ...values]: Line, signer?: KeyPair): ScriptCall {
  const types = signature.slice(signature.indexOf('(') + 1, -1)
  const list = types === '' ? [] : types.split(',')
  const args = values.map((value, index) =>
    list[index] === 'address' ? `0x${addressOf(String(value))}` : value,
  )
  const data = concatBytes(selectorOf(signature, suite), encodeAbi(list, args))
  return { to: addressOf(to), data, signer }
}

export class TableScript {
  readonly chain: MemoryChain
  readonly #runner: Address

  constructor(chain: MemoryChain, runner: Address) {
    this.chain = chain
    this.#runner = runner
  }

  static async start(init: MemoryChainInit = {}): Promise<TableScript> {
    const chain = await memoryChain(init)
    const { contractAddress } = await chain.send(undefined, RUNNER)
    return new TableScript(chain, contractAddress)
  }

  /** Contracts of this code, hexadecimal. */
  async deploy(...codes: readonly string[]): Promise<readonly Address[]> {
    const { receipts } = await this.block(
      ...codes.map((code) => ({ to: undefined, data: deployer(code) })),
    )
    return receipts.map(({ contractAddress }) => contractAddress)
  }

  /** One transaction that makes all these calls from a contract, and stays or reverts at its end. */
  run(lines: readonly (Line | RunnerCall)[], end: 'stay' | 'revert' = 'stay'): ScriptCall {
    return { to: this.#runner, data: runnerData(lines.map(runnerCall), end) }
  }

  /** An inner call that makes these calls and reverts; what called it goes on. */
  undone(...lines: readonly Line[]): RunnerCall {
    return { to: this.#runner, data: runnerData(lines.map(runnerCall), 'revert') }
  }

  async block(...calls: readonly (Line | ScriptCall)[]): Promise<ScriptedBlock> {
    const transactions = calls.map((call) => {
      const { to, data, signer, value } = 'data' in call ? call : callOf(call)
      return this.chain.transaction(to, data, signer, value)
    })
    const executed = this.chain.executor.execute(this.chain.proposal(...transactions))
    const { block, tables } = executed
    // The commit adds rows of the ledger's own.
    const hashed = tables.hashedTables()
    await this.chain.store.commit(executed, [])
    return {
      receipts: block.receipts,
      stateRoot: toHex(block.header.stateRoot),
      rows: Object.fromEntries(hashed.map((one) => [one.table, readable(one.preimage)])),
    }
  }
}

function runnerCall(call: Line | RunnerCall): RunnerCall {
  if ('data' in call) return call
  const { to, data } = callOf(call)
  return { to: to ?? '', data }
}

/** Row bytes as text, with a blank and two digits for the status that ends each row. */
function readable(preimage: Uint8Array): string {
  return bytesToText(preimage).replaceAll('\0', ' 00 ').replaceAll('\u0001', ' 01 ').trim()
}
