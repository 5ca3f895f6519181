/**
 * Mistakes in storage, recovery, the service and the orderer that the gate must find. `npm run test:mistakes` plants them one at a time.
 * The tests of the engines and the bank test plant their own.
 * @module
 */

export interface Mistake {
  readonly name: string
  readonly file: string
  /** A text that the file has exactly once. */
  readonly correct: string
  readonly wrong: string
  /** A file whose quick or system tests fail. */
  readonly foundBy: string
}

export const MISTAKES: readonly Mistake[] = [
  {
    name: 'storage: a damaged value is returned',
    file: 'packages/storage-crud/src/bytes/checked-store.ts',
    correct: 'if (value[1 + i] !== ((check >>> (8 * i)) & 0xff)) {',
    wrong: 'if (check < 0 && check > 0) {',
    foundBy: 'packages/storage-crud/test/damage.test.ts',
  },
  {
    name: 'storage: a block is not synced to disk',
    file: 'packages/storage-crud/src/bytes/level-store.ts',
    correct: 'chain.write({ sync: true })',
    wrong: 'chain.write({ sync: false })',
    foundBy: 'packages/cli/test/power-failure.test.ts',
  },
  {
    name: 'storage: a block overwrites the records of a failed one',
    file: 'packages/storage-crud/src/block-files/block-writer.ts',
    correct: 'if (this.#failure !== undefined) throw this.#failure',
    wrong: '',
    foundBy: 'packages/storage-crud/test/block-files.test.ts',
  },
  {
    name: 'storage: a replaced process still writes to a database server',
    file: 'packages/node-parts/storage-sql/src/lease.ts',
    correct: 'if (Number(token) !== this.#token) {',
    wrong: 'if (Number.isNaN(Number(token))) {',
    foundBy: 'packages/node-parts/storage-sql/test/outage.test.ts',
  },
  {
    name: 'recovery: pruning removes parts that a backup needs',
    file: 'packages/apps/recovery/src/prune.ts',
    correct: 'else if (isKept) survey.needed.add(name)',
    wrong: 'else survey.needed[isKept ? "add" : "delete"](name)',
    foundBy: 'packages/apps/recovery/test/backups.test.ts',
  },
  {
    name: 'recovery: an older backup brings back older guards',
    file: 'packages/apps/recovery/src/access-policy.ts',
    correct: 'if (index.number === source.number) return backup',
    wrong: 'if (index.number <= source.number) return backup',
    foundBy: 'packages/apps/recovery/test/backups.test.ts',
  },
  {
    name: 'recovery: a restored file destroys the one in its place',
    file: 'packages/apps/recovery/src/restore-files.ts',
    correct: '    setAside(file)\n',
    wrong: '',
    foundBy: 'packages/apps/recovery/test/backups.test.ts',
  },
  {
    name: "recovery: a thief's password is valid after a take-over",
    file: 'packages/apps/recovery/src/access-policy.ts',
    correct: 'hasUsers ? await renewal.renewUsers(text) : text',
    wrong: 'text',
    foundBy: 'packages/apps/recovery/test/backups.test.ts',
  },
  {
    name: 'service: a password that an administrator has set approves',
    file: 'packages/apps/service/src/operations/approval.ts',
    correct: 'one.name === name && one.credential === credential',
    wrong: 'one.name === name',
    foundBy: 'packages/apps/service/test/approval.test.ts',
  },
  {
    name: 'service: the limit of a day ignores earlier payments',
    file: 'packages/apps/service/src/operations/approval.ts',
    correct: 'store.counter(counted.counter) + units',
    wrong: 'units',
    foundBy: 'packages/apps/service/test/approval.test.ts',
  },
  {
    name: 'service: an operation ends although its signed bytes can still be committed',
    file: 'packages/apps/service/src/operations/step.ts',
    correct: 'return signedUntil === undefined || OFF_CHAIN.has(before.kind)',
    wrong: 'return signedUntil === undefined || signedUntil >= 0',
    foundBy: 'packages/apps/service/src/operations/step.test.ts',
  },
  {
    name: 'service: a used idempotency key accepts another request',
    file: 'packages/apps/service/src/store/request-identity.ts',
    correct: 'JSON.stringify([kind, request, uploadDigest], sorted)',
    wrong: 'JSON.stringify([kind, { ...request, amount: undefined }, uploadDigest], sorted)',
    foundBy: 'packages/apps/service/test/once.test.ts',
  },
  {
    name: 'service: the journal is not synced to disk',
    file: 'packages/apps/service/src/store/journal.ts',
    correct: 'await batch.write({ sync: true })\n    } catch',
    wrong: 'await batch.write({ sync: false })\n    } catch',
    foundBy: 'packages/cli/test/power-failure.test.ts',
  },
  {
    name: 'orderer: a read with Raft ignores an accepted batch',
    file: 'packages/consensus/src/raft/status.ts',
    correct: 'head.number + (entry === undefined ? 0 : 1)',
    wrong: 'head.number + (entry === undefined ? 0 : 0)',
    foundBy: 'packages/consensus/test/orderer/service-simulation.test.ts',
  },
  {
    name: 'orderer: a read with PBFT ignores a locked batch',
    file: 'packages/consensus/src/driver/pbft-driver.ts',
    correct: 'head.number + (lock === undefined ? 0 : 1)',
    wrong: 'head.number + (lock === undefined ? 0 : 0)',
    foundBy: 'packages/consensus/test/orderer/service-simulation.test.ts',
  },
  {
    name: 'orderer: a read believes a cheater',
    file: 'packages/consensus/src/ordering/reads.ts',
    correct: '.quorum(members.size)',
    wrong: '.quorum(members.size) - this.#init.context.protocol.cheaters(members.size)',
    foundBy: 'packages/consensus/test/orderer/service-simulation.test.ts',
  },
  {
    name: 'orderer: a snapshot forgets the idempotency keys',
    file: 'packages/consensus/src/ordering/application.ts',
    correct: 'this.#init.kept.load(data.subarray(end))',
    wrong: 'this.#init.kept.load(data.subarray(0, 0))',
    foundBy: 'packages/consensus/test/orderer/service-simulation.test.ts',
  },
  {
    name: 'orderer: a key expires with its result',
    file: 'packages/consensus/src/ordering/kept-calls.ts',
    correct: 'if (findIn(used, key) !== undefined) return NO_RESULT',
    wrong: 'if (results.recordOf(text) !== undefined) return NO_RESULT',
    foundBy: 'packages/consensus/test/orderer/keys.test.ts',
  },
  {
    name: 'orderer: a learner gets its vote before it has caught up',
    file: 'packages/consensus/src/ordering/quorum-guard.ts',
    correct: 'if (!progress.hasCaughtUp(id, history.latestBatch)) return false',
    wrong: '',
    foundBy: 'packages/consensus/test/orderer/service-simulation.test.ts',
  },
]
