import { InvariantViolation } from '@bcos-ts/common/internal'
import { ZERO_HASH } from '../primitives.ts'
import type { StateTables } from './state-tables.ts'

function refuse(): never {
  throw new InvariantViolation('this executor has no tables')
}

/** The `tables` of an executed block, for executors that keep their state elsewhere. */
export const NO_TABLES: StateTables = {
  parentNumber: 0,
  open: () => undefined,
  create: refuse,
  newEntry: refuse,
  newCondition: refuse,
  committedRows: () => [],
  reportTo: () => {},
  skipArgumentChecks: () => {},
  skipConditionChecks: () => {},
  savepoint: () => 0,
  rollback: () => {},
  undo: () => {},
  endTransaction: () => {},
  stateRoot: () => ZERO_HASH,
  hashedTables: () => [],
  putAll: () => false,
  reserveIds: () => undefined,
  finish: (blockNumber) => ({ blockNumber, writes: [] }),
}
