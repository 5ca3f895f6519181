import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  INDEX_INVALID_FILTER: {
    cause: 'A query of the index has an unknown condition, or one with a value of the wrong form.',
    evidence: 'The message names the condition and what it takes.',
    remedy: 'Correct the condition. docs/protocol/index.md lists all of them with their limits.',
  },
  INDEX_UNAVAILABLE: {
    cause: 'The index is not open: it starts or stops, or its folder cannot be read or written.',
    evidence: 'The message and `getIndexStatus` have the reason. The group itself keeps working.',
    remedy:
      'Remove the reason, for example a full disk. The index continues by itself within seconds.',
  },
  INDEX_OTHER_CHAIN: {
    cause:
      'The index contains blocks that its node does not have. The node belongs to another chain or group, or is still downloading its blocks.',
    evidence: 'The message has the last block of the index.',
    remedy: 'Wait for the node, or give each chain a folder of its own.',
  },
} as const satisfies Readonly<Record<string, ErrorGuide>>

/** Codes of the errors of this package. */
export type IndexErrorCode = 'INDEX_INVALID_FILTER' | 'INDEX_UNAVAILABLE' | 'INDEX_OTHER_CHAIN'

/** Cause, evidence and remedy of each error. */
export const indexErrorGuide: Readonly<Record<IndexErrorCode, ErrorGuide>> = GUIDE
