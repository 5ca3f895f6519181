/**
 * What other packages of bcos-ts need. It is no part of the public interface.
 * @module
 */
export { exportReport, usableAnchors, verifyReport } from './evidence/report.ts'
export { parseSealerList } from './evidence/sealer-list.ts'
