/** What the report needs to know about a test that did not run. */
export interface SkippedTest {
  readonly file: string
  /** With the names of its suites. One of them ends in `(skipped: REASON)`. */
  readonly name: string
  readonly tags: readonly string[]
}

const REASON = /\(skipped: (.*?)\)(?: >|$)/

/** Nothing can be installed for a test with the tag `processor`. */
export function isAvoidable({ tags }: SkippedTest): boolean {
  return !tags.includes('processor')
}

/** Lists each reason once, with its files. */
export function describeSkipped(tests: readonly SkippedTest[]): string {
  if (tests.length === 0) return 'No test was skipped.'
  const byReason = new Map<string, SkippedTest[]>()
  for (const test of tests) {
    const reason = REASON.exec(test.name)?.[1] ?? 'no reason is given'
    byReason.set(reason, [...(byReason.get(reason) ?? []), test])
  }
  const lines = ['Skipped tests, and what they need:']
  for (const [reason, same] of byReason) {
    lines.push(`  ${reason} (${same.length} skipped)`)
    for (const file of new Set(same.map((test) => test.file))) lines.push(`    ${file}`)
  }
  return lines.join('\n')
}
