/**
 * The items of a member's inbox, and the sentences that describe them.
 * @module
 */

/** The English templates from which an item's sentence is assembled. Words in braces are placeholders. */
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
  switchOnUntil:
    '{by} proposes to switch {names} on in {group} for good, from block {first} on; the proposal lapses at {until}',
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
  'Permission.assignTable': 'make {owner} the owner and only writer of the table {tableName}',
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

/** The name of a sentence template. */
export type PhraseName = keyof typeof TEXTS

/** One piece of an item's sentence: a template name and its values, so that a client can translate it. */
export interface Phrase {
  readonly name: PhraseName
  readonly values: Readonly<Record<string, string>>
}

/** Something that waits for the decision of this organisation. */
export interface InboxItem {
  /** Identifies the item. The id stays the same while votes are added, but changes if the proposal itself changes. */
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
  /** The description: one English sentence without control characters. */
  readonly text: string
  readonly phrases: readonly Phrase[]
  /** The name of the member that made the proposal or sent the invitation. */
  readonly by: string
  /** The name of the organisation that the item is about. Approving its request to join needs its verification phrase. */
  readonly name?: string
  readonly group?: string
  /** Names of the members that have agreed. */
  readonly votes: readonly string[]
  readonly votesNeeded: number
  /** Whether the candidate's invitation was withdrawn, so that the item can only be declined. */
  readonly isWithdrawn?: boolean
}

/** Everything that waits for this organisation's decision. */
export interface Inbox {
  readonly items: readonly InboxItem[]
  /** The names of members that have more proposals than are listed. The rest appear as the listed ones are decided. */
  readonly moreFrom: readonly string[]
  /** The groups whose chains could not be read completely, with the reason. Their votes may be missing from `items`. */
  readonly unread: readonly { readonly group: string; readonly reason: string }[]
}

/** A user's decision on an inbox item. */
export interface InboxAnswer {
  readonly id: string
  readonly isApproved: boolean
  /** For a request to join: the verification phrase (words or digits) that the candidate has read out. */
  readonly words?: string | undefined
}

/** How many members have voted for something, and how many must. */
export interface VoteCount {
  readonly votes: number
  readonly votesNeeded: number
}

/** The state of an inbox item after this organisation has answered it. */
export interface InboxOutcome extends VoteCount {
  /**
   * `counted`: the item needs more votes or, for a change of this organisation's trustee, a signature of its recovery
   * file. `agreed`: all sealers have approved an extension, but some nodes have yet to sign it.
   */
  readonly status: 'counted' | 'agreed' | 'decided' | 'declined'
  /** With the status `agreed`: the nodes whose signatures are missing. */
  readonly awaited?: readonly string[]
}

export function phrase(name: PhraseName, values: Phrase['values'] = {}): Phrase {
  return { name, values }
}

/** How an empty byte argument is shown. String arguments are shown in quotes, so none can be mistaken for this. */
export const NO_BYTES = '(none)'
const DAY_SECONDS = 86_400

/**
 * Describes a contract call: the function's template or a generic one, followed by each argument that the template
 * omits.
 */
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

/**
 * Joins phrases into a sentence, in English unless `texts` gives other templates. Braces inside a value are not
 * expanded.
 */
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
