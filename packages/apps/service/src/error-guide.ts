import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  SERVICE_INVALID_REQUEST: {
    cause:
      'A request to the service of a member lacks a value, or has one of the wrong form, such as an amount with too many decimals.',
    evidence: 'The answer has the code and the cause. No transaction was signed.',
    remedy: 'Correct the value that the message names. /api/v1/openapi.json has the forms.',
  },
  SERVICE_NO_LOGIN: {
    cause: 'A request has no API token and no session, or one that has ended.',
    evidence: 'The answer has the status 401.',
    remedy:
      'Log in, or send "Authorization: Bearer TOKEN" with a token from the page Settings of the web console.',
  },
  SERVICE_FORBIDDEN: {
    cause:
      'The role of the caller does not allow the request, or the caller may not approve this operation.',
    evidence: 'The answer has the status 403.',
    remedy: 'Ask an administrator for the role, or ask another person of the approval rule.',
  },
  SERVICE_NOT_FOUND: {
    cause:
      'No group, member, account, asset, contract, document, receivable or operation has this name, or several have.',
    evidence: 'The answer has the code and the cause. No transaction was signed.',
    remedy:
      'Use one of the names that the message lists. What another member has just created needs a moment to arrive.',
  },
  SERVICE_WRONG_METHOD: {
    cause: 'The route exists, but not with this HTTP method.',
    evidence: 'The answer has the status 405, and its header Allow names the methods.',
    remedy: 'Use one of those methods.',
  },
  SERVICE_KEY_REUSED: {
    cause: 'The idempotency key belongs to an earlier request with other content.',
    evidence: 'The answer has the status 409, and describes the earlier operation.',
    remedy: 'Repeat a request unchanged. Give each new operation a new key.',
  },
  SERVICE_TOO_LARGE: {
    cause: 'The body of a request is above the limit of its route.',
    evidence: 'The answer has the status 413, and states the limit.',
    remedy: 'Send less in one request.',
  },
  SERVICE_REFUSED: {
    cause:
      'The state of the chain does not allow an operation, for example because the balance is too low, or a second person has declined it.',
    evidence: 'The operation has the outcome "never", and has had no effect.',
    remedy: 'Remove the cause. Then repeat the request with the same key and retry=true.',
  },
  SERVICE_FAILED: {
    cause: 'The transaction of an operation is in a block, and has failed there.',
    evidence: 'The operation has the state "failed", and has had no effect.',
    remedy: 'Remove the cause. Then repeat the request with the same key and retry=true.',
  },
  SERVICE_NOT_READY: {
    cause:
      'An operation needs a step of another member: its account in an asset, or the content of a document.',
    evidence: 'The operation waits for half a minute, and then has the outcome "never".',
    remedy:
      'Ask that member to start its node and its agent. Then repeat the request with the same key and retry=true.',
  },
  SERVICE_UNBALANCED: {
    cause:
      'The movements in the index do not lead from the opening balance of a statement to its closing balance. The index is damaged, or a token changes balances without reporting transfers.',
    evidence: 'The answer has the status 422, and states both amounts. No statement is written.',
    remedy: 'Run `bcos-ts index rebuild`. If the error stays, ask the issuer of the token.',
  },
  SERVICE_BUSY: {
    cause:
      'A caller has sent too many requests in a second, or has too many unfinished operations.',
    evidence: 'The answer has the status 429 and the header Retry-After.',
    remedy: 'Repeat the request with the same key after that time.',
  },
  SERVICE_UNAVAILABLE: {
    cause:
      'The node, the agent or the index of the member does not answer or is behind, or the disk takes no writes.',
    evidence: 'The answer has the status 503. Accepted operations wait, and show the cause.',
    remedy: 'Run `bcos-ts doctor` for the member. Repeat the request with the same key.',
  },
  SERVICE_DAMAGED: {
    cause:
      'The secret, the settings or the journal of the service are missing or damaged, or its users and rules are an old copy. It could pay twice without them, or without a second person, so it does not pay.',
    evidence: 'The answer has the status 503, and names the file.',
    remedy:
      'Run `bcos-ts recover` for the secret and the settings, with --take-over after a new root key. `bcos-ts operations confirm-guards` accepts users and rules that may be old. Move a damaged journal away: the service reads its operations from the chain again.',
  },
} as const

/** The codes of the errors of this package. */
export type ServiceErrorCode = keyof typeof GUIDE

/** Cause and remedy for the errors of this package. */
export const serviceErrorGuide: Readonly<Record<ServiceErrorCode, ErrorGuide>> = GUIDE
