/**
 * The stored data of a group beside its rows: backups, snapshots, archives, encryption, votes, reports on differences,
 * replay, the binary log, and the import of a C++ node. Everything works on any storage engine that declares the needed abilities.
 * @module
 */
export { restoreGroup } from './backup/restore-group.ts'
export { withBinaryLog } from './binary-log/binary-log.ts'
export { encryptGroup } from './encryption/encrypt-group.ts'
export { withData } from './group-data.ts'
export { continueCppNode as continueFormerNode } from './import/continue-group.ts'
export { importCppNode as importFormerNode } from './import/import-group.ts'
export { moveGroup } from './move/move-group.ts'
export { executeAgain } from './replay/execute-again.ts'
export { verifyRows } from './verify/verify-rows.ts'
