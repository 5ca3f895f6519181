import * as declared from '@bcos-ts/protocol/internal/methods'
import { activeGroupOf, type Method } from '../method.ts'
import { implement } from './added.ts'

export const getGroupFaults: Method = implement(declared.getGroupFaults, (call, [groupId]) => {
  const status = activeGroupOf(call, groupId).consensus.status()
  const { defectiveTransactions = [], slowSealers = {} } = status
  return {
    defectiveTransactions: defectiveTransactions.map((one) => ({
      hash: `0x${one.hash}`,
      sender: `0x${one.sender}`,
      contract: one.contract === undefined ? null : `0x${one.contract}`,
      selector: `0x${one.selector}`,
      defect: one.defect,
      isDropped: one.isDropped,
      agoMs: one.agoMs,
    })),
    slowSealers: Object.entries(slowSealers).map(([nodeId, cause]) => ({ nodeId, cause })),
  }
})
