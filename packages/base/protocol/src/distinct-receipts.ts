import { equalBytes } from '@bcos-ts/common'
import type { Receipt } from './receipt.ts'

/** The receipts of a block with fewer repetitions. */
export interface DistinctReceipts {
  readonly distinct: readonly Receipt[]
  /** For each given receipt, the position of an equal one in `distinct`. */
  readonly positions: readonly number[]
}

/** A receipt does not name its transaction, so calls of one function without events often have equal ones. */
export function distinctReceipts(receipts: readonly Receipt[]): DistinctReceipts {
  const distinct: Receipt[] = []
  const byGas = new Map<number, number>()
  const positions = receipts.map((receipt) => {
    if (receipt.logs.length === 0) {
      const gas = Number(receipt.gasUsed)
      const known = byGas.get(gas)
      if (known !== undefined && haveSameResult(distinct[known]!, receipt)) return known
      byGas.set(gas, distinct.length)
    }
    return distinct.push(receipt) - 1
  })
  return { distinct, positions }
}

/** Compares all fields except the logs. An executor shares one root and one empty filter between receipts. */
function haveSameResult(a: Receipt, b: Receipt): boolean {
  return (
    a.stateRoot === b.stateRoot &&
    a.logBloom === b.logBloom &&
    a.gasUsed === b.gasUsed &&
    a.remainGas === b.remainGas &&
    a.status === b.status &&
    a.contractAddress === b.contractAddress &&
    equalBytes(a.output, b.output)
  )
}
