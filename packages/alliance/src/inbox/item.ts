/**
 * What waits for the decision of a member, and its sentences.
 * @module
 */

/** The pieces of sentences. Words in braces are values. */
const TEXTS = {
  joinAsBank: '{name} asks to join as a bank, which seals and votes',
  joinAsParticipant: '{name} asks to join as a participant, which writes and has no vote',
  joinAsRegulator: '{name} asks to join as a regulator, which reads every document and has no vote',
  joinAsWitness: '{name} asks to join as a witness, which seals and has no vote',
  joinAsObserver: '{name} asks to join as an observer, which has no vote',
  alsoSeals: ' but seals',
  newKey:
    'Somebody asks to take the place of {name} with a new root key, which ends its present key',
  asTrustee: '; you are its trustee, so your approval gives that key its money and documents',
  lacksConsent: '; neither its recovery key nor its trustee has consented yet',
  hasConsent: '; its recovery key or its trustee has consented',
  needsNoConsent: '; the vote alone gives that key its money and documents',
  mandate: '{name} asks to change who can consent to its new root key',
  recoveryKey: '; its recovery key will be {key}',
  noRecoveryKey: '; it will have no recovery key',
  trustee: '; its trustee will be {name}',
  noTrustee: '; it will have no trustee',
  confirmByCall: '; a thief would ask this too, so call {name} and compare before you approve',
  proposedTrustee: '{name} has joined, and becomes the trustee of this organisation if you approve',
  unchosenTrustee: '{name} is the trustee of this organisation, and you have not confirmed that',
  trusteePower:
    '; together with most banks, it can give your name, money and documents to another root key, so call it and compare its root key {key} before you approve',
  removalByFile: '; to decline removes it, and needs the passphrase of your recovery file',
  removalUnsigned:
    '; it stays until your recovery file has signed its removal, so run "bcos-ts alliance trustee --none" on your machine',
  removalLacksFile:
    '; it stands in for a recovery file, so make one with "bcos-ts alliance backup --backup-to DIR", which this trustee must approve',
  invitedBy: '; {by} invited it, and its node is at {endpoint}',
  withdrawn: '; the invitation was withdrawn, so it can only be declined',
  newGroup: '{by} proposes the group {group}',
  runningGroup: 'The sealers of {group} ask this organisation to take part',
  sealers: '; sealers with a vote: {names}',
  witnesses: '; witnesses, which seal without a vote: {names}',
  writers: '; writers: {names}',
  observers: '; observers: {names}',
  regulators: '; every document goes to {names}',
  audited: '; the regulator audits every hidden asset',
  documentDays: '; documents are kept for {days} days',
  extensions: '; extensions: {names}',
  chainId: '; Ethereum chain id: {id}',
  notClosed: '; the group is not closed',
  toSealer: '{by} proposes that {name} seals {group} and votes there',
  toWriter: '{by} proposes that {name} writes in {group}, without sealing or voting',
  toWitness: '{by} proposes that {name} seals {group} as a witness, without writing or voting',
  toObserver: '{by} proposes that {name} only reads {group}',
  toNone: '{by} proposes to take {name} out of {group}',
  removal: '{by} proposes to remove {name} from the alliance and all its groups',
  revocation: '{by} proposes to revoke the certificate of the node {node} of {name}',
  closing: '{by} proposes to close {group} for good, so that only registered accounts write',
  committee: '{by} proposes to protect {group} with a committee of its sealers',
  switchOn:
    '{by} proposes to switch {names} on in {group} for good, in a block from {first} to {last}',
  call: '{by} proposes in {group} to ',
  anyCall: 'call {function}',
  argument: ', with {name} = {value}',
  days: '; {seconds} seconds are {days} days',
  regulatorKey: '; that is the key of the regulator {name}',
  unknownKey: '; no regulator has named that key',
  owner: '; {account} is an account of {name}',
  votes: ' ({count} of {needed} votes: {names})',
  noVotes: ' (0 of {needed} votes)',
  accepted: ' ({count} of {needed} have accepted)',
  end: '.',
  'SystemConfig.setValueByKey': 'set {key} to {value}',
  'Permission.insert': 'add {account} to the only accounts that may write the table {tableName}',
  'Permission.remove':
    'remove {account} from the list of writers of the table {tableName}; an empty list lets all write',
  'Permission.grantWrite':
    'add {user} to the only accounts that may write the contract {contractAddress}',
  'Permission.revokeWrite':
    'remove {user} from the list of writers of the contract {contractAddress}; an empty list lets all write',
  'ContractLifeCycle.freeze': 'freeze the contract {contractAddress}',
  'ContractLifeCycle.unfreeze': 'unfreeze the contract {contractAddress}',
  'ChainGovernance.freezeAccount': 'freeze the account {account}',
  'ChainGovernance.unfreezeAccount': 'unfreeze the account {account}',
  'Documents.setLimits':
    'give each member {quotaBytes} bytes for documents, and keep each document for {keepSeconds} seconds',
  'Documents.setRetention':
    'let regulators keep erased documents for {retainedSeconds} seconds, up to {retainedBytes} bytes of each member',
  'Documents.releaseRegulator': 'let erasures no longer wait for the former regulator {member}',
  'Documents.waiveDelivery': 'erase the document {id}, although a regulator lacks it',
  'HiddenAsset.requireAuditor':
    'require the first of the keys {keys} as the auditor of every hidden asset',
  'HiddenAsset.requireAuditor none': 'let hidden assets have any auditor, or none',
  'HiddenAsset.allowAuditor none': 'take back the consent to a new auditor of the asset {asset}',
  'HiddenAsset.allowAuditor': 'consent to the new auditor {auditor} of the asset {asset}',
  'GroupMembers.retireAccount': 'retire the account {account}',
  'GroupMembers.releaseAccount': 'end the retirement and the ownership of the account {account}',
}

/** The name of a piece of a sentence. */
export type PhraseName = keyof typeof TEXTS

/** A piece of a sentence with its values, for translations. */
export interface Phrase {
  readonly name: PhraseName
  readonly values: Readonly<Record<string, string>>
}

/** Something that waits for the decision of this organisation. */
export interface InboxItem {
  /** It stays the same while votes are added, and changes with everything that an approval would agree to. */
  readonly id: string
  readonly kind:
    | 'request'
    | 'group'
    | 'role'
    | 'removal'
    | 'revocation'
    | 'closing'
    | 'call'
    | 'extension'
    | 'mandate'
    | 'trustee'
  /** One English sentence without control characters. */
  readonly text: string
  readonly phrases: readonly Phrase[]
  /** The member that has proposed it, or has sent the invitation. */
  readonly by: string
  /** The organisation that it is about. The approval of a request needs the words of that organisation. */
  readonly name?: string
  readonly group?: string
  /** Names of the members that have agreed. */
  readonly votes: readonly string[]
  readonly votesNeeded: number
  /** Whether it can only be declined. */
  readonly isWithdrawn?: boolean
}

/** Everything that waits for this organisation. */
export interface Inbox {
  readonly items: readonly InboxItem[]
  /** Members with further proposals, which appear when the listed ones are decided. */
  readonly moreFrom: readonly string[]
  /** The groups whose votes may be missing, with the reason. */
  readonly unread: readonly { readonly group: string; readonly reason: string }[]
}

/** The answer to an item. */
export interface InboxAnswer {
  readonly id: string
  readonly isApproved: boolean
  /** For a request: the words or digits that the candidate has read out. */
  readonly words?: string | undefined
}

/** How many members have voted for something, and how many must. */
export interface VoteCount {
  readonly votes: number
  readonly votesNeeded: number
}

/** What has become of an item. */
export interface InboxOutcome extends VoteCount {
  /** `counted`: it needs more votes, or the recovery file for a change of the own trustee. `agreed`: all have approved an extension, and some nodes must still sign it. */
  readonly status: 'counted' | 'agreed' | 'decided' | 'declined'
  /** Those nodes. */
  readonly awaited?: readonly string[]
}

export function phrase(name: PhraseName, values: Phrase['values'] = {}): Phrase {
  return { name, values }
}

/** How an argument without bytes is shown. Texts stand in quotes, so none looks like this. */
export const NO_BYTES = '(none)'
const DAY_SECONDS = 86_400

/** The phrase of a function, and one for each argument that it does not show. A function needs no phrase of its own. */
export function callPhrases(called: string, values: Phrase['values']): readonly Phrase[] {
  const variant = Object.values(values).includes(NO_BYTES) ? `${called} none` : called
  const name = [variant, called].find((one) => isPhraseName(one))
  const first = name ? phrase(name, values) : phrase('anyCall', { function: called })
  const entries = Object.entries(values)
  return [
    first,
    ...entries
      .filter(([key]) => name === undefined || !TEXTS[name].includes(`{${key}}`))
      .map(([key, value]) => phrase('argument', { name: key, value })),
    ...entries
      .filter(([key]) => key.endsWith('Seconds'))
      .map(([, seconds]) => {
        const days = Math.floor((100 * Number(seconds)) / DAY_SECONDS) / 100
        return phrase('days', { seconds, days: String(days) })
      }),
  ]
}

function isPhraseName(name: string): name is PhraseName {
  return Object.hasOwn(TEXTS, name)
}

/** Joins phrases to a sentence, by default in English. A value is never read as a template. */
export function sentenceOf(
  phrases: readonly Phrase[],
  texts: Readonly<Record<PhraseName, string>> = TEXTS,
): string {
  return phrases
    .map(({ name, values }) =>
      texts[name].replaceAll(/\{(\w+)\}/g, (_, key: string) => values[key] ?? ''),
    )
    .join('')
}
