/**
 * ParallelConfig 0x1006 (protocol/system-contracts §7): declares which parameters of a contract function cause conflicts.
 * @module
 */
import { type ByteText, textToBytes } from '@bcos-ts/common'
import {
  type Address,
  parallelTable,
  ResultCode,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import type { TableDefinition } from '@bcos-ts/protocol/ports'
import { builtIn } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { selectorNumber } from '../framework/dispatch.ts'
import { assertSpeaksFor } from '../safe-rules.ts'
import { newRow, ownTable, where } from './rows.ts'

/** The key of every row in a contract's table of parallel functions. */
export const PARALLEL_KEY = 'parallel'

/** Decimal text of a function selector. Its signature is not checked. */
function selectorText({ suite }: NativeFrame, signature: ByteText): string {
  return String(selectorNumber(suite.hash(textToBytes(signature))))
}

function definitionOf(contract: Address, rules: VersionRules): TableDefinition {
  return {
    name: parallelTable(contract, rules),
    keyField: PARALLEL_KEY,
    valueFields: 'selector,functionName,criticalSize',
  }
}

const permission = 'the contract or its managers; without the extension safe_rules, anybody'

export const parallelConfig: NativeContract = {
  name: 'ParallelConfig',
  address: NativeNumber.parallelConfig,
  summary: 'By which of its parameters calls of a contract function conflict.',
  memory: 'output',
  unknown: 'empty',
  functions: [
    builtIn(
      'registerParallelFunctionInternal(address contractAddress, string signature, uint256 criticalSize) returns (uint256)',
      {
        administers: false,
        permission,
        run(call, contract, functionName, criticalSize) {
          assertSpeaksFor(call, contract)
          const { tables } = call
          const table = ownTable(tables, definitionOf(contract, call.rules))
          const selector = selectorText(call, functionName)
          const condition = where(tables, 'selector', selector)
          const row = newRow(tables, {
            selector,
            functionName,
            criticalSize: String(criticalSize),
          })
          const isNew = table.select(PARALLEL_KEY, condition).length === 0
          if (isNew) table.insert(PARALLEL_KEY, row, undefined)
          else table.update(PARALLEL_KEY, row, { condition, writer: undefined })
          return ResultCode.done
        },
      },
    ),
    builtIn(
      'unregisterParallelFunctionInternal(address contractAddress, string signature) returns (uint256)',
      {
        administers: false,
        permission,
        run(call, contract, functionName) {
          assertSpeaksFor(call, contract)
          const table = ownTable(call.tables, definitionOf(contract, call.rules))
          const condition = where(call.tables, 'selector', selectorText(call, functionName))
          table.remove(PARALLEL_KEY, { condition, writer: undefined })
          return ResultCode.done
        },
      },
    ),
  ],
}
