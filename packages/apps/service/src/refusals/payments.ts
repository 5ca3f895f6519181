/**
 * The refusals about payments, approvals, transfers and statements. Only a command of an operator, or a program, meets
 * `forOperator`, `notFoundForOperator` and `notReadyForOperator`.
 */
export const PAYMENT_REFUSALS = {
  SERVICE_INVALID_REQUEST: {
    otherRelease:
      'the running service is of another release, and has no route {route}; restart the member',
    tooManyDecimals: 'amount: {asset} has {decimals} decimals, so {amount} cannot be paid',
    amountTooLarge: 'amount: {amount} is more than {asset} can count',
    sentToSelf: 'to: {name} is the sender, and keeps the document anyway',
    zeroAmount: 'amount: it must be above 0',
    tooFewPeople: 'people: a rule needs two users, because only they can change it again',
    exemptMain:
      'exemptAccounts: {account} receives the money of the member, so it cannot be exempt',
    twoLimits: 'limits: an asset has two',
    sinceOutOfRange: 'since: it must be from {first} to today, which is {today} in {timeZone}',
    untilTooEarly: 'until: it is before {since}',
    unknownTimeZone: 'timeZone: "{timeZone}" is no name such as Asia/Shanghai or UTC',
    sameGroup: 'toGroup: it is the group of the payer',
  },
  SERVICE_FORBIDDEN: {
    ownRequest: 'another person must approve what you have requested',
    voteAwaits:
      'this vote awaits a second person, who approves it on the page Desk of {groups}. Cast it again after that',
    resetPassword:
      'somebody else has set the password of {name} since the rule was made. Two other people set the rule again, or the owner of the member\'s folder runs "bcos-ts operations reset-rule"',
    notListed: 'only these users decide: {names}',
  },
  SERVICE_NOT_FOUND: {
    noSuchGroup: 'this member has no group "{name}"; it has {names}',
    noSuchDocument: 'the group has no document {document}',
    noOwnAccount: 'the service has no account "{name}"; it has {names}',
    noToken: '{token} is no ERC-20 token',
    notInGroup: 'the group has no {kind} "{name}"{hint}',
    ambiguousName:
      '{count} {kind}s are named "{name}", such as {examples}; name one {hint}as it stands here',
    noMember: '"{name}" is no member; there are {names}',
    unknownAddress: '{name} is neither an account of a member nor a contract',
    noSuchAccount: '{name} has no account "{account}"{hint}',
    severalAccounts: '{name} has {count} accounts; name one as MEMBER/ACCOUNT, or by its address',
    noSuchTransaction: 'no block of this group has the transaction {hash}',
    noInvoices: 'the group has no invoice',
    noSuchUser: 'there is no user or API token "{name}"; there are {names}',
    noSuchOperation: 'the group has no such operation',
    unusableLink: '{message}',
    noLink:
      '{asset} has no open link to the group "{group}"{hint}; its issuer {issuer} makes one with "bcos-ts asset link"',
    noAccountName: '"{name}" is no name of an account',
    noSuchTransfer:
      '{hash} is neither the order nor the delivery of a transfer in this group; a transfer has the id of its order, in the group of its payer',
    notFoundForOperator: '{message}',
  },
  SERVICE_TOO_LARGE: {
    bodyTooLarge: 'the body can have {bytes} bytes',
    fileTooLarge: 'the file can have {size} MiB',
    documentTooLarge: 'a document can have 1 GiB',
    periodTooLong:
      'the period has more than {count} payments; ask for a file, or for parts with a limit',
  },
  SERVICE_REFUSED: {
    uploadGone: 'the uploaded content is gone',
    unusableKey: '{message}',
    doubtfulAuditor:
      'nothing was paid in {asset}, because {notice}. Ask its auditor whether this is its key, and then run: bcos-ts asset accept-auditor {asset} {auditor} -g {group}',
    lowBalance: 'the account has only {money}',
    notDelivered: '{message}',
    foreignAssetName: 'this member can create only {name}',
    assetExists: 'the asset {asset} exists already, and {issuer} issues it{hint}',
    noHiddenAssets: 'the group lacks the extension hidden_transfers, so its assets must be public',
    backedAsset: 'a token backs {asset}, so an account can only deposit for itself',
    tooManyAccounts: 'the service can have {count} accounts',
    otherAsset: '{name} means another asset; name this one as {id}',
    changedDecimals:
      '{asset} had {before} decimals, and now reports {decimals}; ask its issuer, and then remove its pin from {file}',
    unknownDecimals:
      'the contract of {asset} is frozen or does not answer, so its decimals are not known; ask its issuer',
    retiredAccount: '{name} is retired, and has no successor',
    noViewingKey: '{message}',
    notRedeemable: '"asset create" has not made {asset}; ask its issuer how that token is redeemed',
    unreadDocument: '{message}',
    givenPassword:
      'another user has set the password of {name}, and could approve in that name. {name} must first log in and choose a new password',
    noncesTaken: 'other transactions have taken all its nonces',
    beingCancelled: 'it is being cancelled',
    otherAuditor: '{notice}; type the command again to check that auditor',
    tooManyDigits:
      'camt.053 holds {digits} digits with at most {decimals} decimals, and {amount} is not rounded; use CSV or JSON',
    noBalances: '{asset} does not report its balances',
    oldPayments:
      'the account has payments from version 1 of {asset}, so only its owner gets a statement, from a node with storage.history=all',
    aboveLinkLimit: '{name} delivers at most {money} a day in {group}',
    linkAccount: 'the account {account} of the issuer only carries transfers',
    stoppedLink: '{message}',
    reservedAccount:
      'the account {account} holds the money of open transfers, so it makes no {what}; use another account',
    reservedBalance:
      'the account has only {money} besides the {reserved} of open transfers, which it may have to return; refill it, or wait until they have ended',
    notIssuer: 'only {issuer} issues {asset}, with the account that has created it',
    declined: '{name} has declined it',
    changedLogin:
      '{name} has been removed or has got another password or token since; request the rule again',
    removedRequester: '{name} has requested it, and has been removed or has lost that right since',
    changedRequest:
      'the request has changed, so nothing is approved. Read it again, and approve it by its present approvalId',
    notWaiting: 'the operation does not wait for approval; it is {state}',
    paidBeforeRestore:
      'it was approved and signed before the journal was restored, and has taken effect',
    endedBeforeRestore: 'it was {state} before the journal was restored',
    stoppedThere: 'in the group {group}, {message}',
    forOperator: '{message}',
  },
  SERVICE_FAILED: {
    transactionFailed: 'the transaction has failed: {cause}',
  },
  SERVICE_NOT_READY: {
    keyTaken: 'another member has registered the new key of {account} first',
    noAccountYet:
      '{name} has no account in {asset} yet; it opens one with "bcos-ts account open", unless it only reads',
    linkNotReady: '{message}',
    notReadyForOperator: '{message}',
  },
  SERVICE_UNAVAILABLE: {
    unconfirmedBlock: 'the node does not confirm its block',
    brokenToken: 'an asset does not answer as ERC-20 requires',
  },
} as const
