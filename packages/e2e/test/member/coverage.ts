/**
 * What `member.test.ts` runs, and which steps follow the guide "When something is lost".
 * @module
 */

/** The step for each heading of that guide. */
export const PROCEDURES: Readonly<Record<string, string>> = {
  'A machine is lost': 'loseMachine',
  'A file is lost': 'loseFile',
  'The key of an account is stolen': 'loseAccountKey',
  'The root key is stolen': 'loseRootKey',
  'The recovery file is lost': 'loseRecoveryFile',
  'Nobody can approve': 'forgetPassword',
  'A second site': 'secondSite',
  'A member leaves': 'leave',
}

/** They need more than one bank, or the honest member as the only one, so only seeds take them. */
export const NOT_IN_TOUR: readonly string[] = [
  'bribeEmployee',
  'changeTrustee',
  'leave',
  'oldSnapshot',
  'forkAndReturn',
  'sealInWrongYear',
  'secondSite',
]

/** Every other step, in one alliance of a bank and its supplier. */
export const TOUR: readonly ({ readonly kind: string } & Readonly<Record<string, unknown>>)[] = [
  { kind: 'registerKey', by: 'developer', method: 'registerKey' },
  { kind: 'claimContract', name: 'Receivables' },
  { kind: 'firstMoney' },
  { kind: 'setRule', by: 'ann' },
  { kind: 'pay', by: 'clerk', way: 'quoted', isLarge: true, which: 0 },
  { kind: 'dismiss', which: 0, how: 'remove' },
  { kind: 'decide', by: 'bo', isYes: true, which: 0 },
  { kind: 'setRule', by: 'administrator' },
  { kind: 'seizeLogin', by: 'administrator', change: 'password' },
  { kind: 'resubmit', which: 0 },
  { kind: 'decide', by: 'bo', isYes: true, which: 0 },
  { kind: 'forgetPassword' },
  { kind: 'changePassword', name: 'ann' },
  { kind: 'shareDesk', people: ['di', 'ed'] },
  { kind: 'restartConsole', isContainer: true },
  { kind: 'outage', isJournalLost: true, isYes: false },
  { kind: 'loseRetry' },
  { kind: 'loseFile', file: 'keys/service.secret', isCut: true },
  { kind: 'payList', isInterrupted: true },
  { kind: 'nextMonth' },
  { kind: 'wrongClock', years: 1, isRebooted: false },
  { kind: 'reboot' },
  { kind: 'bill', isOwed: true, isHidden: true },
  { kind: 'bill', isOwed: false, isHidden: false },
  { kind: 'damageReadings', damage: 'swap' },
  { kind: 'loseRecoveryFile' },
  { kind: 'backUp' },
  { kind: 'loseMachine' },
  { kind: 'releaseAccount' },
  { kind: 'replaceMember', hasPuppet: false },
  { kind: 'newAccount', name: 'payroll' },
  { kind: 'loseAccountKey', account: 0 },
  { kind: 'loseRootKey', hasFile: true, isAbused: true },
  { kind: 'loseJournal' },
  { kind: 'repeat', by: 'erp', way: 'quoted', isRetry: true, count: 8 },
  { kind: 'correctList', isRewritten: true },
  { kind: 'income', account: 0 },
  { kind: 'invoice', key: -1 },
  { kind: 'useKey', which: 0, isTheft: false },
  { kind: 'confirm', by: 'ann', which: 0 },
  { kind: 'endInvoice', which: 0, isCancelled: false },
  { kind: 'billAgain', which: 0, isSameFile: false },
  { kind: 'forgetOffer' },
  { kind: 'redeem', by: 'ann', isLarge: true, which: 0 },
  { kind: 'buyInvoice', which: 0 },
  { kind: 'strike' },
  { kind: 'newGroup' },
  { kind: 'claimAccount', account: 1, isTakenBack: true },
  { kind: 'newAsset', name: 'usd', form: 'token' },
  { kind: 'pay', by: 'clerk', way: 'header', isLarge: true, which: 0 },
  { kind: 'imitateAsset', name: 'usd', isHidden: false },
  { kind: 'hangBackups', isLong: false },
  { kind: 'unmountBackups', hasMountPoint: true },
]
