/**
 * The rules of conditions of tables. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export {
  assertComparedField,
  assertCondition,
  assertLimit,
  type Comparison,
  type ConditionTarget,
  type FieldRange,
  isOrder,
  isOrdinaryField,
  isWithin,
  type Operation,
  OPERATIONS,
  refuseReplacement,
  rowCheck,
  rowTest,
  withComparison,
} from '../table-conditions.ts'
