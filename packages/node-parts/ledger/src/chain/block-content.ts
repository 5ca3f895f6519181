import type { Block, CryptoSuite, VersionRules } from '@bcos-ts/protocol'
import { changedPartOf } from '@bcos-ts/protocol/internal/codecs'
import { CorruptChainError } from './errors.ts'

/** Throws `LEDGER_CORRUPT` when a block has other transactions or receipts than its header says. */
export function assertContent(block: Block, suite: CryptoSuite, rules: VersionRules): void {
  const part = changedPartOf(block, suite, rules)
  if (part !== undefined)
    throw new CorruptChainError(`block ${block.header.number}: its ${part} were changed`)
}
